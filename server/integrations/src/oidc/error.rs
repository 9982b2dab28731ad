//! Errors of OpenID Connect sign-in and renewal.

use std::error::Error;

use openidconnect::{
    ClaimsVerificationError, DiscoveryError, RequestTokenError, StandardErrorResponse,
    core::CoreErrorResponseType as Code,
};

#[derive(Debug, thiserror::Error)]
pub enum OidcError {
    #[error("no response: {0}")]
    Unreachable(String),
    /// The response is invalid, usually because of a wrong URL or an unknown client.
    #[error("{0}")]
    InvalidResponse(String),
    /// The provider refused this user or session. Holds its message.
    #[error("refused: {0}")]
    Refused(String),
    /// A renewal failed with an error that may be specific to this user, or may be transient.
    #[error("renewal failed: {0}")]
    RenewalFailed(String),
    /// A renewal gave new tokens, but no user info.
    #[error("{cause}")]
    NoUserInfo {
        /// The new tokens.
        encrypted_tokens: String,
        cause: String,
    },
    /// The sign-in wasn't started in this browser or has expired, or the session has no usable
    /// refresh token.
    #[error("the sign-in has expired or was not started in this browser")]
    InvalidState,
}

impl OidcError {
    pub(super) fn invalid_response(error: impl Error) -> Self {
        Self::InvalidResponse(error_chain(&error))
    }
}

/// Joins an error with its sources. The last is the most specific, such as `invalid certificate`
/// after `request failed`.
fn error_chain(error: &dyn Error) -> String {
    let mut message = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let next = cause.to_string();
        if !message.ends_with(&next) {
            message = format!("{message}: {next}");
        }
        source = cause.source();
    }
    message
}

impl From<DiscoveryError<reqwest::Error>> for OidcError {
    fn from(error: DiscoveryError<reqwest::Error>) -> Self {
        match error {
            DiscoveryError::Request(error) => Self::Unreachable(error_chain(&error)),
            other => Self::invalid_response(other),
        }
    }
}

type TokenError = RequestTokenError<reqwest::Error, StandardErrorResponse<Code>>;

impl OidcError {
    /// Classifies a failed renewal. dex reports a revoked refresh token as `invalid_request`
    /// instead of the standard `invalid_grant`.
    pub(super) fn from_renewal(error: TokenError, status: u16) -> Self {
        match &error {
            RequestTokenError::ServerResponse(response) if status >= 500 => {
                Self::RenewalFailed(response.to_string())
            }
            RequestTokenError::ServerResponse(response)
                if status == 400 && *response.error() == Code::InvalidRequest =>
            {
                Self::Refused(response.to_string())
            }
            // For example, 403 `access_denied` for a blocked user. Errors about the client are
            // excluded, because they would sign out all users.
            RequestTokenError::ServerResponse(response)
                if !matches!(
                    response.error(),
                    Code::InvalidGrant | Code::InvalidClient | Code::UnauthorizedClient
                ) && status != 429 =>
            {
                Self::RenewalFailed(response.to_string())
            }
            // A gateway's 502 to 504 is an outage, and must not sign users out.
            RequestTokenError::Parse(..) | RequestTokenError::Other(_) if status == 500 => {
                Self::RenewalFailed(error_chain(&error))
            }
            _ => error.into(),
        }
    }
}

impl From<TokenError> for OidcError {
    fn from(error: TokenError) -> Self {
        match error {
            RequestTokenError::Request(error) => Self::Unreachable(error_chain(&error)),
            RequestTokenError::ServerResponse(response)
                if *response.error() == Code::InvalidGrant =>
            {
                Self::Refused(response.to_string())
            }
            other => Self::invalid_response(other),
        }
    }
}

impl From<ClaimsVerificationError> for OidcError {
    fn from(error: ClaimsVerificationError) -> Self {
        Self::invalid_response(error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renewal_is_refused_only_for_grant_errors() {
        let classify = |code: &str, status| {
            let response = serde_json::from_value(serde_json::json!({ "error": code })).unwrap();
            OidcError::from_renewal(RequestTokenError::ServerResponse(response), status)
        };
        assert!(matches!(classify("invalid_grant", 400), OidcError::Refused(_)));
        assert!(matches!(classify("invalid_request", 400), OidcError::Refused(_)));
        assert!(matches!(classify("invalid_request", 500), OidcError::RenewalFailed(_)));
        assert!(matches!(classify("access_denied", 403), OidcError::RenewalFailed(_)));
        let html =
            |status| OidcError::from_renewal(RequestTokenError::Other("text/html".into()), status);
        assert!(matches!(
            (html(500), html(503)),
            (OidcError::RenewalFailed(_), OidcError::InvalidResponse(_))
        ));
        assert!(matches!(classify("invalid_client", 400), OidcError::InvalidResponse(_)));
    }
}

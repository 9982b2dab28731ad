//! Errors of OpenID Connect sign-in and renewal.

use std::error::Error;

use openidconnect::{
    ClaimsVerificationError, DiscoveryError, RequestTokenError, StandardErrorResponse, core::CoreErrorResponseType as Code,
};

#[derive(Debug, thiserror::Error)]
pub enum Fault {
    #[error("no response: {0}")]
    Silent(String),
    /// The response is invalid, usually because of a wrong URL or an unknown client.
    #[error("{0}")]
    Unreadable(String),
    /// The provider refused this user or session. Holds its message.
    #[error("refused: {0}")]
    Refused(String),
    /// A renewal failed with an error that may be specific to this user, or may be transient.
    #[error("renewal failed: {0}")]
    Failing(String),
    /// A renewal gave new tokens, but no user info.
    #[error("{cause}")]
    NoUserInfo {
        /// The new tokens.
        kept: String,
        cause: String,
    },
    /// The sign-in wasn't started in this browser or has expired, or the session has no usable refresh token.
    #[error("the sign-in has expired or was not started in this browser")]
    Forgotten,
}

impl Fault {
    pub(super) fn unreadable(error: impl Error) -> Self {
        Self::Unreadable(causes(&error))
    }
}

/// Joins an error with its sources. The last is the most specific, such as `invalid certificate` after `request failed`.
fn causes(error: &dyn Error) -> String {
    let mut said = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let next = cause.to_string();
        if !said.ends_with(&next) {
            said = format!("{said}: {next}");
        }
        source = cause.source();
    }
    said
}

impl From<DiscoveryError<reqwest::Error>> for Fault {
    fn from(error: DiscoveryError<reqwest::Error>) -> Self {
        match error {
            DiscoveryError::Request(error) => Self::Silent(causes(&error)),
            other => Self::unreadable(other),
        }
    }
}

type TokenError = RequestTokenError<reqwest::Error, StandardErrorResponse<Code>>;

impl Fault {
    /// Classifies a failed renewal. dex reports a revoked refresh token as `invalid_request` instead of the standard `invalid_grant`.
    pub(super) fn of_renewal(error: TokenError, status: u16) -> Self {
        match &error {
            RequestTokenError::ServerResponse(said) if status >= 500 => Self::Failing(said.to_string()),
            RequestTokenError::ServerResponse(said) if status == 400 && *said.error() == Code::InvalidRequest => {
                Self::Refused(said.to_string())
            }
            // For example, 403 `access_denied` for a blocked user. Errors about the client are excluded, because they would sign out all
            // users.
            RequestTokenError::ServerResponse(said)
                if !matches!(said.error(), Code::InvalidGrant | Code::InvalidClient | Code::UnauthorizedClient) && status != 429 =>
            {
                Self::Failing(said.to_string())
            }
            // A gateway's 502 to 504 is an outage, and must not sign users out.
            RequestTokenError::Parse(..) | RequestTokenError::Other(_) if status == 500 => Self::Failing(causes(&error)),
            _ => error.into(),
        }
    }
}

impl From<TokenError> for Fault {
    fn from(error: TokenError) -> Self {
        match error {
            RequestTokenError::Request(error) => Self::Silent(causes(&error)),
            RequestTokenError::ServerResponse(said) if *said.error() == Code::InvalidGrant => Self::Refused(said.to_string()),
            other => Self::unreadable(other),
        }
    }
}

impl From<ClaimsVerificationError> for Fault {
    fn from(error: ClaimsVerificationError) -> Self {
        Self::unreadable(error)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renewal_is_refused_only_for_grant_errors() {
        let judge = |code: &str, status| {
            let said = serde_json::from_value(serde_json::json!({ "error": code })).unwrap();
            Fault::of_renewal(RequestTokenError::ServerResponse(said), status)
        };
        assert!(matches!(judge("invalid_grant", 400), Fault::Refused(_)));
        assert!(matches!(judge("invalid_request", 400), Fault::Refused(_)));
        assert!(matches!(judge("invalid_request", 500), Fault::Failing(_)));
        assert!(matches!(judge("access_denied", 403), Fault::Failing(_)));
        let html = |status| Fault::of_renewal(RequestTokenError::Other("text/html".into()), status);
        assert!(matches!((html(500), html(503)), (Fault::Failing(_), Fault::Unreadable(_))));
        assert!(matches!(judge("invalid_client", 400), Fault::Unreadable(_)));
    }
}

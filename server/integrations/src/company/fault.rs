//! Why somebody could not come in by the company's sign-in.

use std::error::Error;

use openidconnect::{
    ClaimsVerificationError, DiscoveryError, RequestTokenError, StandardErrorResponse, core::CoreErrorResponseType as Code,
};

/// What went wrong.
#[derive(Debug, thiserror::Error)]
pub enum Fault {
    /// The provider does not answer.
    #[error("no answer: {0}")]
    Silent(String),
    /// It answers what no provider should: mostly a wrong address, or a client that it does not know.
    #[error("{0}")]
    Unreadable(String),
    /// It refuses this person or this session, in its own words.
    #[error("refused: {0}")]
    Refused(String),
    /// It answers a renewal with an error that may be about this person, or may pass.
    #[error("fails: {0}")]
    Failing(String),
    /// A renewal gave new tokens, but no user info.
    #[error("{cause}")]
    NoUserInfo {
        /// The new tokens, encrypted.
        kept: String,
        /// Why.
        cause: String,
    },
    /// This browser did not begin a sign-in, or too long ago.
    #[error("this browser began no sign-in, or too long ago")]
    Forgotten,
}

impl Fault {
    pub(super) fn unreadable(error: impl Error) -> Self {
        Self::Unreadable(causes(&error))
    }
}

/// The last cause says most: `invalid certificate` behind `request failed`.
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
    /// Judges a failed renewal. dex calls a revoked refresh token `invalid_request`, where the standard has `invalid_grant`.
    pub(super) fn of_renewal(error: TokenError, status: u16) -> Self {
        match &error {
            RequestTokenError::ServerResponse(said) if status >= 500 => Self::Failing(said.to_string()),
            RequestTokenError::ServerResponse(said) if status == 400 && *said.error() == Code::InvalidRequest => {
                Self::Refused(said.to_string())
            }
            // Such as 403 `access_denied` for a blocked person. An error about the client would sign everybody out.
            RequestTokenError::ServerResponse(said)
                if !matches!(said.error(), Code::InvalidGrant | Code::InvalidClient | Code::UnauthorizedClient) && status != 429 =>
            {
                Self::Failing(said.to_string())
            }
            // A gateway's 502 to 504 is an outage, which signs nobody out.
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
    fn only_errors_about_the_grant_refuse_a_renewal() {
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

//! The errors of server functions.

use leptos::{
    prelude::{FromServerFnError, ServerFnErrorErr},
    server_fn::Bytes,
};
use menagerie_model::error::AppError;
use serde::{Deserialize, Serialize};

use super::{codec::JsonText, json};

/// An [`AppError`] as unparsed JSON. The parser is large, so the fleet and the overview download it
/// only when an error occurs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{0}")]
pub struct RawError(String);

impl RawError {
    /// Parses the error. Invalid JSON is Menagerie's own fault, so it becomes an internal error.
    pub fn parse(&self) -> AppError {
        parse_error(&self.0).unwrap_or(AppError::Internal { request_id: String::new() })
    }
}

impl From<AppError> for RawError {
    fn from(error: AppError) -> Self {
        Self(serde_json::to_string(&error).unwrap_or_default())
    }
}

/// A wrapper that implements Leptos' error trait, so that the model needn't depend on Leptos.
#[derive(Debug, Serialize, Deserialize, thiserror::Error)]
#[serde(transparent)]
#[error("{0}")]
pub struct CallError<E>(pub E);

/// Maps Leptos' errors, whose messages are never shown. A request that gets no response becomes
/// `Unreachable`.
impl FromServerFnError for CallError<AppError> {
    type Encoder = JsonText;

    fn from_server_fn_error(error: ServerFnErrorErr) -> Self {
        let kind = match error {
            ServerFnErrorErr::Request(_) | ServerFnErrorErr::Response(_) => AppError::Unreachable,
            ServerFnErrorErr::Args(_)
            | ServerFnErrorErr::MissingArg(_)
            | ServerFnErrorErr::Deserialization(_) => AppError::BadRequest,
            _ => AppError::Internal { request_id: String::new() },
        };
        // Leptos would respond with 500 to a request that it can't parse.
        #[cfg(feature = "ssr")]
        crate::response::set_status(Some(kind.status()));
        Self(kind)
    }

    fn de(data: Bytes) -> Self {
        Self(parse_error(str::from_utf8(&data).unwrap_or_default()).unwrap_or(AppError::BadRequest))
    }
}

fn parse_error(text: &str) -> Option<AppError> {
    json::from_str(text)
        .or_else(|_| json::from_str::<Problem>(text).map(|problem| problem.kind))
        .ok()
}

/// The REST problem with which a middleware refuses a call, for example after the session has
/// ended.
#[derive(Deserialize)]
struct Problem {
    kind: AppError,
}

impl FromServerFnError for CallError<RawError> {
    type Encoder = JsonText;

    fn from_server_fn_error(error: ServerFnErrorErr) -> Self {
        match error {
            ServerFnErrorErr::Request(_) | ServerFnErrorErr::Response(_) => {
                Self(RawError(r#""unreachable""#.into()))
            }
            error if cfg!(feature = "ssr") => {
                Self(CallError::<AppError>::from_server_fn_error(error).0.into())
            }
            _ => Self(RawError(String::new())),
        }
    }

    /// Keeps the problem of a middleware as it is.
    fn de(data: Bytes) -> Self {
        let text = str::from_utf8(&data).unwrap_or_default();
        Self(json::from_str(text).unwrap_or_else(|_| RawError(text.to_owned())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn problem_of_middleware_keeps_its_kind() {
        for (body, expected) in [
            (r#"{"detail":"","kind":"signed_out","status":401}"#, AppError::SignedOut),
            (r#""unreachable""#, AppError::Unreachable),
            ("<html>", AppError::BadRequest),
        ] {
            assert_eq!(CallError::<AppError>::de(body.into()).0, expected, "{body}");
        }
    }

    #[test]
    fn raw_error_keeps_the_kind_from_server_function_or_middleware() {
        for body in [r#""\"signed_out\"""#, r#"{"detail":"","kind":"signed_out","status":401}"#] {
            assert_eq!(
                CallError::<RawError>::de(body.into()).0.parse(),
                AppError::SignedOut,
                "{body}"
            );
        }
    }

    #[test]
    fn raw_error_round_trips() {
        let error = AppError::Internal { request_id: "7 \"a\"".into() };
        assert_eq!(RawError::from(error.clone()).parse(), error);
        assert_eq!(
            CallError::<RawError>::from_server_fn_error(ServerFnErrorErr::Request(
                "no answer".into()
            ))
            .0
            .parse(),
            AppError::Unreachable
        );
    }
}

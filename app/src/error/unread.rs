//! An error that is still text. Reading all kinds of errors takes much code, which a browser that shows the fleet seldom needs.

use leptos::prelude::{FromServerFnError, ServerFnErrorErr};
use serde::{Deserialize, Serialize};

use super::AppError;
use crate::server_fns::{JsonText, json};

/// The JSON of an [`AppError`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{0}")]
pub struct UnreadError(String);

impl UnreadError {
    /// What cannot be read is ours to mend.
    pub fn read(&self) -> AppError {
        json::read(&self.0).unwrap_or(AppError::Internal { request_id: String::new() })
    }
}

impl From<AppError> for UnreadError {
    fn from(error: AppError) -> Self {
        Self(serde_json::to_string(&error).unwrap_or_default())
    }
}

impl FromServerFnError for UnreadError {
    type Encoder = JsonText;

    fn from_server_fn_error(error: ServerFnErrorErr) -> Self {
        match error {
            ServerFnErrorErr::Request(_) | ServerFnErrorErr::Response(_) => Self(r#""unreachable""#.into()),
            error if cfg!(feature = "ssr") => AppError::from_server_fn_error(error).into(),
            _ => Self(String::new()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_read_as_the_error_that_it_was() {
        let error = AppError::Internal { request_id: "7 \"a\"".into() };
        assert_eq!(UnreadError::from(error.clone()).read(), error);
        assert_eq!(UnreadError::from_server_fn_error(ServerFnErrorErr::Request("no answer".into())).read(), AppError::Unreachable);
    }
}

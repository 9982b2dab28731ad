//! The server's error type. Users see only its kind; the message and the cause go to the log.

use std::{error::Error as StdError, fmt};

use menagerie_model::{Verb, error::AppError};

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// An error with its cause.
#[derive(Debug)]
pub struct Error {
    /// The error shown to the user.
    pub kind: AppError,
    /// Describes the failed attempt, in lower case and without the cause.
    pub what: String,
    pub source: Option<Box<dyn StdError + Send + Sync>>,
}

impl Error {
    /// Creates an error without a source, such as a rejection by a rule.
    pub fn new(kind: AppError, what: impl Into<String>) -> Self {
        Self { kind, what: what.into(), source: None }
    }

    #[must_use]
    pub fn because(mut self, source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        self.source = Some(source.into());
        self
    }

    /// Creates the error for a verb that the actor's role doesn't allow.
    pub fn forbidden(verb: Verb) -> Self {
        Self::new(AppError::Forbidden { verb }, format!("permission denied for {verb:?}"))
    }

    /// Creates an internal error. The HTTP layer fills in the request ID.
    pub fn internal(what: impl Into<String>) -> Self {
        Self::new(AppError::Internal { request_id: String::new() }, what)
    }

    /// Formats the message and all causes as one log line. Skips a cause that the previous one already ends with.
    pub fn chain(&self) -> String {
        let mut text = self.what.clone();
        let mut source = self.source.as_deref().map(|s| s as &dyn StdError);
        while let Some(cause) = source {
            let said = cause.to_string();
            if !text.ends_with(&said) {
                text.push_str(": ");
                text.push_str(&said);
            }
            source = cause.source();
        }
        text
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)
    }
}

impl StdError for Error {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.source.as_deref().map(|s| s as &(dyn StdError + 'static))
    }
}

/// Extracts the message from a panic payload.
pub fn said(panic: &(dyn std::any::Any + Send)) -> &str {
    panic.downcast_ref::<String>().map(String::as_str).or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message")
}

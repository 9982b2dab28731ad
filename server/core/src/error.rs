//! The server's error type. Users see only its kind; the message and the cause go to the log.

use std::{error::Error as StdError, fmt};

use menagerie_model::{Verb, error::AppError, form_field::InvalidField};
use tracing::{debug, warn};

pub type Result<T, E = Error> = std::result::Result<T, E>;

/// An error with its cause.
#[derive(Debug)]
pub struct Error {
    /// The error shown to the user.
    pub kind: AppError,
    /// Describes the failed attempt, in lower case and without the cause.
    pub message: String,
    pub source: Option<Box<dyn StdError + Send + Sync>>,
}

impl Error {
    /// Creates an error without a source, such as a rejection by a rule.
    pub fn new(kind: AppError, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), source: None }
    }

    #[must_use]
    pub fn with_source(mut self, source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        self.source = Some(source.into());
        self
    }

    /// Creates the error for a verb that the actor's role doesn't allow.
    pub fn forbidden(verb: Verb) -> Self {
        Self::new(AppError::Forbidden { verb }, format!("permission denied for {verb:?}"))
    }

    /// Creates an internal error. The HTTP layer fills in the request ID.
    pub fn internal(message: impl Into<String>) -> Self {
        Self::new(AppError::Internal { request_id: String::new() }, message)
    }

    /// Formats the message and all causes as one log line.
    pub fn chain(&self) -> String {
        chain(self)
    }
}

impl From<InvalidField> for Error {
    fn from(InvalidField { field, error }: InvalidField) -> Self {
        Self::new(
            AppError::Invalid { field, error },
            format!("could not accept the field `{}`", field.key()),
        )
    }
}

/// Reports the first of a form's errors.
impl From<Vec<InvalidField>> for Error {
    fn from(errors: Vec<InvalidField>) -> Self {
        errors.into_iter().next().map_or_else(
            || Self::new(AppError::BadRequest, "could not accept the form"),
            Self::from,
        )
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl StdError for Error {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.source.as_deref().map(|s| s as &(dyn StdError + 'static))
    }
}

/// Logs the error of a result that the caller can do without. The message names the failed attempt,
/// such as "could not list alerts".
pub trait LogError<T> {
    /// Logs a warning, for a failure that an administrator should know of.
    fn ok_or_warn(self, message: &str) -> Option<T>;

    /// Logs at the debug level, for a failure that is routine or repeats with every poll: a member
    /// is down, or a permission is missing.
    fn ok_or_debug(self, message: &str) -> Option<T>;
}

impl<T, E: StdError> LogError<T> for Result<T, E> {
    fn ok_or_warn(self, message: &str) -> Option<T> {
        self.inspect_err(|error| warn!(error = chain(error), "{message}")).ok()
    }

    fn ok_or_debug(self, message: &str) -> Option<T> {
        self.inspect_err(|error| debug!(error = chain(error), "{message}")).ok()
    }
}

/// Joins the messages of an error and its causes. Skips a cause that the previous one already ends
/// with.
fn chain(error: &dyn StdError) -> String {
    let mut text = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        let message = cause.to_string();
        if !text.ends_with(&message) {
            text.push_str(": ");
            text.push_str(&message);
        }
        source = cause.source();
    }
    text
}

/// Extracts the message from a panic payload.
pub fn panic_message(panic: &(dyn std::any::Any + Send)) -> &str {
    panic
        .downcast_ref::<String>()
        .map(String::as_str)
        .or_else(|| panic.downcast_ref::<&str>().copied())
        .unwrap_or("no message")
}

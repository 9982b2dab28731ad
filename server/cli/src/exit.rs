//! Failures and their exit codes.
//!
//! - 0: success
//! - 1: failed, or not applied by OpenSaola
//! - 2: invalid usage
//! - 3: refused or blocked, or the request was declined or withdrawn
//! - 4: not found
//! - 5: conflict (busy, outdated or expired)
//! - 6: the server is unreachable
//! - 7: stopped waiting (paused, timed out, or the progress can't be read)
//! - 8: not started yet: the change was filed as a request
//! - 9: `diff` found differences

use std::{fmt, process::ExitCode};

use menagerie_wire::Problem;

/// The reason why a subcommand failed.
#[derive(Debug)]
pub enum Failure {
    /// The arguments are invalid.
    Usage(String),
    /// The server rejected the request with this problem response.
    Refused(Box<Problem>),
    /// A guard blocks the plan.
    Blocked(String),
    /// The server didn't respond.
    Unreachable(String),
    /// A proxy returned its own 502, 503 or 504 page, as it does while the server restarts.
    Gateway(String),
    /// The awaited operation hasn't ended, and may need a user to intervene.
    Unfinished(String),
    /// The change was filed as a request. A script must not carry on as if it had been made.
    Requested(String),
    /// The awaited request was declined or withdrawn.
    Declined(String),
    /// The awaited request expired or became outdated.
    Outdated(String),
    /// `diff` found differences.
    Differs(String),
    /// Any other failure, such as a failed operation or an unreadable response.
    Failed(String),
    /// The reader closed stdout, as `| head` does. This counts as success.
    OutputClosed,
}

impl Failure {
    /// Returns whether a server restart could cause this failure.
    pub(super) fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable(_) | Self::Gateway(_) => true,
            // An operation that has started must not be asked for again.
            Self::Refused(problem) => {
                matches!(problem.status, 502..=504) && problem.operation.is_none()
            }
            _ => false,
        }
    }

    /// Carries on after a closed pipe, for output that precedes a failure.
    pub(super) fn ignore_closed_output(self) -> Result<(), Self> {
        if matches!(self, Self::OutputClosed) { Ok(()) } else { Err(self) }
    }

    pub fn exit_code(&self) -> ExitCode {
        ExitCode::from(match self {
            Self::OutputClosed => 0,
            Self::Failed(_) | Self::Gateway(_) => 1,
            Self::Usage(_) => 2,
            Self::Blocked(_) | Self::Declined(_) => 3,
            Self::Outdated(_) => 5,
            Self::Unreachable(_) => 6,
            Self::Unfinished(_) => 7,
            Self::Requested(_) => 8,
            Self::Differs(_) => 9,
            Self::Refused(problem) => match (problem.status, problem.kind.as_str()) {
                (404, _) => 4,
                (_, "blocked" | "package_blocked" | "operator_blocked") => 3,
                (_, "platform_refused" | "operation_stopped") => 1,
                (_, "operation_unseen") => 7,
                (409 | 412, _) => 5,
                (500.., _) => 1,
                _ => 3,
            },
        })
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(text)
            | Self::Failed(text)
            | Self::Gateway(text)
            | Self::Blocked(text)
            | Self::Differs(text)
            | Self::Requested(text)
            | Self::Declined(text)
            | Self::Outdated(text)
            | Self::Unreachable(text)
            | Self::Unfinished(text) => f.write_str(text),
            Self::OutputClosed => f.write_str("output closed"),
            Self::Refused(problem) => {
                write!(
                    f,
                    "{} ({}). {}",
                    problem.title.trim_end_matches('.'),
                    problem.kind,
                    problem.detail
                )?;
                for (name, value) in [
                    ("Field", &problem.field),
                    ("Operation", &problem.operation),
                    ("Request", &problem.request_id),
                ] {
                    if let Some(value) = value {
                        write!(f, " {name}: {value}.")?;
                    }
                }
                Ok(())
            }
        }
    }
}

//! What a step of a data operation gets from the engine, and how it can end.

use std::time::Duration;

use menagerie_core::error::Error;
use menagerie_model::{EnsembleName, error::AppError, plan::Plan};
use menagerie_store::Leaseholder;
use tokio::sync::{Notify, watch};

/// A running data operation.
///
/// The engine drops a step's future to stop it, and runs the step again from its start to go on. So
/// a step looks first, and keeps in Postgres what it can't see.
pub struct Work {
    pub lease: Leaseholder,
    pub ensemble: EnsembleName,
    pub plan: Plan,
    pub reason: String,
    pub(crate) count: watch::Sender<Option<Count>>,
    pub(crate) is_stopping: watch::Sender<bool>,
    pub(crate) stopped: Notify,
}

#[derive(Clone, Copy)]
pub(crate) struct Count {
    pub done: u64,
    pub total: Option<u64>,
}

impl Work {
    /// Tells how many znodes the step has handled. It costs nothing, because the engine saves the
    /// latest figure on its own schedule.
    pub fn report(&self, done: u64, total: Option<u64>) {
        self.count.send_replace(Some(Count { done, total }));
    }

    /// Returns whether the engine waits for the step to call [`Self::stop_if_asked`].
    pub fn is_asked_to_stop(&self) -> bool {
        *self.is_stopping.borrow()
    }

    /// Marks a moment at which no write has an unknown outcome. Never returns if the operation is
    /// to stop.
    pub async fn stop_if_asked(&self) {
        if *self.is_stopping.borrow() {
            self.stopped.notify_one();
            std::future::pending::<()>().await;
        }
    }
}

pub type StepResult<T = ()> = Result<T, StepError>;

/// The reason that a step hasn't completed.
#[derive(Debug)]
pub enum StepError {
    /// The operation ends.
    Failed(Error),
    /// Something didn't answer, as during an election. The step runs again, and the operation
    /// pauses once it has made no progress for as long as a step may take.
    Unavailable(Error),
    /// The step runs again after `delay`, however often. The operation's page shows the cause.
    Wait { delay: Duration, cause: Option<Box<AppError>> },
}

impl From<Error> for StepError {
    fn from(error: Error) -> Self {
        if error.kind.status() == 503 { Self::Unavailable(error) } else { Self::Failed(error) }
    }
}

impl From<menagerie_store::Error> for StepError {
    fn from(error: menagerie_store::Error) -> Self {
        Error::from(error).into()
    }
}

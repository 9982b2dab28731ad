//! AdminServer connections that stay open between polls. Connecting costs both sides more than the
//! request, and a port-forward also costs an API server request.

use std::sync::Arc;

use rustix::process::{Resource, getrlimit};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::open::Stream;

/// The cap for a process with no limit on open files.
const MAX_CONNECTIONS: u64 = 100_000;

/// The budget for idle connections: half of the process's limit on open files. Members beyond it
/// get a new connection for each request.
pub struct ConnectionBudget(Arc<Semaphore>);

/// An open connection and its share of the budget.
pub struct IdleConnection {
    pub stream: Stream,
    _permit: OwnedSemaphorePermit,
}

impl ConnectionBudget {
    pub fn from_file_limit() -> Self {
        let files = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
        Self(Arc::new(Semaphore::new((files / 2).min(MAX_CONNECTIONS) as usize)))
    }

    /// Keeps the connection open, or closes it if the budget is used up.
    pub fn try_keep(&self, stream: Stream) -> Option<IdleConnection> {
        Some(IdleConnection { stream, _permit: self.0.clone().try_acquire_owned().ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn budget_limits_connections_until_one_closes() {
        let budget = ConnectionBudget(Arc::new(Semaphore::new(1)));
        let keep = || budget.try_keep(Box::new(tokio::io::duplex(1).0));
        let first = keep();
        assert!(first.is_some() && keep().is_none());
        drop(first);
        assert!(keep().is_some());
    }
}

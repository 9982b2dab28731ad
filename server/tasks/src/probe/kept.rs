//! Connections to AdminServers that stay open from one visit to the next. Opening one costs both sides more than the question, and a port-forward a
//! request to the API server as well.

use std::sync::Arc;

use rustix::process::{Resource, getrlimit};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::open::Stream;

/// Where files are unlimited.
const MOST: u64 = 100_000;

/// Room for them: half of the files that the process may have open. Members beyond that get a connection for each question.
pub struct Room(Arc<Semaphore>);

/// An open connection, with its place in the room.
pub struct Kept {
    pub stream: Stream,
    _place: OwnedSemaphorePermit,
}

impl Room {
    /// By the limit of this process.
    pub fn of_process() -> Self {
        let files = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
        Self(Arc::new(Semaphore::new((files / 2).min(MOST) as usize)))
    }

    /// Closes it where there is no room.
    pub fn keep(&self, stream: Stream) -> Option<Kept> {
        Some(Kept { stream, _place: self.0.clone().try_acquire_owned().ok()? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_more_are_kept_than_there_is_room_for_and_a_closed_one_makes_room() {
        let room = Room(Arc::new(Semaphore::new(1)));
        let keep = || room.keep(Box::new(tokio::io::duplex(1).0));
        let first = keep();
        assert!(first.is_some() && keep().is_none());
        drop(first);
        assert!(keep().is_some());
    }
}

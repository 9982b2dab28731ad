//! Independent observation of pods, member responses and the API server's audit log. None of it comes from Menagerie.

mod audit_log;
mod members;
mod pods;
mod timeline;

use std::{path::PathBuf, sync::Arc};

pub use audit_log::{Actor, ApiWrite};
use kube::Client;
use parking_lot::Mutex;
pub use timeline::{PodState, Timeline};
use tokio::sync::mpsc;

/// The prefix of this test's namespaces. All others are ignored.
pub const NAMESPACE_PREFIX: &str = "harm-";

#[derive(Clone, Default)]
pub struct Monitor(Arc<Mutex<Timeline>>);

impl Monitor {
    /// Starts monitoring for the life of the process. The receiver gets every write as soon as the API server has logged it.
    pub fn start(client: Client, log: PathBuf) -> (Self, mpsc::UnboundedReceiver<ApiWrite>) {
        let monitor = Self::default();
        tokio::spawn(pods::watch(monitor.clone(), client));
        tokio::spawn(members::poll(monitor.clone()));
        let (sender, receiver) = mpsc::unbounded_channel();
        tokio::spawn(audit_log::follow(log, sender));
        (monitor, receiver)
    }

    /// Calls `f` with the timeline locked.
    pub fn with<T>(&self, f: impl FnOnce(&mut Timeline) -> T) -> T {
        f(&mut self.0.lock())
    }
}

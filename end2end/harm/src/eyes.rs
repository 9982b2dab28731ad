//! Independent observation of pods, member responses and the API server's audit log. None of it comes from Menagerie.

mod asked;
mod members;
mod pods;
mod timeline;

use std::{
    path::PathBuf,
    sync::{Arc, Mutex},
};

pub use asked::{Act, Who};
use kube::Client;
pub use timeline::{State, Timeline};
use tokio::sync::mpsc;

use crate::story::held;

/// The prefix of this test's namespaces. All others are ignored.
pub const PREFIX: &str = "harm-";

#[derive(Clone, Default)]
pub struct Eyes(Arc<Mutex<Timeline>>);

impl Eyes {
    /// Starts monitoring for the life of the process. The receiver gets every write as soon as the API server has logged it.
    pub fn open(client: Client, log: PathBuf) -> (Self, mpsc::UnboundedReceiver<Act>) {
        let eyes = Self::default();
        tokio::spawn(pods::watch(eyes.clone(), client));
        tokio::spawn(members::ask(eyes.clone()));
        let (tell, told) = mpsc::unbounded_channel();
        tokio::spawn(asked::follow(log, tell));
        (eyes, told)
    }

    /// Calls `f` with the timeline locked.
    pub fn with<T>(&self, look: impl FnOnce(&mut Timeline) -> T) -> T {
        look(&mut held(&self.0))
    }
}

//! What the judge sees with its own eyes: pods, what members answer, and what the API server wrote down. Nothing of it comes from the panel.

mod asked;
mod members;
mod pods;
mod timeline;

use std::{
    path::PathBuf,
    sync::{Arc, Mutex},
};

use kube::Client;
use tokio::sync::mpsc;

pub use asked::{Act, Who};
pub use timeline::{State, Timeline};

use crate::story::held;

/// Namespaces of this run begin so; others are nobody's here.
pub const PREFIX: &str = "harm-";

#[derive(Clone, Default)]
pub struct Eyes(Arc<Mutex<Timeline>>);

impl Eyes {
    /// Opens them, for as long as the program runs. Each write of anybody is told as soon as the API server has written it down.
    pub fn open(client: Client, log: PathBuf) -> (Self, mpsc::UnboundedReceiver<Act>) {
        let eyes = Self::default();
        tokio::spawn(pods::watch(eyes.clone(), client));
        tokio::spawn(members::ask(eyes.clone()));
        let (tell, told) = mpsc::unbounded_channel();
        tokio::spawn(asked::follow(log, tell));
        (eyes, told)
    }

    /// Looks at, or adds to, what was seen.
    pub fn with<T>(&self, look: impl FnOnce(&mut Timeline) -> T) -> T {
        look(&mut held(&self.0))
    }
}

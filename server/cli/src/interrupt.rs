//! Catches Ctrl C while a command has something on the server to stop.

use std::{
    process,
    sync::{
        Once,
        atomic::{AtomicBool, Ordering},
    },
};

use tokio::signal::ctrl_c;

use crate::progress;

/// What a shell reports for a process that SIGINT has ended.
const EXIT_CODE: i32 = 130;

static LISTENER: Once = Once::new();
static IS_CATCHING: AtomicBool = AtomicBool::new(false);

/// Catches one Ctrl C until it is dropped. Any other ends the process.
pub struct Interrupt(());

impl Interrupt {
    pub fn catch() -> Self {
        IS_CATCHING.store(true, Ordering::SeqCst);
        // Tokio never restores the default action, so the listener has to stand in for it.
        LISTENER.call_once(|| drop(tokio::spawn(listen())));
        Self(())
    }

    pub fn is_caught(&self) -> bool {
        !IS_CATCHING.load(Ordering::SeqCst)
    }
}

impl Drop for Interrupt {
    fn drop(&mut self) {
        IS_CATCHING.store(false, Ordering::SeqCst);
    }
}

async fn listen() {
    while ctrl_c().await.is_ok() {
        if !IS_CATCHING.swap(false, Ordering::SeqCst) {
            process::exit(EXIT_CODE);
        }
        progress::note("Stopping. Another Ctrl C quits at once, and the change may then go on");
    }
}

//! Writes panics to the log in its usual format, where an on-call engineer will look for them.

use std::{
    backtrace::{Backtrace, BacktraceStatus},
    panic,
};

use menagerie_core::error::panic_message;
use tracing::error;

/// Installs a panic hook that logs each panic as an error.
pub(super) fn install_hook() {
    panic::set_hook(Box::new(|info| {
        let message = panic_message(info.payload());
        let at = info.location().map(ToString::to_string).unwrap_or_default();
        let backtrace = Backtrace::capture();
        let backtrace =
            (backtrace.status() == BacktraceStatus::Captured).then(|| backtrace.to_string());
        error!(at, backtrace, panic = message, "panicked: this is a bug in Menagerie");
    }));
}

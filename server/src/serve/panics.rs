//! Panics in the log, as lines like all others. Whoever is called at night looks for the line that matters.

use std::{
    backtrace::{Backtrace, BacktraceStatus},
    panic,
};

use menagerie_core::error::said;
use tracing::error;

/// From now on a panic is a line of the log.
pub(super) fn to_log() {
    panic::set_hook(Box::new(|info| {
        let said = said(info.payload());
        let at = info.location().map(ToString::to_string).unwrap_or_default();
        let backtrace = Backtrace::capture();
        let backtrace = (backtrace.status() == BacktraceStatus::Captured).then(|| backtrace.to_string());
        error!(at, backtrace, panic = said, "a fault of this program");
    }));
}

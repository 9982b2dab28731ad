//! The spans that tell which request, operation or backup a log line belongs to.
//!
//! A JSON line shows only its innermost span, so each span has all the fields that identify its
//! work. A task that is spawned for that work needs `in_current_span`.

use menagerie_model::{EnsembleName, OperationId};
use tracing::{Span, error_span};
use uuid::Uuid;

/// The target of these spans. The log always enables it, so that a line keeps its span under any
/// `log.filter`.
pub const TARGET: &str = module_path!();

/// An HTTP request, until the end of its response.
pub fn request(id: &str) -> Span {
    error_span!("request", request.id = id)
}

/// The time for which this replica runs an operation.
pub fn operation(id: &OperationId, ensemble: &EnsembleName) -> Span {
    error_span!("operation", operation.id = %id, ensemble.name = %ensemble)
}

/// A step of an operation. Steps are numbered from 1.
pub fn step(id: &OperationId, ensemble: &EnsembleName, number: usize) -> Span {
    error_span!("step", operation.id = %id, ensemble.name = %ensemble, step.number = number)
}

/// An attempt to start or to end a change request that is due.
pub fn change_request(id: Uuid) -> Span {
    error_span!("change_request", change_request.id = %id)
}

/// A scheduled backup.
pub fn backup(ensemble: &EnsembleName) -> Span {
    error_span!("backup", ensemble.name = %ensemble)
}

/// One round of shipping an ensemble's transaction logs.
pub fn log_shipment(ensemble: &EnsembleName) -> Span {
    error_span!("log_shipment", ensemble.name = %ensemble)
}

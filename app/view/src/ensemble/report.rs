//! The content of the file that `menagerie diagnose` writes for a ticket.

use menagerie_model::error::AppError;

use crate::ensemble::page::EnsembleSummary;

#[derive(Clone, Debug)]
pub struct Report {
    pub summary: EnsembleSummary,
    /// Each object's kind and name, with its YAML or the reason why it is missing.
    pub objects: Vec<(String, Result<String, AppError>)>,
    /// Each pod, with the end of its log.
    pub logs: Vec<(String, Result<String, AppError>)>,
}

//! Addresses of what has happened in an ensemble.

use menagerie_model::{
    EnsembleName,
    ensemble::{log_page::LogQuery, timeline::TimelineQuery},
};

use super::{Address, below, query};

/// The logs of its members.
pub fn logs(name: &EnsembleName, query: &LogQuery) -> Address {
    Address(format!("{}{}", below(name, "/logs"), query::of(query)))
}

/// The same as a file.
pub fn logs_file(name: &EnsembleName, query: &LogQuery) -> Address {
    Address(format!("/api/v1{}{}", below(name, "/logs/export"), query::of(query)))
}

/// Its timeline and charts.
pub fn timeline(name: &EnsembleName, query: &TimelineQuery) -> Address {
    Address(format!("{}{}", below(name, "/timeline"), query::of(query)))
}

//! URLs for an ensemble's logs and timeline.

use menagerie_model::{
    EnsembleName,
    ensemble::{log_page::LogQuery, timeline::TimelineQuery},
};

use super::{Address, below, query};

/// Links to the members' logs.
pub fn logs(name: &EnsembleName, query: &LogQuery) -> Address {
    Address(format!("{}{}", below(name, "/logs"), query::of(query)))
}

/// Links to the download of the logs.
pub fn logs_file(name: &EnsembleName, query: &LogQuery) -> Address {
    Address(format!("/api/v1{}{}", below(name, "/logs/export"), query::of(query)))
}

/// Links to the timeline and charts.
pub fn timeline(name: &EnsembleName, query: &TimelineQuery) -> Address {
    Address(format!("{}{}", below(name, "/timeline"), query::of(query)))
}

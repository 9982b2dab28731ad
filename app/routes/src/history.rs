//! URLs for an ensemble's logs and timeline.

use menagerie_model::{
    EnsembleName,
    ensemble::{log_page::LogQuery, timeline::TimelineQuery},
};

use super::{Href, ensemble_path, query};

/// Links to the members' logs.
pub fn logs(name: &EnsembleName, query: &LogQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/logs"), query::suffix(query)))
}

/// Links to the download of the logs.
pub fn logs_file(name: &EnsembleName, query: &LogQuery) -> Href {
    Href(format!("/api/v1{}{}", ensemble_path(name, "/logs/export"), query::suffix(query)))
}

/// Links to the timeline and charts.
pub fn timeline(name: &EnsembleName, query: &TimelineQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/timeline"), query::suffix(query)))
}

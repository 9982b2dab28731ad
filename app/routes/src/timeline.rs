//! URLs for an ensemble's logs and timeline.

use menagerie_model::EnsembleName;
use menagerie_view::{
    ensemble::logs::LogQuery,
    timeline::{TimelineQuery, range::TimeQuery},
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

/// Links to the download of the file for a ticket.
pub fn diagnosis_file(name: &EnsembleName) -> Href {
    Href(format!("/api/v1{}", ensemble_path(name, "/diagnosis")))
}

/// Links to the timeline and charts.
pub fn timeline(name: &EnsembleName, query: &TimelineQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/timeline"), query::suffix(query)))
}

/// Links to the timeline of a time range.
pub fn timeline_in(name: &EnsembleName, time: &TimeQuery) -> Href {
    Href(ensemble_path(name, "/timeline")).during(time)
}

/// Links to the logs of a time range.
pub fn logs_in(name: &EnsembleName, time: &TimeQuery) -> Href {
    Href(ensemble_path(name, "/logs")).during(time)
}

impl Href {
    /// Adds a time range to the query.
    #[must_use]
    pub fn during(self, time: &TimeQuery) -> Self {
        self.with_params(&query::encode(time))
    }

    pub(super) fn with_params(self, params: &str) -> Self {
        let separator = if self.0.contains('?') { '&' } else { '?' };
        if params.is_empty() { self } else { Self(format!("{}{separator}{params}", self.0)) }
    }

    /// Splits the URL into the action and the hidden fields of a GET form.
    pub fn to_form(&self) -> (String, Vec<(String, String)>) {
        let (path, params) = self.0.split_once('?').unwrap_or((&self.0, ""));
        (Self(path.into()).to_string(), query::parse_query(params))
    }
}

//! URLs for the fleet page, with its search, findings, saved views and kept objects.

use menagerie_model::EnsembleName;
use menagerie_view::fleet::{FleetQuery, object_action::ObjectAction};

use super::{Href, encode_segment, ensemble_path, query};

/// Links to the fleet page, filtered and sorted.
pub fn fleet(query: &FleetQuery) -> Href {
    Href(format!("/{}", query::suffix(query)))
}

/// Returns the fleet page's event stream.
pub fn fleet_events(query: &FleetQuery) -> Href {
    Href(format!("/events/fleet{}", query::suffix(query)))
}

/// Links to the global search.
pub fn search() -> Href {
    Href("/search".into())
}

/// Returns the form target that accepts findings.
pub fn accept_findings() -> Href {
    Href("/findings/accept".into())
}

/// Returns the form target that reopens an accepted finding.
pub fn reopen_finding() -> Href {
    Href("/findings/reopen".into())
}

/// Returns the fleet page's query string, without the `?`. Empty if no field is set.
pub fn fleet_query_string(query: &FleetQuery) -> String {
    query::encode(query)
}

/// Links to the saved views, with a form that saves this query.
pub fn save_view(query: &FleetQuery) -> Href {
    Href(format!("/views{}", query::suffix(query)))
}

/// Returns the form target that saves a fleet view.
pub fn views() -> Href {
    Href("/views".into())
}

/// Returns the form target that removes a saved view.
pub fn remove_view(id: &str) -> Href {
    Href(format!("/views/{}/remove", encode_segment(id)))
}

/// Links to the ZooKeeper objects that belong to no listed ensemble.
pub fn objects() -> Href {
    Href("/objects".into())
}

/// Links to the page for an action on one of those objects.
pub fn object(name: &EnsembleName, action: ObjectAction) -> Href {
    let path = ensemble_path(name, "").replacen("/ensembles", "/objects", 1);
    Href(format!("{path}/{}", action.into_str()))
}

//! The URLs of an ensemble's own lists, of its manifests and of its Connect panel.

use menagerie_model::{EnsembleName, audit::AuditQuery, operations::query::OperationQuery};
use menagerie_view::ensemble::{
    client_load::LoadQuery, connect::ConnectQuery, manifest::ManifestQuery, writes::WritesQuery,
};

use super::{Href, ensemble_path, query};

/// Links to the Connect panel of the overview.
pub fn connect(name: &EnsembleName, query: &ConnectQuery) -> Href {
    Href(format!("{}{}#connect", ensemble_path(name, ""), query::suffix(query)))
}

/// Links to an ensemble's clients, filtered or with one workload open.
pub fn clients_with(name: &EnsembleName, query: &LoadQuery) -> Href {
    clients(name).with_params(&query::encode(query))
}

/// Links to the writes of a period.
pub fn writes(name: &EnsembleName, query: &WritesQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/clients/writes"), query::suffix(query)))
}

/// Links to the clients connected to an ensemble.
pub fn clients(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/clients"))
}

/// Links to the full manifest of one of an ensemble's objects.
pub fn manifest(name: &EnsembleName, query: &ManifestQuery) -> Href {
    Href(format!("{}{}", ensemble_path(name, "/manifest"), query::suffix(query)))
}

pub fn ensemble_operations(name: &EnsembleName, query: &OperationQuery) -> Href {
    let query = OperationQuery { ensemble: String::new(), ..query.clone() };
    Href(format!("{}{}", ensemble_path(name, "/operations"), query::suffix(&query)))
}

pub fn ensemble_audit(name: &EnsembleName, query: &AuditQuery) -> Href {
    let query = AuditQuery { ensemble: String::new(), ..query.clone() };
    Href(format!("{}{}", ensemble_path(name, "/audit"), query::suffix(&query)))
}

pub fn ensemble_settings(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/settings"))
}

//! The URLs of an ensemble's own lists, and of its Connect panel.

use menagerie_model::{EnsembleName, audit::AuditQuery, operations::query::OperationQuery};
use menagerie_view::ensemble::connect::ConnectQuery;

use super::{Href, ensemble_path, query};

/// Links to the Connect panel of the overview.
pub fn connect(name: &EnsembleName, query: &ConnectQuery) -> Href {
    Href(format!("{}{}#connect", ensemble_path(name, ""), query::suffix(query)))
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

//! URLs for OpenSaola's packages and operators.

use menagerie_model::{
    EnsembleName,
    package::{
        PackageDeed,
        operator::{OperatorDeed, OperatorForm},
    },
};

use super::{Address, below, part, query};

pub fn packages() -> Address {
    Address("/packages".into())
}

/// Links to the packages page, with a notice about the last action.
///
/// `action` is an action's key or `publish`, and `is_done` says whether OpenSaola has responded.
pub fn packages_after(deed: &str, package: &str, answered: bool) -> Address {
    let key = if answered { "done" } else { "waiting" };
    Address(format!("/packages?{}", query::write(&[(key, deed.to_owned()), ("package", package.to_owned())])))
}

/// Links to the page that publishes a package.
pub fn publish(cluster: &str) -> Address {
    Address(format!("/packages/{}/publish", part(cluster)))
}

/// Links to the plan of an action on a package.
pub fn package(cluster: &str, package: &str, deed: PackageDeed) -> Address {
    Address(format!("/packages/{}/{}/{}", part(cluster), part(package), deed.key()))
}

/// Links to the page that moves an ensemble to another package.
pub fn package_update(name: &EnsembleName) -> Address {
    Address(below(name, "/package"))
}

/// Links to the prefilled form for a new operator. The cluster is in the path rather than the query.
pub fn new_operator(form: &OperatorForm) -> Address {
    let typed = OperatorForm { cluster: String::new(), ..form.clone() };
    // Include empty fields, because omitted ones would get their defaults.
    let query = if typed == OperatorForm::default() { String::new() } else { query::whole(&typed) };
    Address(format!("/packages/{}/operator{query}", part(&form.cluster)))
}

/// Links to the plan of an action on an operator.
pub fn operator(cluster: &str, namespace: &str, name: &str, deed: OperatorDeed) -> Address {
    Address(format!("/packages/{}/operators/{}/{}/{}", part(cluster), part(namespace), part(name), deed.key()))
}

/// Links to the packages page, with a notice about the last action on an operator. `is_done` says whether OpenSaola has responded.
pub fn operators_after(deed: OperatorDeed, operator: &str, answered: bool) -> Address {
    let key = if answered { "done" } else { "waiting" };
    Address(format!("/packages?{}", query::write(&[(key, deed.key().to_owned()), ("operator", operator.to_owned())])))
}

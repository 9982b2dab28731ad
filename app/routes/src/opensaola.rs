//! URLs for OpenSaola's packages and operators.

use menagerie_model::{
    EnsembleName,
    opensaola::{PackageAction, operator::OperatorAction},
};
use menagerie_view::opensaola::operator::check::OperatorForm;

use super::{Href, encode_segment, ensemble_path, query};

pub fn packages() -> Href {
    Href("/packages".into())
}

/// Links to the packages page, with a notice about the last action.
///
/// `action` is an action's key or `publish`, and `is_done` says whether OpenSaola has responded.
pub fn packages_after(action: &str, package: &str, is_done: bool) -> Href {
    let key = if is_done { "done" } else { "waiting" };
    Href(format!(
        "/packages?{}",
        query::encode_pairs(&[(key, action.to_owned()), ("package", package.to_owned())])
    ))
}

/// Links to the page that publishes a package.
pub fn publish(cluster: &str) -> Href {
    Href(format!("/packages/{}/publish", encode_segment(cluster)))
}

/// Links to the plan of an action on a package.
pub fn package(cluster: &str, package: &str, action: PackageAction) -> Href {
    Href(format!(
        "/packages/{}/{}/{}",
        encode_segment(cluster),
        encode_segment(package),
        action.into_str()
    ))
}

/// Links to the page that moves an ensemble to another package.
pub fn package_update(name: &EnsembleName) -> Href {
    Href(ensemble_path(name, "/package"))
}

/// Links to the prefilled form for a new operator. The cluster is in the path rather than the
/// query.
pub fn new_operator(form: &OperatorForm) -> Href {
    let params = OperatorForm { cluster: String::new(), ..form.clone() };
    // Include empty fields, because omitted ones would get their defaults.
    let query = if params == OperatorForm::default() {
        String::new()
    } else {
        query::suffix_with_empty(&params)
    };
    Href(format!("/packages/{}/operator{query}", encode_segment(&form.cluster)))
}

/// Links to the plan of an action on an operator.
pub fn operator(cluster: &str, namespace: &str, name: &str, action: OperatorAction) -> Href {
    Href(format!(
        "/packages/{}/operators/{}/{}/{}",
        encode_segment(cluster),
        encode_segment(namespace),
        encode_segment(name),
        action.into_str()
    ))
}

/// Links to the packages page, with a notice about the last action on an operator. `is_done` says
/// whether OpenSaola has responded.
pub fn operators_after(action: OperatorAction, operator: &str, is_done: bool) -> Href {
    let key = if is_done { "done" } else { "waiting" };
    Href(format!(
        "/packages?{}",
        query::encode_pairs(&[
            (key, action.into_str().to_owned()),
            ("operator", operator.to_owned())
        ])
    ))
}

//! URLs for managing the ensembles outside Kubernetes.

use menagerie_view::addresses::AddressForm;

use super::{Href, query};

/// Links to their list. The form that saves one posts here.
pub fn addresses(form: &AddressForm) -> Href {
    Href(format!("/addresses{}", query::suffix(form)))
}

pub fn remove_address() -> Href {
    Href("/addresses/remove".into())
}

/// Returns the target of the form that extends the allowed list. `pending` is the ensemble that the
/// user came to add.
pub fn allow_address(pending: &AddressForm) -> Href {
    Href(format!("/addresses/allow{}", query::suffix(pending)))
}

pub fn disallow_address() -> Href {
    Href("/addresses/disallow".into())
}

//! URLs of tenants and of sharing. Each form posts to its own page.

use menagerie_model::EnsembleName;
use menagerie_view::actions::security::form::SecurityForm;
use menagerie_view::tenants::{NewTenantForm, SharingForm, TenantAction, TenantChangeForm};

use super::{Href, ensemble_path, query};

pub fn new(form: &NewTenantForm) -> Href {
    Href(format!("/create/tenant{}", query::suffix(form)))
}

pub fn settings(tenant: &EnsembleName, form: &TenantChangeForm) -> Href {
    Href(ensemble_path(tenant, "/tenant") + &query::suffix(form))
}

/// Leads to the plan that closes a tenant's open znodes.
pub fn close(tenant: &EnsembleName) -> Href {
    settings(
        tenant,
        &TenantChangeForm { action: Some(TenantAction::Close), ..TenantChangeForm::default() },
    )
}

/// `form` is the input of a rejected save.
pub fn sharing(host: &EnsembleName, form: &SharingForm) -> Href {
    Href(ensemble_path(host, "/sharing") + &query::suffix(form))
}

/// Leads to the plan that keeps the tenants of a shared ensemble apart.
pub fn isolate(host: &EnsembleName) -> Href {
    super::security(
        host,
        &SecurityForm {
            require_sasl: SecurityForm::flag(Some(true)),
            ..SecurityForm::for_review()
        },
    )
}

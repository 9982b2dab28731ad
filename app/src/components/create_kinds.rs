//! The choice between an own ensemble and a tenant, above the forms of both.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::tenants::NewTenantForm;

use crate::{adaptations::erased, i18n::messages};

/// Keeps the `namespace` that the other form was opened with.
pub fn create_kinds(is_tenant: bool, namespace: &str) -> AnyView {
    let text = &messages().tenants;
    let own = routes::create(&Default::default()).to_string();
    let tenant = routes::tenants::new(&NewTenantForm {
        namespace: namespace.to_owned(),
        ..NewTenantForm::default()
    })
    .to_string();
    erased(view! {
        <nav class="tabs" aria-label=messages().shell.create>
            <a href=own aria-current=(!is_tenant).then_some("true")>
                {text.own_ensemble}
            </a>
            <a href=tenant aria-current=is_tenant.then_some("true")>
                {text.new_tenant}
            </a>
        </nav>
    })
}

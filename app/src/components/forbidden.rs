//! A warning about Kubernetes permissions that Menagerie lacks in a cluster, and the data that is
//! missing as a result.

use leptos::prelude::*;
use menagerie_model::Permission;

use crate::{
    i18n::messages,
    ui::{Note, Shape},
};

/// The warning. Renders nothing if no permission is missing.
#[component]
pub fn Forbidden(cluster: String, missing: Vec<Permission>) -> impl IntoView {
    let text = &messages().shell;
    (!missing.is_empty()).then(|| {
        view! {
            <Note
                shape=Shape::Warn
                title=(text.forbidden)(&cluster, &missing)
                detail=(text.forbidden_detail)(&missing)
            />
        }
    })
}

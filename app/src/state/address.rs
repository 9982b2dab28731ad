//! Reactive access to the URL's query and path parameters.

use leptos::prelude::*;
use leptos_router::hooks::{use_location, use_params_map};
use menagerie_model::{EnsembleName, OperationId};
use menagerie_routes as routes;
use menagerie_routes::Returned;
use serde::de::DeserializeOwned;

/// Parses the query string into `T`.
pub fn use_query<T: DeserializeOwned + Default + PartialEq + Send + Sync + 'static>() -> Memo<T> {
    let search = use_location().search;
    Memo::new(move |_| routes::read(&search.get()))
}

/// Returns the error of a rejected form, if the URL has one.
///
/// On the server, it sets the error's HTTP status immediately, because the headers may be sent before the rest of the page renders.
pub fn use_returned() -> Memo<Returned> {
    let returned = use_query::<Returned>();
    #[cfg(feature = "ssr")]
    returned.with_untracked(|returned| {
        if (crate::i18n::words().problem.returned)(returned).is_some() {
            crate::response::say_status(returned.status());
        }
    });
    returned
}

/// Returns the ensemble name in the path.
pub fn use_ensemble_name() -> Memo<EnsembleName> {
    let params = use_params_map();
    Memo::new(move |_| {
        params.with(|p| {
            let part = |key| p.get(key).unwrap_or_default();
            EnsembleName::new(part("cluster"), part("namespace"), part("name"))
        })
    })
}

/// Returns the operation ID in the path.
pub fn use_operation_id() -> Memo<OperationId> {
    let params = use_params_map();
    Memo::new(move |_| OperationId(params.with(|p| p.get("id").unwrap_or_default())))
}

/// Returns the current path without the base path.
pub fn here() -> Memo<String> {
    let path = use_location().pathname;
    Memo::new(move |_| path.with(|path| routes::below_base(path).to_owned()))
}

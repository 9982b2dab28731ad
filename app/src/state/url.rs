//! Reactive access to the URL's query and path parameters.

use leptos::prelude::*;
use leptos_router::hooks::{use_location, use_params_map};
use menagerie_model::{EnsembleName, OperationId};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::original::{Original, OriginalQuery};
use serde::de::DeserializeOwned;

/// Parses the query string into `T`.
pub fn use_query<T: DeserializeOwned + Default + PartialEq + Send + Sync + 'static>() -> Memo<T> {
    let search = use_location().search;
    Memo::new(move |_| routes::parse_query(&search.get()))
}

/// Works like [`use_query`], but ignores the query of the next page, which a page sees while that
/// one loads.
pub fn use_own_query<T: DeserializeOwned + Default + Clone + PartialEq + Send + Sync + 'static>()
-> Memo<T> {
    let location = use_location();
    let page_name = |path: &String| path.rsplit('/').next().map(str::to_owned);
    let own_name = location.pathname.with_untracked(page_name);
    Memo::new(move |previous: Option<&T>| match previous {
        Some(previous) if location.pathname.with(page_name) != own_name => previous.clone(),
        _ => routes::parse_query(&location.search.get()),
    })
}

/// Returns the error of a rejected form, if the URL has one.
///
/// On the server, it sets the error's HTTP status immediately, because the headers may be sent
/// before the rest of the page renders.
pub fn use_form_error() -> Memo<FormError> {
    let form_error = use_query::<FormError>();
    #[cfg(feature = "ssr")]
    form_error.with_untracked(|form_error| {
        if (crate::i18n::messages().problem.form_error)(form_error).is_some() {
            crate::response::set_status(form_error.status());
        }
    });
    form_error
}

/// Returns the values that a form began with, if the URL that fills in the form has them.
pub fn use_original() -> Original {
    use_location()
        .search
        .with_untracked(|search| routes::parse_query::<OriginalQuery>(search))
        .original
}

/// Returns the ensemble name in the path.
pub fn use_ensemble_name() -> Memo<EnsembleName> {
    let params = use_params_map();
    Memo::new(move |_| {
        params.with(|p| {
            let param = |key| p.get(key).unwrap_or_default();
            EnsembleName::new(param("cluster"), param("namespace"), param("name"))
        })
    })
}

/// Returns the operation ID in the path.
pub fn use_operation_id() -> Memo<OperationId> {
    let params = use_params_map();
    Memo::new(move |_| OperationId(params.with(|p| p.get("id").unwrap_or_default())))
}

#[derive(Clone, Copy)]
struct CurrentPath(Memo<String>);

/// Provides the current path, without the base path, to the layout and its pages.
pub fn provide_path() -> Memo<String> {
    let pathname = use_location().pathname;
    let path = Memo::new(move |_| pathname.with(|path| routes::strip_base(path).to_owned()));
    provide_context(CurrentPath(path));
    path
}

pub fn use_path() -> Memo<String> {
    use_context().map_or_else(provide_path, |CurrentPath(path)| path)
}

//! Form handlers for accepted findings, saved fleet views and bookmarks.

use axum::{
    Form,
    extract::Path,
    http::StatusCode,
    response::{IntoResponse, Response},
};
use menagerie_api::caller::{Caller, EnsemblePath};
use menagerie_model::{EnsembleName, access::Scope};
use menagerie_routes as routes;
use menagerie_view::{
    checkbox,
    fleet::{
        FleetQuery,
        findings::{AcceptForm, RejectedAcceptance},
    },
};
use serde::Deserialize;

use crate::http::{
    access::{redirect, redirect_with_reason},
    forms::form_field,
};

type Pairs = Form<Vec<(String, String)>>;

/// Accepts a finding for each selected ensemble.
pub(crate) async fn accept_findings(Caller(services, cx): Caller, Form(pairs): Pairs) -> Response {
    let field = |key| form_field(&pairs, key);
    let form = AcceptForm { kind: field("kind"), reason: field("reason"), days: field("days") };
    let selected = selected_ensembles(&pairs);
    for name in &selected {
        if let Err(error) = services.fleet().accept_finding(&cx, name, &form).await {
            let page = routes::acceptance_form(&RejectedAcceptance::new(&form, &selected));
            return redirect_with_reason(Err(error), &cx, &page, &form.reason);
        }
    }
    redirect(Ok(()), &cx, &routes::problems(""))
}

/// Reopens an accepted finding.
pub(crate) async fn reopen_finding(Caller(services, cx): Caller, Form(pairs): Pairs) -> Response {
    let kind = form_field(&pairs, "kind");
    let reopened = async {
        for name in selected_ensembles(&pairs) {
            services.fleet().reopen_finding(&cx, &name, &kind).await?;
        }
        Ok(())
    };
    redirect(reopened.await, &cx, &routes::problems(""))
}

/// The form that saves a named view.
#[derive(Deserialize)]
pub struct ViewForm {
    #[serde(default)]
    view: String,
    #[serde(default)]
    query: String,
    #[serde(default, with = "checkbox")]
    shared: bool,
}

/// Saves a view of the fleet.
pub(crate) async fn save_view(
    Caller(services, cx): Caller,
    Form(form): Form<ViewForm>,
) -> Response {
    let query: FleetQuery = routes::parse_query(&form.query);
    let saved = services.fleet().save_view(&cx, &form.view, &form.query, form.shared).await;
    let page = if saved.is_ok() { routes::fleet(&query) } else { routes::save_view(&query) };
    redirect(saved, &cx, &page)
}

/// Removes a saved view.
pub(crate) async fn remove_view(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    redirect(
        services.fleet().remove_view(&cx, &id).await,
        &cx,
        &routes::save_view(&FleetQuery::default()),
    )
}

/// Bookmarks the page's znode or removes a bookmark, then redirects back to the page unless that
/// posted in the background.
pub(crate) async fn bookmark_znode(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(pairs): Pairs,
) -> Response {
    let path = form_field(&pairs, "path");
    let removed = form_field(&pairs, "remove");
    let is_set = removed.is_empty();
    let bookmark = if is_set { &path } else { &removed };
    let result = services.znodes().bookmark_znode(&cx, &name, bookmark, is_set).await;
    if result.is_ok() && checkbox::is_checked(&form_field(&pairs, "background")) {
        return StatusCode::NO_CONTENT.into_response();
    }
    redirect(result, &cx, &routes::znode(&name, &path))
}

fn selected_ensembles(pairs: &[(String, String)]) -> Vec<EnsembleName> {
    let scopes =
        pairs.iter().filter(|(name, _)| name == "on").filter_map(|(_, value)| value.parse().ok());
    scopes
        .filter_map(|scope| if let Scope::Ensemble(name) = scope { Some(name) } else { None })
        .collect()
}

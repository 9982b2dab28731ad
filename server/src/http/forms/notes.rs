//! Form handlers for accepted findings, saved fleet views and bookmarks.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::{
    EnsembleName,
    access::Scope,
    fleet::{FleetQuery, findings::AcceptForm},
};
use menagerie_routes as routes;
use menagerie_service::Services;
use serde::Deserialize;

use super::sent;
use crate::http::access::{lead, lead_with};

type Pairs = Form<Vec<(String, String)>>;

/// Accepts a finding for each selected ensemble.
pub(crate) async fn accept_findings(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(pairs): Pairs,
) -> Response {
    let sent = |wanted| sent(&pairs, wanted);
    let form = AcceptForm { kind: sent("kind"), reason: sent("reason"), days: sent("days") };
    let accepted = async {
        for name in chosen(&pairs) {
            services.accept_finding(&cx, &name, &form).await?;
        }
        Ok(())
    };
    lead_with(accepted.await, &cx, &routes::findings(), &form.reason)
}

/// Reopens an accepted finding.
pub(crate) async fn reopen_finding(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(pairs): Pairs,
) -> Response {
    let kind = sent(&pairs, "kind");
    let reopened = async {
        for name in chosen(&pairs) {
            services.reopen_finding(&cx, &name, &kind).await?;
        }
        Ok(())
    };
    lead(reopened.await, &cx, &routes::findings())
}

/// The form that saves a named view.
#[derive(Deserialize)]
pub struct ViewForm {
    #[serde(default)]
    view: String,
    #[serde(default)]
    query: String,
    #[serde(default)]
    shared: String,
}

/// Saves a view of the fleet.
pub(crate) async fn save_view(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(form): Form<ViewForm>,
) -> Response {
    let query: FleetQuery = routes::read(&form.query);
    let saved = services.save_view(&cx, &form.view, &form.query, !form.shared.is_empty()).await;
    let page = if saved.is_ok() { routes::fleet(&query) } else { routes::save_view(&query) };
    lead(saved, &cx, &page)
}

/// Removes a saved view.
pub(crate) async fn remove_view(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(id): Path<String>,
) -> Response {
    lead(services.remove_view(&cx, &id).await, &cx, &routes::save_view(&FleetQuery::default()))
}

/// Bookmarks the page's znode or removes a bookmark, then redirects back to the page.
pub(crate) async fn bookmark_znode(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): Path<EnsembleName>,
    Form(pairs): Pairs,
) -> Response {
    let (here, removed) = (sent(&pairs, "path"), sent(&pairs, "remove"));
    let is_set = removed.is_empty();
    lead(services.bookmark_znode(&cx, &name, if is_set { &here } else { &removed }, is_set).await, &cx, &routes::znode(&name, &here))
}

fn chosen(pairs: &[(String, String)]) -> Vec<EnsembleName> {
    let named = pairs.iter().filter(|(name, _)| name == "on").filter_map(|(_, value)| value.parse().ok());
    named.filter_map(|scope| if let Scope::Ensemble(name) = scope { Some(name) } else { None }).collect()
}

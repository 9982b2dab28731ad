//! Handlers for public status pages and their links.

use axum::{
    Extension,
    extract::{Request, State},
    http::StatusCode,
    response::Response,
};
use menagerie_api::{
    caller::{Caller, EnsemblePath, EnsemblePathWith},
    problem,
};
use menagerie_core::context::RequestContext;
use menagerie_middleware::RequestId;
use menagerie_routes as routes;
use menagerie_view::ensemble::status_link::StatusLinkForm;
use serde::Deserialize;

use super::{
    AppState,
    access::{read_form, redirect, render_with_secret},
    ui,
};

#[derive(Default, Deserialize)]
struct LinkQuery {
    key: String,
}

/// Renders a status page. The link is the only authentication.
pub(crate) async fn page(
    State(state): State<AppState>,
    Extension(RequestId(id)): Extension<RequestId>,
    request: Request,
) -> Response {
    let LinkQuery { key } = routes::parse_query(request.uri().query().unwrap_or_default());
    let page = state
        .services
        .ensembles()
        .get_status_page(&key)
        .await
        .map_err(|error| problem::log(error, &id));
    let status = page.as_ref().err().and_then(|error| StatusCode::from_u16(error.status()).ok());
    let mut response = ui::render_static(request, page).await;
    *response.status_mut() = status.unwrap_or_default();
    response
}

/// Creates a status link and renders the page that shows it.
pub(crate) async fn create_link(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    EnsemblePath(name): EnsemblePath,
    request: Request,
) -> Response {
    let (parts, form) = match read_form::<StatusLinkForm>(request, &cx).await {
        Ok(parsed) => parsed,
        Err(response) => return response,
    };
    match state.services.ensembles().create_status_link(&cx, &name, &form).await {
        Ok((_, secret)) => render_with_secret(state, parts, secret).await,
        Err(error) => redirect(Err(error), &cx, &routes::status_links(&name, &form)),
    }
}

pub(crate) async fn revoke_link(
    Caller(services, cx): Caller,
    EnsemblePathWith(name, id): EnsemblePathWith<String>,
) -> Response {
    redirect(
        services.ensembles().revoke_status_link(&cx, &name, &id).await,
        &cx,
        &routes::status_links(&name, &StatusLinkForm::default()),
    )
}

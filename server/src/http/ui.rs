//! Mounts the Leptos pages. Each request gets a backend bound to its user.

mod backend;
mod executor;

use std::sync::{Arc, OnceLock};

use app::{
    App, OidcName,
    server_fns::BackendHandle,
    shell::{Scripts, shell},
};
use axum::{
    Router,
    body::Body,
    extract::{Request, State},
    http::{Method, StatusCode},
    response::{IntoResponse, Response},
    routing::get,
};
use leptos::prelude::provide_context;
use leptos_axum::{AxumRouteListing, LeptosRoutes, generate_route_list};
use menagerie_api::problem::problem;
use menagerie_core::context::RequestContext;
use menagerie_model::error::AppError;
use menagerie_view::{access::one_time_secret::OneTimeSecret, opensaola::CheckedUpload};

use super::{
    AppState, language,
    self_service::SubmittedPage,
    znodes::{RejectedForm, import::PostedImport},
};
use backend::UserBackend;

/// Builds the routes for the server functions and all pages that require sign-in.
pub fn pages(state: &AppState) -> Router<AppState> {
    let (_, pages) = routes();
    Router::new()
        .route("/ui/{*function}", get(server_function))
        .leptos_routes_with_handler(pages, get(render))
        .with_state(state.clone())
}

/// Builds the route for the sign-in page.
pub fn login(state: &AppState) -> Router<AppState> {
    let (login, _) = routes();
    Router::new().leptos_routes_with_handler(login, get(render)).with_state(state.clone())
}

fn routes() -> (Vec<AxumRouteListing>, Vec<AxumRouteListing>) {
    // The status page has its own handler.
    page_routes()
        .iter()
        .filter(|route| route.path() != "/status")
        .cloned()
        .partition(|route| route.path() == "/login")
}

/// Returns the routes of all pages.
///
/// The list is generated once per process, before any request is served. A page rendered during
/// generation, by any server in the process, would wait forever for its data.
#[expect(clippy::disallowed_methods, reason = "the only permitted call site")]
pub fn page_routes() -> &'static [AxumRouteListing] {
    static ROUTES: OnceLock<Vec<AxumRouteListing>> = OnceLock::new();
    ROUTES.get_or_init(|| {
        executor::install();
        generate_route_list(App)
    })
}

fn backend_for(state: &AppState, request: &Request) -> BackendHandle {
    let cx = request.extensions().get::<RequestContext>().cloned();
    let language = language::from_headers(request.headers());
    let secret = request.extensions().get::<OneTimeSecret>().cloned();
    let policy_page = request.extensions().get::<SubmittedPage>().cloned();
    let review = request.extensions().get::<CheckedUpload>().cloned();
    let import = request.extensions().get::<PostedImport>().cloned();
    let rejected_form = request.extensions().get::<RejectedForm>().cloned();
    BackendHandle(cx.map(|cx| {
        Arc::new(UserBackend {
            services: state.services.clone(),
            cx,
            language,
            policy_page,
            secret,
            review,
            import,
            rejected_form,
        }) as Arc<dyn app::server_fns::Backend>
    }))
}

/// Renders the requested page.
pub(crate) async fn render(State(state): State<AppState>, request: Request) -> Response {
    let backend = backend_for(&state, &request);
    let language = language::from_headers(request.headers());
    let oidc = OidcName(state.services.accounts.oidc().map(|oidc| oidc.config().name.clone()));
    let provide_contexts = move || {
        provide_context(oidc.clone());
        provide_context(backend.clone());
        provide_context(language);
    };
    let render =
        leptos_axum::render_app_to_stream_in_order_with_context(provide_contexts, move || {
            shell(state.scripts, state.reload_port)
        });
    executor::run_page(render(request)).await
}

/// Renders a page without scripts or a user, from data that its handler has loaded.
pub(crate) async fn render_static<T: Clone + Send + Sync + 'static>(
    request: Request,
    data: T,
) -> Response {
    let language = language::from_headers(request.headers());
    let provide_contexts = move || {
        provide_context(data.clone());
        provide_context(language);
    };
    executor::run_page(leptos_axum::render_app_to_stream_in_order_with_context(
        provide_contexts,
        || shell(Scripts::None, None),
    )(request))
    .await
}

async fn server_function(State(state): State<AppState>, request: Request<Body>) -> Response {
    let backend = backend_for(&state, &request);
    leptos_axum::handle_server_fns_with_context(move || provide_context(backend.clone()), request)
        .await
        .into_response()
}

/// Responds with 404: a page for browsers, and a problem document for API clients.
pub(crate) async fn not_found(State(state): State<AppState>, request: Request) -> Response {
    if request.method() != Method::GET
        || ["/ui", "/events", "/pkg", "/api"].iter().any(|p| request.uri().path().starts_with(p))
    {
        return problem(&AppError::NoPage);
    }
    let mut response = render(State(state), request).await;
    *response.status_mut() = StatusCode::NOT_FOUND;
    response
}

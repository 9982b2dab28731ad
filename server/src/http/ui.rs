//! Mounts the Leptos pages. Each request gets a backend bound to its user.

mod drawing;
mod signed;

use std::sync::{Arc, OnceLock};

use app::{
    App, Company,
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
use menagerie_core::context::OpContext;
use menagerie_model::{access::Fresh, error::AppError, package::Reviewed, znode::import::ImportFound};
use signed::Signed;

use super::{AppState, forms::Attempt, language};

/// Builds the routes for the server functions and all pages that require sign-in.
pub fn pages(state: &AppState) -> Router<AppState> {
    let (_, pages) = routes();
    Router::new().route("/ui/{*function}", get(server_function)).leptos_routes_with_handler(pages, get(render)).with_state(state.clone())
}

/// Builds the route for the sign-in page.
pub fn login(state: &AppState) -> Router<AppState> {
    let (login, _) = routes();
    Router::new().leptos_routes_with_handler(login, get(render)).with_state(state.clone())
}

fn routes() -> (Vec<AxumRouteListing>, Vec<AxumRouteListing>) {
    // The status page has its own handler.
    addresses().iter().filter(|route| route.path() != "/status").cloned().partition(|route| route.path() == "/login")
}

/// Returns the routes of all pages.
///
/// The list is generated once per process, before any request is served. A page rendered during generation, by any server in the process,
/// would wait forever for its data.
#[expect(clippy::disallowed_methods, reason = "the only permitted call site")]
pub fn addresses() -> &'static [AxumRouteListing] {
    static ADDRESSES: OnceLock<Vec<AxumRouteListing>> = OnceLock::new();
    ADDRESSES.get_or_init(|| {
        drawing::by_one_task();
        generate_route_list(App)
    })
}

fn handle(state: &AppState, request: &Request) -> BackendHandle {
    let cx = request.extensions().get::<OpContext>().cloned();
    let fresh = request.extensions().get::<Fresh>().cloned();
    let reviewed = request.extensions().get::<Reviewed>().cloned();
    let import = request.extensions().get::<ImportFound>().cloned();
    let attempt = request.extensions().get::<Attempt>().cloned();
    BackendHandle(cx.map(|cx| {
        Arc::new(Signed { services: state.services.clone(), cx, fresh, reviewed, import, attempt }) as Arc<dyn app::server_fns::Backend>
    }))
}

/// Renders the requested page.
pub(crate) async fn render(State(state): State<AppState>, request: Request) -> Response {
    let backend = handle(&state, &request);
    let language = language::of(request.headers());
    let company = Company(state.services.accounts.company().map(|company| company.config().name.clone()));
    let surroundings = move || {
        provide_context(company.clone());
        provide_context(backend.clone());
        provide_context(language);
    };
    let render = leptos_axum::render_app_to_stream_in_order_with_context(surroundings, move || shell(state.scripts, state.reload_port));
    drawing::drawn(render(request)).await
}

/// Renders a page without scripts or a user, from data that its handler has loaded.
pub(crate) async fn plain<T: Clone + Send + Sync + 'static>(request: Request, read: T) -> Response {
    let language = language::of(request.headers());
    let surroundings = move || {
        provide_context(read.clone());
        provide_context(language);
    };
    drawing::drawn(leptos_axum::render_app_to_stream_in_order_with_context(surroundings, || shell(Scripts::None, None))(request)).await
}

async fn server_function(State(state): State<AppState>, request: Request<Body>) -> Response {
    let backend = handle(&state, &request);
    leptos_axum::handle_server_fns_with_context(move || provide_context(backend.clone()), request).await.into_response()
}

/// Responds with 404: a page for browsers, and a problem document for API clients.
pub(crate) async fn not_found(State(state): State<AppState>, request: Request) -> Response {
    if request.method() != Method::GET || ["/ui", "/events", "/pkg", "/api"].iter().any(|p| request.uri().path().starts_with(p)) {
        return problem(&AppError::NoPage);
    }
    let mut response = render(State(state), request).await;
    *response.status_mut() = StatusCode::NOT_FOUND;
    response
}

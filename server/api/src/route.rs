//! Routes a handler by the method and path of its `#[utoipa::path]`, so that router and document
//! can't differ.
//!
//! `utoipa-axum` does the same, but builds the whole document at startup, and strips the prefix
//! from each request.

use axum::{
    Router,
    routing::{MethodFilter, on},
};
use menagerie_service::Services;
use utoipa::openapi::{HttpMethod, OpenApi};

use crate::{ROOT, handler::BoxedHandler};

/// A handler with its route and its part of the OpenAPI document.
pub(super) struct Endpoint {
    pub methods: Vec<HttpMethod>,
    /// The path below [`ROOT`].
    pub path: String,
    pub handler: BoxedHandler<Services>,
    pub document: fn() -> OpenApi,
}

impl Endpoint {
    pub(super) fn is_read(&self) -> bool {
        self.methods == [HttpMethod::Get]
    }
}

/// Builds the [`Endpoint`] of a handler.
macro_rules! route {
    ($subject:ident::$module:ident::$handler:ident) => {{
        use $subject::$module;
        route!($module::$handler)
    }};
    ($module:ident::$handler:ident) => {{
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($module::$handler))]
        struct Document;
        // `#[utoipa::path]` generates this type next to the handler.
    type Route = pastey::paste!($module::[<__path_ $handler>]);
        $crate::route::Endpoint {
            methods: <Route as utoipa::Path>::methods(),
            path: <Route as utoipa::Path>::path(),
            handler: $crate::handler::BoxedHandler::new($module::$handler),
            document: <Document as utoipa::OpenApi>::openapi,
        }
    }};
}
pub(super) use route;

/// Routes the endpoints under [`ROOT`].
pub(super) fn router(endpoints: Vec<Endpoint>) -> Router<Services> {
    let mut router = Router::new();
    for Endpoint { methods, path, handler, .. } in endpoints {
        for method in methods {
            router =
                router.route(&format!("{ROOT}{path}"), on(method_filter(&method), handler.clone()));
        }
    }
    router
}

const fn method_filter(method: &HttpMethod) -> MethodFilter {
    match method {
        HttpMethod::Get => MethodFilter::GET,
        HttpMethod::Post => MethodFilter::POST,
        HttpMethod::Put => MethodFilter::PUT,
        HttpMethod::Patch => MethodFilter::PATCH,
        HttpMethod::Delete => MethodFilter::DELETE,
        HttpMethod::Head => MethodFilter::HEAD,
        HttpMethod::Options => MethodFilter::OPTIONS,
        HttpMethod::Trace => MethodFilter::TRACE,
    }
}

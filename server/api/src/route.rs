//! Routes a handler by the method and path of its `#[utoipa::path]`, so that router and document can't differ.

use std::sync::Arc;

use axum::routing::{MethodFilter, MethodRouter};
use menagerie_service::Services;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::UtoipaMethodRouter;

use crate::handler::BoxedHandler;

/// Does what `utoipa_axum::routes!` does for one handler, but with a [`BoxedHandler`].
macro_rules! route {
    ($module:ident::$handler:ident) => {{
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($module::$handler))]
        struct Document;
        $crate::route::documented(<Document as utoipa::OpenApi>::openapi(), $crate::handler::BoxedHandler::new($module::$handler))
    }};
}
pub(super) use route;

/// Routes every method of the document's operations to the handler.
pub(super) fn documented(document: OpenApi, handler: BoxedHandler<Arc<Services>>) -> UtoipaMethodRouter<Arc<Services>> {
    let mut router = MethodRouter::new();
    for item in document.paths.paths.values() {
        let operations = [
            (MethodFilter::GET, &item.get),
            (MethodFilter::POST, &item.post),
            (MethodFilter::PUT, &item.put),
            (MethodFilter::PATCH, &item.patch),
            (MethodFilter::DELETE, &item.delete),
            (MethodFilter::HEAD, &item.head),
            (MethodFilter::OPTIONS, &item.options),
            (MethodFilter::TRACE, &item.trace),
        ];
        for (method, _) in operations.into_iter().filter(|(_, operation)| operation.is_some()) {
            router = router.on(method, handler.clone());
        }
    }
    let schemas = document.components.into_iter().flat_map(|components| components.schemas).collect();
    (schemas, document.paths, router)
}

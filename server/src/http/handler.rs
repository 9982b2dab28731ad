//! Handlers with their types erased, to shorten the build.
//!
//! axum wraps a handler in several generic services, and for each of them rustc proves again that the handler's future is `Send`. With
//! [`BoxedHandler`] those services are compiled once for all routes. It costs one more allocation per request.

use std::sync::Arc;

use axum::{
    extract::Request,
    handler::Handler,
    response::Response,
    routing::{self, MethodRouter},
};
use futures::future::BoxFuture;

use super::AppState;

type ResponseFuture = BoxFuture<'static, Response>;

#[derive(Clone)]
pub(super) struct BoxedHandler(Arc<dyn Fn(Request, AppState) -> ResponseFuture + Send + Sync>);

impl BoxedHandler {
    pub(super) fn new<T>(handler: impl Handler<T, AppState>) -> Self {
        Self(Arc::new(move |request, state| Box::pin(handler.clone().call(request, state))))
    }
}

impl Handler<(), AppState> for BoxedHandler {
    type Future = ResponseFuture;

    fn call(self, request: Request, state: AppState) -> ResponseFuture {
        (self.0)(request, state)
    }
}

/// Routes `GET` and `HEAD` requests, like [`routing::get`].
pub(super) fn get<T>(handler: impl Handler<T, AppState>) -> MethodRouter<AppState> {
    routing::get(BoxedHandler::new(handler))
}

/// Routes `POST` requests, like [`routing::post`].
pub(super) fn post<T>(handler: impl Handler<T, AppState>) -> MethodRouter<AppState> {
    routing::post(BoxedHandler::new(handler))
}

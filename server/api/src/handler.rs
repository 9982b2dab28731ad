//! Handlers with their types erased, to shorten the build.
//!
//! axum wraps a handler in several generic services, and for each of them rustc proves again that
//! the handler's future is `Send`. With [`BoxedHandler`] those services are compiled once for all
//! routes. It costs one more allocation per request.

use std::sync::Arc;

use axum::{
    extract::Request,
    handler::Handler,
    response::Response,
    routing::{self, MethodRouter},
};
use futures::future::BoxFuture;

use crate::problem;

type ResponseFuture = BoxFuture<'static, Response>;

#[derive(Clone)]
pub(super) struct BoxedHandler<S>(Arc<dyn Fn(Request, S) -> ResponseFuture + Send + Sync>);

impl<S> BoxedHandler<S> {
    pub(super) fn new<T>(handler: impl Handler<T, S>) -> Self {
        Self(Arc::new(move |request, state| Box::pin(handler.clone().call(request, state))))
    }
}

impl<S: 'static> BoxedHandler<S> {
    /// Runs the handler in the language that the request selects, and converts its errors.
    pub(super) fn localized(self) -> Self {
        Self(Arc::new(move |request, state| {
            let scope = problem::HandlerScope::of(&request);
            Box::pin(scope.apply((self.0)(request, state)))
        }))
    }
}

impl<S: Clone + 'static> Handler<(), S> for BoxedHandler<S> {
    type Future = ResponseFuture;

    fn call(self, request: Request, state: S) -> ResponseFuture {
        (self.0)(request, state)
    }
}

/// Routes `GET` and `HEAD` requests, like [`routing::get`].
pub fn get<T, S: Clone + Send + Sync + 'static>(handler: impl Handler<T, S>) -> MethodRouter<S> {
    routing::get(BoxedHandler::new(handler))
}

/// Routes `POST` requests, like [`routing::post`].
pub fn post<T, S: Clone + Send + Sync + 'static>(handler: impl Handler<T, S>) -> MethodRouter<S> {
    routing::post(BoxedHandler::new(handler))
}

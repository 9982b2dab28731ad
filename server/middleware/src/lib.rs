//! What every HTTP request passes through before its handler: the listener, the request log, authentication and limits.
//!
//! [`Middleware`] wraps routes, and [`serve`] serves them. This crate must not depend on the pages or on an adapter.
//!
//! Each tower layer clones and boxes all the layers inside it for every request, which costs more than any of these checks. So they are
//! plain functions, called from two layers. No public function is generic, because only this crate is optimized for speed.

mod guard;
mod limits;
mod listener;
mod session;
mod trace;

use std::sync::Arc;

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    middleware::{Next, from_fn_with_state},
    response::Response,
};
use menagerie_api::{body_limit::BODY_LIMIT, problem::problem};
use menagerie_core::context::RequestContext;
use menagerie_model::error::AppError;
use menagerie_service::Services;
use tower_http::compression::CompressionLayer;

use self::{
    limits::RateLimits,
    trace::{Actor, trace_request},
};
pub use self::{
    listener::serve,
    session::{authenticate, cookie, session_layer},
    trace::RequestId,
};

/// Adds the middleware to routes. All routes that it wraps share one rate limit.
pub struct Middleware {
    services: Arc<Services>,
    limits: Arc<RateLimits>,
}

/// What [`admit`] checks a request against.
struct Admission {
    services: Arc<Services>,
    limits: Arc<RateLimits>,
    public_origin: String,
    requires_auth: bool,
}

impl Middleware {
    pub fn new(services: Arc<Services>) -> Self {
        Self { limits: Arc::new(RateLimits::new(&services.config.limits)), services }
    }

    /// Wraps routes that need a session or an API token.
    pub fn authenticated(&self, routes: Router) -> Router {
        self.with_session(routes, true)
    }

    /// Wraps routes that anyone may call, and that may read or start a session.
    pub fn public(&self, routes: Router) -> Router {
        self.with_session(routes, false)
    }

    /// Wraps routes that are the same for everyone, and have no rate limit.
    pub fn sessionless(&self, routes: Router) -> Router {
        routes.layer((DefaultBodyLimit::max(BODY_LIMIT), from_fn_with_state(self.services.clone(), trace_request)))
    }

    fn with_session(&self, routes: Router, requires_auth: bool) -> Router {
        let public_origin = self.services.config.origin();
        let admission = Admission { services: self.services.clone(), limits: self.limits.clone(), public_origin, requires_auth };
        // The first is outermost.
        routes.layer((
            DefaultBodyLimit::max(BODY_LIMIT),
            from_fn_with_state(self.services.clone(), trace_request),
            CompressionLayer::new(),
            session_layer(&self.services.accounts),
            from_fn_with_state(Arc::new(admission), admit),
        ))
    }
}

/// Authenticates a request, and passes it on unless it exceeds the rate limit, is forged, or lacks a required sign-in.
async fn admit(State(admission): State<Arc<Admission>>, mut request: Request, next: Next) -> Response {
    let accounts = &admission.services.accounts;
    authenticate(accounts, &mut request).await;
    let actor = request.extensions().get::<RequestContext>().map(|cx| Actor(cx.actor.clone()));
    let remaining = admission.limits.check(&request);
    let mut response = match &remaining {
        Err(error) => problem(error),
        Ok(_) if guard::is_forged(&admission.public_origin, &request) => problem(&AppError::BadRequest),
        Ok(_) if admission.requires_auth && actor.is_none() => guard::reject_unauthenticated(accounts, &request),
        Ok(_) => next.run(request).await,
    };
    admission.limits.add_headers(response.headers_mut(), remaining.unwrap_or(0));
    if let Some(actor) = actor {
        response.extensions_mut().insert(actor);
    }
    response
}

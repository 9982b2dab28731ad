//! The layers that every HTTP request passes before its handler: the listener, the request log,
//! authentication and limits.
//!
//! [`Middleware`] wraps routes, and [`serve`] serves them. This crate must not depend on the pages
//! or on an adapter.
//!
//! Each tower layer clones and boxes all the layers inside it for every request, which costs more
//! than any of these checks. So they are plain functions, called from one layer. No public function
//! is generic, because only this crate is optimized for speed.

mod guard;
mod limits;
mod listener;
mod session;
mod trace;

use std::{convert::Infallible, sync::Arc};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request},
    response::Response,
    routing::Route,
};
use futures::{FutureExt, future::BoxFuture};
use menagerie_api::{body_limit::BODY_LIMIT, problem::problem};
use menagerie_core::context::RequestContext;
use menagerie_model::error::AppError;
use menagerie_service::{Services, access::account::WebSessions};
use tower::{Layer, ServiceExt, layer::layer_fn, service_fn};
use tower_http::compression::Compression;
use tower_sessions::SessionManagerLayer;

use self::{
    limits::RateLimits,
    trace::{Actor, trace_request},
};

pub use self::{
    listener::serve,
    session::{authenticate, cookie, session_layer},
    trace::RequestId,
};

/// Room for the headers that a response gets after its handler, so that their map grows at most
/// once.
const SPARE_HEADERS: usize = 10;

/// Adds the middleware to routes. All routes that it wraps share one rate limit.
pub struct Middleware {
    services: Services,
    limits: Arc<RateLimits>,
}

/// The services and settings that decide whether a request is admitted.
struct Admission {
    services: Services,
    limits: Arc<RateLimits>,
    sessions: SessionManagerLayer<WebSessions>,
    public_origin: String,
    requires_auth: bool,
}

/// A route that only admitted requests reach.
struct GuardedRoute {
    admission: Arc<Admission>,
    route: Route,
}

impl Middleware {
    pub fn new(services: Services) -> Self {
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
        let services = self.services.clone();
        let trace = layer_fn(move |route: Route| {
            let services = services.clone();
            service_fn(move |request| {
                trace_request(services.clone(), request, route.clone()).boxed()
            })
        });
        routes.layer((DefaultBodyLimit::max(BODY_LIMIT), trace))
    }

    fn with_session(&self, routes: Router, requires_auth: bool) -> Router {
        let admission = Arc::new(Admission {
            services: self.services.clone(),
            limits: self.limits.clone(),
            sessions: session_layer(&self.services.accounts),
            public_origin: self.services.config.origin(),
            requires_auth,
        });
        let guard = layer_fn(move |route| {
            let guarded = Arc::new(GuardedRoute { admission: admission.clone(), route });
            service_fn(move |request| {
                let services = guarded.admission.services.clone();
                let guarded = guarded.clone();
                trace_request(
                    services,
                    request,
                    Compression::new(service_fn(move |request| guarded.clone().run(request))),
                )
                .boxed()
            })
        });
        routes.layer((DefaultBodyLimit::max(BODY_LIMIT), guard))
    }
}

impl GuardedRoute {
    /// Runs a request with its cookie's session, unless it has an API token.
    fn run(self: Arc<Self>, request: Request) -> BoxFuture<'static, Result<Response, Infallible>> {
        if session::has_bearer_token(&request) {
            return self.admit(request).boxed();
        }
        let admission = self.admission.clone();
        admission
            .sessions
            .layer(service_fn(move |request| self.clone().admit(request).boxed()))
            .oneshot(request)
            .boxed()
    }

    /// Authenticates a request, and passes it on unless it exceeds the rate limit, is forged, or
    /// lacks a required sign-in.
    async fn admit(self: Arc<Self>, mut request: Request) -> Result<Response, Infallible> {
        let admission = &self.admission;
        let accounts = &admission.services.accounts;
        authenticate(accounts, &mut request).await;
        let actor = request.extensions().get::<RequestContext>().map(|cx| Actor(cx.actor.clone()));
        let remaining = admission.limits.check(&request);
        let mut response = match &remaining {
            Err(error) => problem(error),
            Ok(_) if guard::is_forged(&admission.public_origin, &request) => {
                problem(&AppError::BadRequest)
            }
            Ok(_) if admission.requires_auth && actor.is_none() => {
                guard::reject_unauthenticated(accounts, &request)
            }
            Ok(_) if admission.requires_auth && guard::awaits_new_password(&request) => {
                guard::ask_for_new_password(&request)
            }
            Ok(_) => self.route.clone().oneshot(request).await?,
        };
        response.headers_mut().reserve(SPARE_HEADERS);
        admission.limits.add_headers(response.headers_mut(), remaining.unwrap_or(0));
        if let Some(actor) = actor {
            response.extensions_mut().insert(actor);
        }
        Ok(response)
    }
}

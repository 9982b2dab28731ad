//! Rate limiting per account, or per IP address for unauthenticated requests.
//!
//! It runs right after authentication, so any rejected request costs only a map lookup and a short response.
//!
//! # Invariants
//!
//! - A client that floods the server gets a clear response, and leaves no memory allocated.

use std::{
    num::NonZeroU32,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::Instant,
};

use axum::{
    extract::{Request, State},
    http::{HeaderName, HeaderValue},
    middleware::Next,
    response::Response,
};
use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter, clock::Clock, middleware::StateInformationMiddleware};
use menagerie_api::problem::problem;
use menagerie_core::{config::LimitsConfig, context::RequestContext};
use menagerie_model::error::AppError;
use menagerie_service::account::{Visitor, rate_limit_key};

const LIMIT: HeaderName = HeaderName::from_static("ratelimit-limit");
const REMAINING: HeaderName = HeaderName::from_static("ratelimit-remaining");
/// The number of keys above which idle ones are evicted. Eviction scans all keys, so it runs at most once a second.
const EVICTION_THRESHOLD: usize = 10_000;

type Limiter = DefaultKeyedRateLimiter<String, StateInformationMiddleware>;

/// The shared rate limiter. It is cheap to clone, which every request does.
#[derive(Clone)]
pub struct RateLimits(Arc<Inner>);

struct Inner {
    limiter: Limiter,
    burst: u32,
    started: Instant,
    evicted_at_s: AtomicU64,
}

impl RateLimits {
    /// Creates a limiter with the configured rate and burst.
    pub fn new(config: &LimitsConfig) -> Self {
        let per_second = NonZeroU32::new(config.per_second).unwrap_or(NonZeroU32::MIN);
        let burst = NonZeroU32::new(config.burst).unwrap_or(NonZeroU32::MIN);
        let limiter = RateLimiter::keyed(Quota::per_second(per_second).allow_burst(burst)).with_middleware::<StateInformationMiddleware>();
        Self(Arc::new(Inner { limiter, burst: burst.get(), started: Instant::now(), evicted_at_s: AtomicU64::new(0) }))
    }
}

impl Inner {
    fn evict_idle(&self) {
        let now_s = self.started.elapsed().as_secs();
        if self.limiter.len() > EVICTION_THRESHOLD && self.evicted_at_s.swap(now_s, Ordering::Relaxed) != now_s {
            self.limiter.retain_recent();
        }
    }
}

/// Responds with 429 to callers over the limit, and adds the `RateLimit-*` headers to every response.
pub async fn rate_limit(State(RateLimits(limits)): State<RateLimits>, request: Request, next: Next) -> Response {
    limits.evict_idle();
    let (mut response, remaining) = match limits.limiter.check_key(&key(&request)) {
        Ok(snapshot) => (next.run(request).await, snapshot.remaining_burst_capacity()),
        Err(until) => {
            let wait_s = until.wait_time_from(limits.limiter.clock().now()).as_secs_f64().ceil().max(1.0) as u32;
            (problem(&AppError::RateLimited { wait_s }), 0)
        }
    };
    response.headers_mut().insert(LIMIT, HeaderValue::from(limits.burst));
    response.headers_mut().insert(REMAINING, HeaderValue::from(remaining));
    response
}

fn key(request: &Request) -> String {
    match request.extensions().get::<RequestContext>() {
        Some(cx) => cx.account().to_string(),
        None => request.extensions().get::<Visitor>().map(|visitor| rate_limit_key(&visitor.origin)).unwrap_or_default(),
    }
}

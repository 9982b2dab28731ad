//! Rate limiting per account, or per IP address for unauthenticated requests.
//!
//! It runs right after authentication, so any rejected request costs only a map lookup and a short
//! response.
//!
//! # Invariants
//!
//! - A client that floods the server gets a clear response, and leaves no memory allocated.

use std::{
    num::NonZeroU32,
    sync::atomic::{AtomicU64, Ordering},
    time::Instant,
};

use axum::{
    extract::Request,
    http::{HeaderMap, HeaderName, HeaderValue},
};
use governor::{
    DefaultKeyedRateLimiter, Quota, RateLimiter, clock::Clock,
    middleware::StateInformationMiddleware,
};
use menagerie_core::{config::LimitsConfig, context::RequestContext};
use menagerie_model::error::AppError;
use menagerie_service::access::account::{Visitor, rate_limit_key};
use uuid::Uuid;

const LIMIT: HeaderName = HeaderName::from_static("ratelimit-limit");
const REMAINING: HeaderName = HeaderName::from_static("ratelimit-remaining");
/// The number of keys above which idle ones are evicted. Counting locks every shard, so they are
/// counted at most once a second.
const EVICTION_THRESHOLD: usize = 10_000;

type Limiter = DefaultKeyedRateLimiter<Caller, StateInformationMiddleware>;

#[derive(Clone, PartialEq, Eq, Hash)]
enum Caller {
    Account(Uuid),
    Address(String),
}

/// The shared rate limiter.
pub struct RateLimits {
    limiter: Limiter,
    burst: u32,
    started: Instant,
    checked_at_s: AtomicU64,
}

impl RateLimits {
    /// Creates a limiter with the configured rate and burst.
    pub fn new(config: &LimitsConfig) -> Self {
        let per_second = NonZeroU32::new(config.per_second).unwrap_or(NonZeroU32::MIN);
        let burst = NonZeroU32::new(config.burst).unwrap_or(NonZeroU32::MIN);
        let limiter = RateLimiter::keyed(Quota::per_second(per_second).allow_burst(burst))
            .with_middleware::<StateInformationMiddleware>();
        Self {
            limiter,
            burst: burst.get(),
            started: Instant::now(),
            checked_at_s: AtomicU64::new(0),
        }
    }

    /// Counts a request, and returns how many more its caller may send at once.
    pub fn check(&self, request: &Request) -> Result<u32, AppError> {
        self.evict_idle();
        let snapshot = self.limiter.check_key(&key(request)).map_err(|until| {
            let wait_s =
                until.wait_time_from(self.limiter.clock().now()).as_secs_f64().ceil().max(1.0)
                    as u32;
            AppError::RateLimited { wait_s }
        })?;
        Ok(snapshot.remaining_burst_capacity())
    }

    /// Adds the `RateLimit-*` headers.
    pub fn add_headers(&self, headers: &mut HeaderMap, remaining: u32) {
        headers.insert(LIMIT, HeaderValue::from(self.burst));
        headers.insert(REMAINING, HeaderValue::from(remaining));
    }

    fn evict_idle(&self) {
        let now_s = self.started.elapsed().as_secs();
        if self.checked_at_s.swap(now_s, Ordering::Relaxed) != now_s
            && self.limiter.len() > EVICTION_THRESHOLD
        {
            self.limiter.retain_recent();
        }
    }
}

fn key(request: &Request) -> Caller {
    match request.extensions().get::<RequestContext>() {
        Some(cx) => Caller::Account(cx.account()),
        None => Caller::Address(
            request
                .extensions()
                .get::<Visitor>()
                .map(|visitor| rate_limit_key(&visitor.origin))
                .unwrap_or_default(),
        ),
    }
}

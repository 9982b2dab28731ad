//! REST, version 1: the same services as the pages, for programs. One family of addresses a file; the document is made from the handlers.

#![expect(unused_qualifications, reason = "the macro that makes the document writes them")]

mod access;
mod actions;
mod alerts;
mod audit;
mod audit_export;
mod backups;
pub mod body_limit;
mod clients;
mod clusters;
mod credentials;
mod cursor;
mod document;
pub mod download;
mod ensembles;
mod events;
mod extract;
mod findings;
mod group_rules;
pub mod handler;
mod idempotency;
mod large_body;
mod logs;
mod manifest;
mod mode;
mod objects;
mod operations;
mod operators;
mod package_update;
mod packages;
mod people;
mod pod_template;
pub mod problem;
mod receivers;
mod route;
mod sessions;
mod settings;
mod status_links;
mod timeline;
mod what_if;
mod wire;
mod znode_changes;
mod znode_records;
mod znode_usage;
mod znodes;

use std::sync::{Arc, OnceLock};

use axum::{
    Extension, Router,
    extract::DefaultBodyLimit,
    http::header,
    middleware::{from_fn, from_fn_with_state},
    routing::get,
};
use menagerie_service::Services;
use utoipa::openapi::OpenApi;
use utoipa_axum::router::OpenApiRouter;
pub use wire::Problem;
pub use znode_records::record;

use self::route::route;
use crate::body_limit::ZNODE_LIMIT;

/// Told to a proxy: nginx would keep events back until it has a buffer full.
pub const AT_ONCE: [(header::HeaderName, &str); 1] = [(header::HeaderName::from_static("x-accel-buffering"), "no")];

/// Below this stands all of it.
const ROOT: &str = "/api/v1";

/// The addresses with their document.
fn addresses() -> OpenApiRouter<Arc<Services>> {
    let reads = OpenApiRouter::new()
        .routes(route!(access::me))
        .routes(route!(clusters::list))
        .routes(route!(clusters::offer))
        .routes(route!(objects::list))
        .routes(route!(findings::list))
        .routes(route!(clusters::packages))
        .routes(route!(clusters::operators))
        .routes(route!(clusters::actions))
        .routes(route!(ensembles::list))
        .routes(route!(ensembles::get))
        .routes(route!(ensembles::members))
        .routes(route!(ensembles::kube_events))
        .routes(route!(clients::list))
        .routes(route!(timeline::entries))
        .routes(route!(timeline::series))
        .routes(route!(logs::get))
        .routes(route!(logs::export))
        .routes(route!(manifest::get))
        .routes(route!(settings::get))
        .routes(route!(events::fleet))
        .routes(route!(znodes::get))
        .routes(route!(znodes::children))
        .routes(route!(znodes::find))
        .routes(route!(znodes::compare))
        .routes(route!(znode_usage::get))
        .routes(route!(znode_changes::data))
        .routes(route!(znode_records::export))
        .routes(route!(backups::list))
        .routes(route!(backups::create))
        .routes(route!(backups::restores))
        .routes(route!(backups::restore))
        .routes(route!(backups::snapshot))
        .routes(route!(backups::get))
        .routes(route!(znode_changes::list))
        .routes(route!(operations::list))
        .routes(route!(operations::get))
        .routes(route!(events::operation))
        .routes(route!(audit::list))
        .routes(route!(audit::chain))
        .routes(route!(audit_export::csv))
        .routes(route!(audit_export::lines));
    let writes = OpenApiRouter::new()
        .routes(route!(actions::create))
        .routes(route!(actions::scale))
        .routes(route!(actions::restart))
        .routes(route!(actions::delete))
        .routes(route!(actions::upgrade))
        .routes(route!(actions::repair))
        .routes(route!(actions::replace))
        .routes(route!(actions::stop))
        .routes(route!(actions::start))
        .routes(route!(settings::configure))
        .routes(route!(pod_template::get))
        .routes(route!(pod_template::change))
        .routes(route!(objects::change))
        .routes(route!(findings::accept))
        .routes(route!(findings::reopen))
        .routes(route!(packages::publish))
        .routes(route!(packages::change))
        .routes(route!(package_update::update))
        .routes(route!(operators::create))
        .routes(route!(operators::change))
        .routes(route!(operations::pause))
        .routes(route!(operations::go_on))
        .routes(route!(operations::abort))
        .routes(route!(access::change_password))
        .routes(route!(access::tokens))
        .routes(route!(access::create_token))
        .routes(route!(access::revoke_token))
        .routes(route!(people::list))
        .routes(route!(people::add))
        .routes(route!(people::get))
        .routes(route!(people::disable))
        .routes(route!(people::enable))
        .routes(route!(people::reset_password))
        .routes(route!(people::bind))
        .routes(route!(people::unbind))
        .routes(route!(group_rules::list))
        .routes(route!(group_rules::add))
        .routes(route!(group_rules::enforce))
        .routes(route!(group_rules::suspend))
        .routes(route!(group_rules::remove))
        .routes(route!(credentials::list))
        .routes(route!(credentials::add))
        .routes(route!(credentials::remove))
        .routes(route!(credentials::confirm))
        .routes(route!(sessions::list))
        .routes(route!(sessions::end));
    let alerts = OpenApiRouter::new()
        .routes(route!(alerts::list))
        .routes(route!(alerts::resolved))
        .routes(route!(alerts::acknowledge))
        .routes(route!(alerts::mutes))
        .routes(route!(alerts::mute))
        .routes(route!(alerts::unmute))
        .routes(route!(alerts::rules))
        .routes(route!(alerts::thresholds))
        .routes(route!(alerts::set_threshold))
        .routes(route!(alerts::remove_threshold))
        .routes(route!(receivers::list))
        .routes(route!(receivers::test))
        .routes(route!(receivers::deliveries))
        .routes(route!(status_links::list))
        .routes(route!(status_links::create))
        .routes(route!(status_links::revoke))
        .routes(route!(what_if::get));
    let znodes = OpenApiRouter::new()
        .routes(route!(znode_changes::create))
        .routes(route!(znode_changes::write))
        .routes(route!(znode_changes::acl))
        .routes(route!(znode_changes::quota))
        .routes(route!(znode_changes::copy))
        .routes(route!(znode_changes::move_subtree))
        .routes(route!(znode_changes::delete))
        .routes(route!(znode_changes::clear))
        .routes(route!(znode_changes::undo))
        .routes(route!(znode_records::import))
        .layer(from_fn(large_body::check))
        .layer(DefaultBodyLimit::max(ZNODE_LIMIT));
    OpenApiRouter::with_openapi(document::head()).nest(ROOT, reads.merge(writes).merge(alerts).merge(znodes))
}

/// The document.
pub fn document() -> OpenApi {
    document::finished(addresses().into_openapi())
}

/// Everything below `/api/v1` for those who are known.
pub fn router(state: &Arc<Services>) -> Router<Arc<Services>> {
    let (router, _) = addresses().split_for_parts();
    router.method_not_allowed_fallback(async || problem::problem(&menagerie_model::error::AppError::NoMethod)).layer((
        from_fn_with_state(state.clone(), idempotency::once),
        from_fn(problem::told),
        Extension(ensembles::RecentPieces::default()),
    ))
}

/// The document and the page to read it, for everybody: it says nothing of any ensemble.
pub fn reader() -> Router {
    // Built once, at the first request: anyone may fetch it without a limit.
    // Not a `LazyLock`: rustc compiles whatever a static refers to, so the unit tests would compile every handler.
    static JSON: OnceLock<Vec<u8>> = OnceLock::new();
    let json = || JSON.get_or_init(|| serde_json::to_vec(&document()).unwrap_or_default()).as_slice();
    let read = async move || ([(header::CONTENT_TYPE, "application/json")], json());
    Router::new().route("/api/v1/openapi.json", get(read)).merge(document::viewer())
}

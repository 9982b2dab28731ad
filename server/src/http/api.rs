//! REST, version 1: the same services as the pages, for programs. One family of addresses a file; the document is made from the handlers.

#![expect(unused_qualifications, reason = "the macro that makes the document writes them")]

mod access;
mod actions;
mod alerts;
mod audit;
mod audit_export;
mod backups;
mod clients;
mod clusters;
mod credentials;
mod cursor;
mod document;
mod ensembles;
mod events;
mod extract;
mod findings;
mod group_rules;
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
mod receivers;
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

use std::sync::LazyLock;

use axum::{
    Extension, Router,
    extract::DefaultBodyLimit,
    http::header,
    middleware::{from_fn, from_fn_with_state},
    routing::get,
};
use utoipa::openapi::OpenApi;
use utoipa_axum::{router::OpenApiRouter, routes};

pub use wire::Problem;
pub use znode_records::record;

use super::{AppState, ZNODE_LIMIT, problem};

/// Below this stands all of it.
const ROOT: &str = "/api/v1";

/// The addresses with their document.
fn addresses() -> OpenApiRouter<AppState> {
    let reads = OpenApiRouter::new()
        .routes(routes!(access::me))
        .routes(routes!(clusters::list))
        .routes(routes!(clusters::offer))
        .routes(routes!(objects::list))
        .routes(routes!(findings::list))
        .routes(routes!(clusters::packages))
        .routes(routes!(clusters::operators))
        .routes(routes!(clusters::actions))
        .routes(routes!(ensembles::list))
        .routes(routes!(ensembles::get))
        .routes(routes!(ensembles::members))
        .routes(routes!(ensembles::kube_events))
        .routes(routes!(clients::list))
        .routes(routes!(timeline::entries))
        .routes(routes!(timeline::series))
        .routes(routes!(logs::get))
        .routes(routes!(logs::export))
        .routes(routes!(manifest::get))
        .routes(routes!(settings::get))
        .routes(routes!(events::fleet))
        .routes(routes!(znodes::get))
        .routes(routes!(znodes::children))
        .routes(routes!(znodes::find))
        .routes(routes!(znodes::compare))
        .routes(routes!(znode_usage::get))
        .routes(routes!(znode_changes::data))
        .routes(routes!(znode_records::export))
        .routes(routes!(backups::list, backups::create))
        .routes(routes!(backups::restores, backups::restore))
        .routes(routes!(backups::snapshot))
        .routes(routes!(backups::get))
        .routes(routes!(znode_changes::list))
        .routes(routes!(operations::list))
        .routes(routes!(operations::get))
        .routes(routes!(events::operation))
        .routes(routes!(audit::list))
        .routes(routes!(audit::chain))
        .routes(routes!(audit_export::csv))
        .routes(routes!(audit_export::lines));
    let writes = OpenApiRouter::new()
        .routes(routes!(actions::create))
        .routes(routes!(actions::scale))
        .routes(routes!(actions::restart))
        .routes(routes!(actions::delete))
        .routes(routes!(actions::upgrade))
        .routes(routes!(actions::repair))
        .routes(routes!(actions::replace))
        .routes(routes!(actions::stop))
        .routes(routes!(actions::start))
        .routes(routes!(settings::configure))
        .routes(routes!(pod_template::get, pod_template::change))
        .routes(routes!(objects::change))
        .routes(routes!(findings::accept))
        .routes(routes!(findings::reopen))
        .routes(routes!(packages::publish))
        .routes(routes!(packages::change))
        .routes(routes!(package_update::update))
        .routes(routes!(operators::create))
        .routes(routes!(operators::change))
        .routes(routes!(operations::pause))
        .routes(routes!(operations::go_on))
        .routes(routes!(operations::abort))
        .routes(routes!(access::change_password))
        .routes(routes!(access::tokens, access::create_token))
        .routes(routes!(access::revoke_token))
        .routes(routes!(people::list, people::add))
        .routes(routes!(people::get))
        .routes(routes!(people::disable))
        .routes(routes!(people::enable))
        .routes(routes!(people::reset_password))
        .routes(routes!(people::bind))
        .routes(routes!(people::unbind))
        .routes(routes!(group_rules::list, group_rules::add))
        .routes(routes!(group_rules::enforce))
        .routes(routes!(group_rules::suspend))
        .routes(routes!(group_rules::remove))
        .routes(routes!(credentials::list, credentials::add))
        .routes(routes!(credentials::remove))
        .routes(routes!(credentials::confirm))
        .routes(routes!(sessions::list))
        .routes(routes!(sessions::end));
    let alerts = OpenApiRouter::new()
        .routes(routes!(alerts::list))
        .routes(routes!(alerts::resolved))
        .routes(routes!(alerts::acknowledge))
        .routes(routes!(alerts::mutes, alerts::mute))
        .routes(routes!(alerts::unmute))
        .routes(routes!(alerts::rules))
        .routes(routes!(alerts::thresholds, alerts::set_threshold))
        .routes(routes!(alerts::remove_threshold))
        .routes(routes!(receivers::list))
        .routes(routes!(receivers::test))
        .routes(routes!(receivers::deliveries))
        .routes(routes!(status_links::list, status_links::create))
        .routes(routes!(status_links::revoke))
        .routes(routes!(what_if::get));
    let znodes = OpenApiRouter::new()
        .routes(routes!(znode_changes::create))
        .routes(routes!(znode_changes::write))
        .routes(routes!(znode_changes::acl))
        .routes(routes!(znode_changes::quota))
        .routes(routes!(znode_changes::copy))
        .routes(routes!(znode_changes::r#move))
        .routes(routes!(znode_changes::delete))
        .routes(routes!(znode_changes::clear))
        .routes(routes!(znode_changes::undo))
        .routes(routes!(znode_records::import))
        .layer(from_fn(large_body::check))
        .layer(DefaultBodyLimit::max(ZNODE_LIMIT));
    OpenApiRouter::with_openapi(document::head()).nest(ROOT, reads.merge(writes).merge(alerts).merge(znodes))
}

/// The document.
pub fn document() -> OpenApi {
    document::finished(addresses().into_openapi())
}

/// Everything below `/api/v1` for those who are known.
pub fn router(state: &AppState) -> Router<AppState> {
    let (router, _) = addresses().split_for_parts();
    router.method_not_allowed_fallback(async || problem::problem(&app::error::AppError::NoMethod)).layer((
        from_fn_with_state(state.clone(), idempotency::once),
        from_fn(problem::told),
        Extension(ensembles::RecentPieces::default()),
    ))
}

/// The document and the page to read it, for everybody: it says nothing of any ensemble.
pub fn reader() -> Router<AppState> {
    // Built once, at the first request: anyone may fetch it without a limit.
    static JSON: LazyLock<Vec<u8>> = LazyLock::new(|| serde_json::to_vec(&document()).unwrap_or_default());
    let read = async || ([(header::CONTENT_TYPE, "application/json")], JSON.as_slice());
    Router::new().route("/api/v1/openapi.json", get(read)).merge(document::viewer())
}

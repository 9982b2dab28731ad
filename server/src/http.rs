//! The HTTP layer: pages, forms and event streams. The router lists every route and contains no
//! business logic.
//!
//! # Invariants
//!
//! - Every route has a defined outcome for every role, inside and outside its scope.

pub mod access;
mod addresses;
pub mod alerts;
pub mod assets;
mod backups;
mod base;
mod clusters;
mod ensemble;
pub mod events;
mod fleet;
pub mod forms;
pub mod health;
mod help;
pub mod language;
pub mod metrics;
mod moves;
mod multipart;
pub mod opensaola;
mod self_service;
pub mod state;
mod tenants;
pub mod ui;
mod znodes;

use axum::{Extension, Router, extract::DefaultBodyLimit};
use menagerie_api::{
    body_limit::{UPLOAD_LIMIT, ZNODE_LIMIT},
    handler::{get, post},
};
use menagerie_middleware::Middleware;
use menagerie_model::actions::ActionKind;
use menagerie_routes as routes;

pub use state::AppState;

/// Builds the router with all routes and middleware, mounted under the base path if there is one.
pub fn router(state: AppState) -> Router {
    let znode_body_limit = DefaultBodyLimit::max(ZNODE_LIMIT);
    let authenticated = Router::new()
        .route("/events/panel", get(events::layout))
        .route("/events/fleet", get(events::fleet))
        .route("/events/operations", get(events::operations))
        .route("/events/ensembles/{cluster}/{namespace}/{name}", get(events::ensemble))
        .route("/events/operations/{id}", get(events::operation))
        .route("/events/znodes/{cluster}/{namespace}/{name}", get(events::znode))
        .route("/ensembles/{cluster}/{namespace}/{name}/package", post(opensaola::update))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/{deed}",
            post(znodes::change_znode).layer(znode_body_limit),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/import",
            post(znodes::import::import_znodes).layer(DefaultBodyLimit::disable()),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/export",
            get(znodes::export::export_znodes),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/carry",
            post(znodes::copy_compared_znodes),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/undo/{number}",
            post(znodes::undo_znode_change),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/bookmark",
            post(fleet::notes::bookmark_znode),
        )
        .route("/ensembles/{cluster}/{namespace}/{name}/backups", post(backups::back_up))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/mode", post(backups::save_mode))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/preview",
            post(backups::preview_restore),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/upload",
            post(backups::stored::upload).layer(DefaultBodyLimit::disable()),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/delete-upload",
            post(backups::stored::delete_uploaded),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/assign",
            post(backups::stored::assign_earlier),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/delete-earlier",
            post(backups::stored::delete_earlier),
        )
        .route("/objects/scan", post(backups::stored::scan))
        .route("/create/tenant", post(tenants::create))
        .route("/ensembles/{cluster}/{namespace}/{name}/tenant", post(tenants::change))
        .route("/ensembles/{cluster}/{namespace}/{name}/sharing", post(tenants::share))
        .route("/ensembles/{cluster}/{namespace}/{name}/move", post(moves::begin))
        .route("/ensembles/{cluster}/{namespace}/{name}/move/{control}", post(moves::control))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/rehearse", post(backups::rehearse))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/rehearsal-schedule",
            post(backups::save_rehearsal_schedule),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/restore",
            post(backups::restore_backup),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/schedule",
            post(backups::save_backup_schedule),
        )
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/snapshot",
            post(backups::take_snapshot),
        )
        .route("/ensembles/{cluster}/{namespace}/{name}/status-links", post(ensemble::create_link))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/status-links/{id}/revoke",
            post(ensemble::revoke_link),
        )
        .route("/bulk", post(forms::bulk_change))
        .route("/create", post(forms::create))
        .route(
            "/packages/{cluster}/publish",
            post(opensaola::publish).layer(DefaultBodyLimit::max(UPLOAD_LIMIT)),
        )
        .route("/packages/{cluster}/operator", post(opensaola::create_operator))
        .route(
            "/packages/{cluster}/operators/{namespace}/{name}/{deed}",
            post(opensaola::change_operator),
        )
        .route("/packages/{cluster}/{package}/{deed}", post(opensaola::change))
        .route("/objects/{cluster}/{namespace}/{name}/{deed}", post(fleet::objects::object))
        .route("/findings/accept", post(fleet::notes::accept_findings))
        .route("/findings/reopen", post(fleet::notes::reopen_finding))
        .route("/alerts/{id}/acknowledge", post(alerts::acknowledge))
        .route("/alerts/mutes", post(alerts::mute))
        .route("/alerts/mutes/{id}/remove", post(alerts::unmute))
        .route("/alerts/rules", post(alerts::set_threshold))
        .route("/alerts/rules/{id}/remove", post(alerts::remove_threshold))
        .route("/alerts/receivers", post(alerts::save_receiver))
        .route("/alerts/receivers/{name}/remove", post(alerts::remove_receiver))
        .route("/alerts/hosts", post(alerts::allow_host))
        .route("/alerts/hosts/{name}/remove", post(alerts::remove_host))
        .route("/alerts/receivers/{name}/test", post(alerts::test_receiver))
        .route("/views", post(fleet::notes::save_view))
        .route("/views/{id}/remove", post(fleet::notes::remove_view))
        .route("/requests/{id}/{action}", post(forms::decide_request))
        .route("/operations/{id}/{wish}", post(forms::control_operation))
        .route("/policies/edit", post(self_service::edit))
        .route("/policies/delete", post(self_service::delete))
        .route("/teams/new", post(self_service::onboard))
        .route("/access", post(access::add_account))
        .route("/access/accounts/{id}/bind", post(access::bind))
        .route("/access/accounts/{id}/disable", post(access::disable))
        .route("/access/accounts/{id}/enable", post(access::enable))
        .route("/access/accounts/{id}/sessions/{key}/end", post(access::end_session))
        .route("/access/bindings/{id}/remove", post(access::unbind))
        .route("/access/company", post(access::oidc::add_rule))
        .route("/access/company/{id}/{change}", post(access::oidc::change_rule))
        .route("/addresses", post(addresses::save))
        .route("/addresses/remove", post(addresses::remove))
        .route("/addresses/allow", post(addresses::allow))
        .route("/addresses/disallow", post(addresses::disallow))
        .route("/clusters", post(clusters::save))
        .route("/clusters/remove", post(clusters::remove))
        .route("/access/credentials", post(access::credentials::add))
        .route("/access/credentials/{id}/confirm", post(access::credentials::confirm))
        .route("/access/credentials/{id}/remove", post(access::credentials::remove))
        .route("/access/roles", post(access::request_role))
        .route("/access/password", post(access::change_password))
        .route("/access/email", post(access::save_email))
        .route("/access/tokens", post(access::create_token))
        .route("/access/tokens/{id}/revoke", post(access::revoke_token))
        .merge(action_router())
        .merge(ui::pages(&state))
        .merge(menagerie_api::router(&state.services).with_state(state.services.clone()));
    let public = Router::new()
        .route("/login", post(access::sign_in::sign_in))
        .route("/login/company", get(access::oidc::begin))
        .route("/login/company/back", get(access::oidc::callback))
        .route("/login/company/leave", get(access::oidc::logout))
        .route("/enter/{secret}", get(access::sign_in::sign_in_with_link))
        .route("/logout", post(access::sign_in::sign_out))
        .route("/language", post(language::choose))
        .route("/status", get(ensemble::page))
        .merge(ui::login(&state));
    let sessionless = Router::new()
        .route("/healthz", get(health::healthz))
        .route("/readyz", get(health::readyz))
        .merge(menagerie_api::docs_router().with_state(()))
        .merge(assets::router(&state))
        .fallback(ui::not_found);
    let middleware = Middleware::new(state.services.clone());
    let router = middleware
        .authenticated(authenticated.with_state(state.clone()))
        .merge(middleware.public(public.with_state(state.clone())))
        .merge(middleware.sessionless(sessionless.with_state(state)));
    if routes::base().is_empty() { router } else { base::mount(router) }
}

/// Returns each action on an existing ensemble, with the route that its form posts to.
pub fn action_routes() -> impl Iterator<Item = (String, ActionKind)> {
    ActionKind::MENU.into_iter().map(|action| {
        (
            format!(
                "/ensembles/{{cluster}}/{{namespace}}/{{name}}/{}",
                action.descriptor().segment
            ),
            action,
        )
    })
}

fn action_router() -> Router<AppState> {
    let mut router: Router<AppState> = Router::new();
    for (path, action) in action_routes() {
        router = router.route(&path, post(forms::action).layer(Extension(action)));
    }
    router
}

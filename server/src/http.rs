//! The HTTP layer: pages, forms and event streams. The router lists every route and contains no business logic.
//!
//! # Invariants
//!
//! - Every route has a defined outcome for every role, inside and outside its scope.

pub mod access;
pub mod assets;
mod base;
mod clusters;
mod credentials;
pub mod events;
pub mod forms;
pub mod health;
mod help;
pub mod language;
pub mod metrics;
mod multipart;
mod oidc;
pub mod packages;
mod policies;
pub mod sign_in;
pub mod state;
mod status;
pub mod ui;

use axum::{Extension, Router, extract::DefaultBodyLimit};
use menagerie_api::{
    body_limit::{UPLOAD_LIMIT, ZNODE_FIELDS_LIMIT, ZNODE_LIMIT},
    handler::{get, post},
};
use menagerie_middleware::Middleware;
use menagerie_model::actions::SimpleAction;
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
        .route("/ensembles/{cluster}/{namespace}/{name}/restart", post(forms::restart))
        .route("/ensembles/{cluster}/{namespace}/{name}/scale", post(forms::scale))
        .route("/ensembles/{cluster}/{namespace}/{name}/delete", post(forms::delete))
        .route("/ensembles/{cluster}/{namespace}/{name}/replace", post(forms::replace))
        .route("/ensembles/{cluster}/{namespace}/{name}/expand-volumes", post(forms::expand_volumes))
        .route("/ensembles/{cluster}/{namespace}/{name}/restore", post(forms::restore))
        .route("/ensembles/{cluster}/{namespace}/{name}/recover", post(forms::recover))
        .route("/ensembles/{cluster}/{namespace}/{name}/security", post(forms::security))
        .route("/ensembles/{cluster}/{namespace}/{name}/upgrade", post(forms::upgrade))
        .route("/ensembles/{cluster}/{namespace}/{name}/configure", post(forms::configure))
        .route("/ensembles/{cluster}/{namespace}/{name}/pod-template", post(forms::pod_template))
        .route("/ensembles/{cluster}/{namespace}/{name}/package", post(packages::update))
        .route("/ensembles/{cluster}/{namespace}/{name}/znodes/{deed}", post(forms::change_znode).layer(znode_body_limit))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/znodes/import",
            post(forms::import_znodes).layer(DefaultBodyLimit::max(ZNODE_FIELDS_LIMIT)),
        )
        .route("/ensembles/{cluster}/{namespace}/{name}/znodes/carry", post(forms::copy_compared_znodes))
        .route("/ensembles/{cluster}/{namespace}/{name}/znodes/undo/{number}", post(forms::undo_znode_change))
        .route("/ensembles/{cluster}/{namespace}/{name}/znodes/bookmark", post(forms::bookmark_znode))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups", post(forms::back_up))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/exact", post(forms::back_up_exactly))
        .route(
            "/ensembles/{cluster}/{namespace}/{name}/backups/upload",
            post(forms::stored_backups::upload).layer(DefaultBodyLimit::disable()),
        )
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/delete-upload", post(forms::stored_backups::delete_uploaded))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/assign", post(forms::stored_backups::assign_earlier))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/delete-earlier", post(forms::stored_backups::delete_earlier))
        .route("/objects/scan", post(forms::stored_backups::scan))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/rehearse", post(forms::rehearse))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/rehearsal-schedule", post(forms::save_rehearsal_schedule))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/restore", post(forms::restore_backup))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/schedule", post(forms::save_backup_schedule))
        .route("/ensembles/{cluster}/{namespace}/{name}/backups/snapshot", post(forms::take_snapshot))
        .route("/ensembles/{cluster}/{namespace}/{name}/status-links", post(status::create_link))
        .route("/ensembles/{cluster}/{namespace}/{name}/status-links/{id}/revoke", post(status::revoke_link))
        .route("/bulk", post(forms::bulk_change))
        .route("/create", post(forms::create))
        .route("/packages/{cluster}/publish", post(packages::publish).layer(DefaultBodyLimit::max(UPLOAD_LIMIT)))
        .route("/packages/{cluster}/operator", post(packages::create_operator))
        .route("/packages/{cluster}/operators/{namespace}/{name}/{deed}", post(packages::change_operator))
        .route("/packages/{cluster}/{package}/{deed}", post(packages::change))
        .route("/objects/{cluster}/{namespace}/{name}/{deed}", post(forms::object))
        .route("/findings/accept", post(forms::accept_findings))
        .route("/findings/reopen", post(forms::reopen_finding))
        .route("/alerts/{id}/acknowledge", post(forms::alerts::acknowledge))
        .route("/alerts/mutes", post(forms::alerts::mute))
        .route("/alerts/mutes/{id}/remove", post(forms::alerts::unmute))
        .route("/alerts/rules", post(forms::alerts::set_threshold))
        .route("/alerts/rules/{id}/remove", post(forms::alerts::remove_threshold))
        .route("/alerts/receivers", post(forms::alerts::save_receiver))
        .route("/alerts/receivers/{name}/remove", post(forms::alerts::remove_receiver))
        .route("/alerts/hosts", post(forms::alerts::allow_host))
        .route("/alerts/hosts/{name}/remove", post(forms::alerts::remove_host))
        .route("/alerts/receivers/{name}/test", post(forms::alerts::test_receiver))
        .route("/views", post(forms::save_view))
        .route("/views/{id}/remove", post(forms::remove_view))
        .route("/requests/{id}/{action}", post(forms::decide_request))
        .route("/operations/{id}/{wish}", post(forms::control_operation))
        .route("/policies/edit", post(policies::edit))
        .route("/policies/delete", post(policies::delete))
        .route("/teams/new", post(policies::onboard))
        .route("/access", post(access::add_account))
        .route("/access/accounts/{id}/bind", post(access::bind))
        // Pages post here, because an older replica would ignore the duration at `bind` and grant the role permanently.
        .route("/access/accounts/{id}/grant", post(access::bind))
        .route("/access/accounts/{id}/disable", post(access::disable))
        .route("/access/accounts/{id}/enable", post(access::enable))
        .route("/access/accounts/{id}/sessions/{key}/end", post(access::end_session))
        .route("/access/bindings/{id}/remove", post(access::unbind))
        .route("/access/company", post(oidc::add_rule))
        .route("/access/company/{id}/{change}", post(oidc::change_rule))
        .route("/clusters", post(clusters::save))
        .route("/clusters/remove", post(clusters::remove))
        .route("/access/credentials", post(credentials::add))
        .route("/access/credentials/{id}/confirm", post(credentials::confirm))
        .route("/access/credentials/{id}/remove", post(credentials::remove))
        .route("/access/roles", post(access::request_role))
        .route("/access/password", post(access::change_password))
        .route("/access/tokens", post(access::create_token))
        .route("/access/tokens/{id}/revoke", post(access::revoke_token))
        .merge(simple_action_router())
        .merge(ui::pages(&state))
        .merge(menagerie_api::router(&state.services).with_state(state.services.clone()));
    let public = Router::new()
        .route("/login", post(sign_in::sign_in))
        .route("/login/company", get(oidc::begin))
        .route("/login/company/back", get(oidc::callback))
        .route("/login/company/leave", get(oidc::logout))
        .route("/enter/{secret}", get(sign_in::sign_in_with_link))
        .route("/logout", post(sign_in::sign_out))
        .route("/language", post(language::choose))
        .route("/status", get(status::page))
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

/// Returns each action without parameters, with the route that its form posts to.
pub fn simple_action_routes() -> impl Iterator<Item = (String, SimpleAction)> {
    SimpleAction::all()
        .map(|action| (format!("/ensembles/{{cluster}}/{{namespace}}/{{name}}/{}", action.kind().descriptor().segment), action))
}

fn simple_action_router() -> Router<AppState> {
    let mut router: Router<AppState> = Router::new();
    for (path, action) in simple_action_routes() {
        router = router.route(&path, post(forms::simple_action).layer(Extension(action)));
    }
    router
}

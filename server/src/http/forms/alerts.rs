//! Form handlers for alerts. Each redirects back to its page.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::OpContext;
use menagerie_model::alert::{MuteForm, ThresholdForm};
use menagerie_routes as routes;
use menagerie_service::Services;

use crate::http::access::{lead, lead_with};

/// Acknowledges an alert.
pub(crate) async fn acknowledge(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(id): Path<String>,
) -> Response {
    lead(services.acknowledge_alert(&cx, &id).await, &cx, &routes::alerts(""))
}

/// Mutes alerts.
pub(crate) async fn mute(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(form): Form<MuteForm>,
) -> Response {
    let muted = async {
        services.check_typed_scope(&cx, &form.scope)?;
        services.mute_alerts(&cx, &form).await.map(drop)
    };
    let muted = muted.await;
    let page = if muted.is_ok() { routes::alerts("") } else { routes::mute_again(&form) };
    lead_with(muted, &cx, &page, &form.reason)
}

/// Ends a mute.
pub(crate) async fn unmute(State(services): State<Arc<Services>>, Extension(cx): Extension<OpContext>, Path(id): Path<String>) -> Response {
    lead(services.unmute_alerts(&cx, &id).await, &cx, &routes::alerts(""))
}

/// Sets a threshold.
pub(crate) async fn set_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Form(form): Form<ThresholdForm>,
) -> Response {
    let set = async {
        services.check_typed_scope(&cx, &form.scope)?;
        services.set_threshold(&cx, &form).await.map(drop)
    };
    let set = set.await;
    let kept = if set.is_ok() { ThresholdForm { scope: form.scope, ..ThresholdForm::default() } } else { form };
    lead(set, &cx, &routes::alert_rules(&kept))
}

/// Removes a threshold.
pub(crate) async fn remove_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(id): Path<String>,
) -> Response {
    lead(services.remove_threshold(&cx, &id).await, &cx, &routes::alert_rules(&ThresholdForm::default()))
}

/// Sends a test notification. The result appears in the delivery list.
pub(crate) async fn test_receiver(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Path(name): Path<String>,
) -> Response {
    lead(services.test_receiver(&cx, &name).await.map(drop), &cx, &routes::receivers())
}

//! Form handlers for alerts. Each redirects back to its page.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_core::context::RequestContext;
use menagerie_model::alert::{MuteForm, ThresholdForm};
use menagerie_routes as routes;
use menagerie_service::Services;

use crate::http::access::{redirect, redirect_with_reason};

pub(crate) async fn acknowledge(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(id): Path<String>,
) -> Response {
    redirect(services.acknowledge_alert(&cx, &id).await, &cx, &routes::alerts(""))
}

pub(crate) async fn mute(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Form(form): Form<MuteForm>,
) -> Response {
    let muted = async {
        services.check_form_scope(&cx, &form.scope)?;
        services.mute_alerts(&cx, &form).await.map(drop)
    };
    let muted = muted.await;
    let page = if muted.is_ok() { routes::alerts("") } else { routes::mute_form(&form) };
    redirect_with_reason(muted, &cx, &page, &form.reason)
}

pub(crate) async fn unmute(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(id): Path<String>,
) -> Response {
    redirect(services.unmute_alerts(&cx, &id).await, &cx, &routes::alerts(""))
}

pub(crate) async fn set_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Form(form): Form<ThresholdForm>,
) -> Response {
    let result = async {
        services.check_form_scope(&cx, &form.scope)?;
        services.set_threshold(&cx, &form).await.map(drop)
    };
    let result = result.await;
    let next_form = if result.is_ok() { ThresholdForm { scope: form.scope, ..ThresholdForm::default() } } else { form };
    redirect(result, &cx, &routes::alert_rules(&next_form))
}

pub(crate) async fn remove_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(id): Path<String>,
) -> Response {
    redirect(services.remove_threshold(&cx, &id).await, &cx, &routes::alert_rules(&ThresholdForm::default()))
}

/// Sends a test notification. The result appears in the delivery list.
pub(crate) async fn test_receiver(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): Path<String>,
) -> Response {
    redirect(services.test_receiver(&cx, &name).await.map(drop), &cx, &routes::receivers())
}

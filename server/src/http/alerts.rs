//! Form handlers for alerts. Each redirects back to its page.

use axum::{
    Form,
    extract::{Path, Query},
    response::Response,
};
use menagerie_api::caller::Caller;
use menagerie_model::alerts::receiver::ReceiverKind;
use menagerie_routes as routes;
use menagerie_service::alerts::receiver::ReceiverSecrets;
use menagerie_view::{
    alerts::{
        forms::{MuteForm, ThresholdForm},
        list::AlertQuery,
        receiver::{HostForm, ReceiverForm},
    },
    timeline::range::TimeQuery,
};

use crate::http::access::{redirect, redirect_with_reason};

pub(crate) async fn acknowledge(
    Caller(services, cx): Caller,
    Query(list): Query<AlertQuery>,
    Query(time): Query<TimeQuery>,
    Path(id): Path<String>,
) -> Response {
    redirect(services.alerts().acknowledge_alert(&cx, &id).await, &cx, &routes::alerts_with(&list).during(&time))
}

pub(crate) async fn mute(
    Caller(services, cx): Caller,
    Query(list): Query<AlertQuery>,
    Query(time): Query<TimeQuery>,
    Form(form): Form<MuteForm>,
) -> Response {
    let muted = async {
        services.access().check_form_scope(&cx, &form.scope)?;
        services.alerts().mute_alerts(&cx, &form).await.map(drop)
    };
    let muted = muted.await;
    let page = if muted.is_ok() { routes::alerts_with(&list) } else { routes::mute_form(&form, &list) };
    redirect_with_reason(muted, &cx, &page.during(&time), &form.reason)
}

pub(crate) async fn unmute(
    Caller(services, cx): Caller,
    Query(list): Query<AlertQuery>,
    Query(time): Query<TimeQuery>,
    Path(id): Path<String>,
) -> Response {
    redirect(services.alerts().unmute_alerts(&cx, &id).await, &cx, &routes::alerts_with(&list).during(&time))
}

pub(crate) async fn set_threshold(Caller(services, cx): Caller, Form(form): Form<ThresholdForm>) -> Response {
    let result = async {
        services.access().check_form_scope(&cx, &form.scope)?;
        services.alerts().set_threshold(&cx, &form).await.map(drop)
    };
    let result = result.await;
    let next_form = if result.is_ok() { ThresholdForm { scope: form.scope, ..ThresholdForm::default() } } else { form };
    redirect(result, &cx, &routes::alert_rules(&next_form))
}

pub(crate) async fn remove_threshold(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    redirect(services.alerts().remove_threshold(&cx, &id).await, &cx, &routes::alert_rules(&ThresholdForm::default()))
}

/// Sends a test notification. The result appears in the delivery list.
pub(crate) async fn test_receiver(Caller(services, cx): Caller, Path(name): Path<String>) -> Response {
    redirect(services.alerts().test_receiver(&cx, &name).await.map(drop), &cx, &routes::receivers())
}

/// Saves a receiver. After an error, the form comes back without the URL and the secret.
pub(crate) async fn save_receiver(Caller(services, cx): Caller, Form(pairs): Form<Vec<(String, String)>>) -> Response {
    // Each topic is a checkbox of the same name.
    let field = |name: &str| pairs.iter().filter(|(key, _)| key == name).map(|(_, value)| value.as_str()).collect::<Vec<_>>().join(",");
    // The fields of the other kinds are hidden, and may still hold what was typed before the kind was changed.
    let is_email = field("kind") == ReceiverKind::Email.as_str();
    let unless = |is_hidden: bool, name: &str| if is_hidden { String::new() } else { field(name) };
    let form = ReceiverForm {
        name: field("name"),
        scope: field("scope"),
        kind: field("kind"),
        topics: field("topics"),
        severity: field("severity"),
        labels: field("labels"),
        language: field("language"),
        to: unless(!is_email, "to"),
        replace: field("replace") == "true",
    };
    let secrets = ReceiverSecrets { url: unless(is_email, "url").into(), secret: unless(is_email, "secret").into() };
    let result = services.alerts().save_receiver(&cx, &form, &secrets).await.map(drop);
    let page = if result.is_ok() { routes::receivers() } else { routes::receiver_form(&form) };
    redirect(result, &cx, &page)
}

pub(crate) async fn remove_receiver(Caller(services, cx): Caller, Path(name): Path<String>) -> Response {
    redirect(services.alerts().remove_receiver(&cx, &name).await, &cx, &routes::receivers())
}

/// Allows a host, and returns to the receiver that needs it.
pub(crate) async fn allow_host(Caller(services, cx): Caller, Query(pending): Query<ReceiverForm>, Form(form): Form<HostForm>) -> Response {
    let result = services.alerts().allow_host(&cx, &form).await.map(drop);
    let page = if result.is_ok() { routes::receiver_form(&pending) } else { routes::host_form(&form.without_secrets(), &pending) };
    redirect(result, &cx, &page)
}

pub(crate) async fn remove_host(Caller(services, cx): Caller, Path(pattern): Path<String>) -> Response {
    redirect(services.alerts().remove_host(&cx, &pattern).await, &cx, &routes::receivers())
}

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
    original::{ListFormat, Original, OriginalQuery, WithOriginal},
    timeline::range::TimeQuery,
};

use crate::http::access::{redirect, redirect_with_reason};

pub(crate) async fn acknowledge(
    Caller(services, cx): Caller,
    Query(list): Query<AlertQuery>,
    Query(time): Query<TimeQuery>,
    Path(id): Path<String>,
) -> Response {
    redirect(
        services.alerts().acknowledge_alert(&cx, &id).await,
        &cx,
        &routes::alerts_with(&list).during(&time),
    )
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
    let page =
        if muted.is_ok() { routes::alerts_with(&list) } else { routes::mute_form(&form, &list) };
    redirect_with_reason(muted, &cx, &page.during(&time), &form.reason)
}

pub(crate) async fn unmute(
    Caller(services, cx): Caller,
    Query(list): Query<AlertQuery>,
    Query(time): Query<TimeQuery>,
    Path(id): Path<String>,
) -> Response {
    redirect(
        services.alerts().unmute_alerts(&cx, &id).await,
        &cx,
        &routes::alerts_with(&list).during(&time),
    )
}

pub(crate) async fn set_threshold(
    Caller(services, cx): Caller,
    Form(WithOriginal { form, original }): Form<WithOriginal<ThresholdForm>>,
) -> Response {
    let result = async {
        services.access().check_form_scope(&cx, &form.scope)?;
        services.alerts().refresh_alerts().await?;
        let page = services.alerts().alert_rules(&cx, &form.scope);
        // With another scope or labels it is another threshold, which gets all values that the form
        // shows.
        let is_same = original.is_untouched("scope", &form.scope)
            && original.is_untouched("labels", &form.labels);
        let edited = match page.rules.iter().find(|row| is_same && row.rule.key() == form.rule) {
            Some(row) => original.rebase(&form, &page.threshold_form(row, &form.scope), &[]),
            None => form.clone(),
        };
        services.alerts().set_threshold(&cx, &edited).await.map(drop)
    };
    let result = result.await;
    let next_page = match result {
        Ok(()) => {
            routes::alert_rules(&ThresholdForm { scope: form.scope, ..ThresholdForm::default() })
        }
        Err(_) => routes::alert_rules(&form).with_original(&original),
    };
    redirect(result, &cx, &next_page)
}

pub(crate) async fn remove_threshold(
    Caller(services, cx): Caller,
    Path(id): Path<String>,
) -> Response {
    redirect(
        services.alerts().remove_threshold(&cx, &id).await,
        &cx,
        &routes::alert_rules(&ThresholdForm::default()),
    )
}

/// Sends a test notification. The result appears in the delivery list.
pub(crate) async fn test_receiver(
    Caller(services, cx): Caller,
    Path(name): Path<String>,
) -> Response {
    redirect(services.alerts().test_receiver(&cx, &name).await.map(drop), &cx, &routes::receivers())
}

/// Saves a receiver. After an error, the form comes back without the URL and the secret.
pub(crate) async fn save_receiver(
    Caller(services, cx): Caller,
    Form(pairs): Form<Vec<(String, String)>>,
) -> Response {
    // Each topic is a checkbox of the same name.
    let field = |name: &str| {
        pairs
            .iter()
            .filter(|(key, _)| key == name)
            .map(|(_, value)| value.as_str())
            .collect::<Vec<_>>()
            .join(",")
    };
    // The fields of the other kinds are hidden, and may still hold what was typed before the kind
    // was changed.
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
    let secrets = ReceiverSecrets {
        url: unless(is_email, "url").into(),
        secret: unless(is_email, "secret").into(),
    };
    let original = Original::from_pairs(&pairs);
    let result = async {
        let mut edited = form.clone();
        if form.replace && !original.is_unknown() {
            let current = services.alerts().get_receiver(&cx, &form.name).await?.to_form();
            edited = original.rebase(
                &form,
                &current,
                &[("topics", ListFormat::Commas), ("to", ListFormat::Commas)],
            );
        }
        services.alerts().save_receiver(&cx, &edited, &secrets).await.map(drop)
    };
    let result = result.await;
    let page = if result.is_ok() {
        routes::receivers()
    } else {
        routes::receiver_form(&form).with_original(&original)
    };
    redirect(result, &cx, &page)
}

pub(crate) async fn remove_receiver(
    Caller(services, cx): Caller,
    Path(name): Path<String>,
) -> Response {
    redirect(services.alerts().remove_receiver(&cx, &name).await, &cx, &routes::receivers())
}

/// Allows a host, and returns to the receiver that needs it.
pub(crate) async fn allow_host(
    Caller(services, cx): Caller,
    Query(pending): Query<ReceiverForm>,
    Query(OriginalQuery { original }): Query<OriginalQuery>,
    Form(form): Form<HostForm>,
) -> Response {
    let result = services.alerts().allow_host(&cx, &form).await.map(drop);
    let page = if result.is_ok() {
        routes::receiver_form(&pending)
    } else {
        routes::host_form(&form.without_secrets(), &pending)
    };
    redirect(result, &cx, &page.with_original(&original))
}

pub(crate) async fn remove_host(
    Caller(services, cx): Caller,
    Path(pattern): Path<String>,
) -> Response {
    redirect(services.alerts().remove_host(&cx, &pattern).await, &cx, &routes::receivers())
}

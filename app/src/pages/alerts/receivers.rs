//! Receivers, the hosts that they may use, and the result of each delivery.

mod form;
mod hosts;

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    alerts::{Delivery, Severity, receiver::Topic},
};
use menagerie_routes as routes;
use menagerie_view::{
    alerts::{
        page::{Receiver, ReceiversPage},
        receiver::{HostForm, ReceiverForm},
    },
    fleet::search::NameKind,
    original::Original,
};

use super::header::delivery_warning;
use crate::{
    adaptations::reactive,
    components::{KnownNames, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Badge, FormErrorNote, Loaded, Panel, Shape, TimeOfDay},
};

#[component]
pub fn Receivers() -> impl IntoView {
    let text = &messages().alerts;
    let form_error = use_form_error();
    let form = use_query::<ReceiverForm>();
    let host_form = use_query::<HostForm>();
    let page = server_fns::page_resource(
        move || form.get(),
        |form| server_fns::list_receivers(form.scope),
    );
    subscribe_layout();
    view! {
        <PageTitle text=text.receivers />
        <div class="view objects-page alerts-page">
            <header class="row">
                <h1>{text.receivers}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &ReceiversPage| Some(page.frame.now)
                view=move |page| {
                    view! {
                        <Body page form=form.get_untracked() host_form=host_form.get_untracked() />
                    }
                }
            />
        </div>
    }
}

#[component]
fn Body(page: ReceiversPage, form: ReceiverForm, host_form: HostForm) -> impl IntoView {
    let text = &messages().alerts;
    let now = page.frame.now;
    let no_receivers = page
        .receivers
        .is_empty()
        .then(|| view! { <p class="more">{messages().receivers.none}</p> });
    let no_deliveries =
        page.deliveries.is_empty().then(|| view! { <p class="more">{text.no_deliveries}</p> });
    let filter = (page.more > 0).then(|| scope_filter(page.more, form.scope.clone()));
    let edit = form.replace.then(|| form::edit(&page, form.clone()));
    let add = (!form.replace).then(|| form::add(&page, form.clone()));
    let hosts = hosts::panel(page.hosts, page.can_change_hosts.then_some(host_form), form);
    let row = |receiver: Receiver| {
        let latest =
            page.deliveries.iter().find(|delivery| delivery.receiver == receiver.name).cloned();
        receiver_row(receiver, latest, now)
    };
    let receivers = page.receivers.into_iter().map(row).collect_view();
    let deliveries =
        page.deliveries.into_iter().map(|delivery| delivery_row(delivery, now)).collect_view();
    view! {
        {delivery_warning(&page.frame, false)}
        {edit}
        <Panel id="receivers" title=text.receivers>
            <ul class="others">{receivers}</ul>
            {no_receivers}
            {filter}
            {add}
        </Panel>
        {hosts}
        <Panel id="deliveries" title=text.deliveries>
            <ul class="others">{deliveries}</ul>
            {no_deliveries}
        </Panel>
    }
}

fn scope_filter(more: u32, scope: String) -> impl IntoView {
    let text = &messages().receivers;
    view! {
        <form method="get" action=routes::receivers().to_string() class="body row">
            <label for="filter">{(text.more)(more)}</label>
            <input
                class="in"
                id="filter"
                name="scope"
                value=scope
                list="known-scopes"
                autocomplete="off"
            />
            <KnownNames id="known-scopes" kind=NameKind::Scope />
            <button class="btn">{text.filter}</button>
        </form>
    }
}

/// Renders a receiver, with the result of its latest delivery if that is a recent one.
fn receiver_row(receiver: Receiver, latest: Option<Delivery>, now: Timestamp) -> impl IntoView {
    let text = &messages().alerts;
    let own_text = &messages().receivers;
    let topic = |topic: &Topic| match topic {
        Topic::Alerts if receiver.severity == Severity::Critical => {
            (text.min_severity)(receiver.severity).to_owned()
        }
        _ => (own_text.topic)(*topic).to_owned(),
    };
    let mut notes: Vec<String> = receiver.ensembles.iter().map(messages().access.scope).collect();
    notes.extend(receiver.topics.iter().map(topic));
    notes.extend((!receiver.labels.is_empty()).then(|| receiver.labels.to_string()));
    notes.extend(receiver.quiet.as_deref().map(text.quiet_hours));
    let status = match (receiver.error, latest) {
        (Some(error), _) | (None, Some(Delivery { error: Some(error), .. })) => Some(
            view! {
                <Badge shape=Shape::Down label=text.failed />
                <span>{(text.delivery_error)(error)}</span>
            }
            .into_any(),
        ),
        (None, Some(Delivery { at, .. })) => Some(
            view! {
                <Badge shape=Shape::Ok label=text.delivered />
                <TimeOfDay at now />
            }
            .into_any(),
        ),
        (None, None) => None,
    };
    let change = receiver.can_change.then(|| {
        let form = receiver.to_form();
        let href = routes::receiver_form(&form).with_original(&Original::of(&form)).to_string();
        // A full load, so that a URL typed for one receiver doesn't stay in the form of the next.
        view! {
            <a class="btn s" rel="external" href=href aria-label=(own_text.edit)(&receiver.name)>
                {text.change}
            </a>
        }
    });
    let action = routes::test_receiver(&receiver.name).to_string();
    let label = format!("{}: {}", text.test, receiver.name);
    let source = receiver.host.unwrap_or_else(|| own_text.read_only.into());
    view! {
        <li>
            <div>
                <div class="row">
                    <strong>{receiver.name}</strong>
                    <span class="tag">{(own_text.kind)(receiver.kind)}</span>
                    <span class="dim">{source}</span>
                </div>
                <p class="soft">{notes.join(" · ")}</p>
                {status.map(|status| view! { <p class="row">{status}</p> })}
            </div>
            <form method="post" action=action class="row">
                <button class="btn s" aria-label=label>
                    {text.test}
                </button>
                {change}
            </form>
        </li>
    }
}

fn delivery_row(delivery: Delivery, now: Timestamp) -> impl IntoView {
    let text = &messages().alerts;
    let (shape, label) = if delivery.error.is_some() {
        (Shape::Down, text.failed)
    } else {
        (Shape::Ok, text.delivered)
    };
    let alert = delivery
        .first
        .map(|(scope, rule, is_resolved)| messages().alert_line(&scope, rule, is_resolved));
    let first = match delivery.event {
        Some(event) => view! { <code>{event}</code> }.into_any(),
        None => alert.unwrap_or_else(|| text.test_message.into()).into_any(),
    };
    let more = (delivery.alerts > 1)
        .then(|| format!(" {}", (text.and_more)(u64::from(delivery.alerts) - 1)));
    let notes = [
        delivery.error.map(text.delivery_error),
        (delivery.tries > 1).then(|| (text.attempts)(delivery.tries)),
    ];
    view! {
        <li>
            <div>
                <div class="row">
                    <Badge shape label />
                    <strong>{delivery.receiver}</strong>
                    <span>{first}{more}</span>
                </div>
                <p class="dim">
                    <TimeOfDay at=delivery.at now />
                    {notes.iter().flatten().map(|note| format!(" · {note}")).collect::<String>()}
                </p>
            </div>
        </li>
    }
}

//! Alert receivers, and the result of each delivery.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    alert::{
        Delivery,
        page::{Receiver, ReceiversPage},
    },
};
use menagerie_routes as routes;

use super::alerts::AlertsHeader;
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error},
    ui::{Badge, FormErrorNote, Loaded, Panel, Shape, TimeOfDay, reactive},
};

#[component]
pub fn Receivers() -> impl IntoView {
    let text = &messages().alerts;
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::list_receivers());
    subscribe_layout();
    view! {
        <PageTitle text=text.receivers/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{text.title}</h1></header>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &ReceiversPage| Some(page.frame.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: ReceiversPage) -> impl IntoView {
    let text = &messages().alerts;
    let now = page.frame.now;
    let empty = page.deliveries.is_empty().then(|| view! { <p class="more">{text.no_deliveries}</p> });
    let receivers = (!page.receivers.is_empty()).then(|| {
        view! { <Panel id="receivers" title=text.receivers><ul class="others">{page.receivers.into_iter().map(receiver_row).collect_view()}</ul></Panel> }
    });
    view! {
        <AlertsHeader active=2 frame=page.frame scope=String::new()/>
        {receivers}
        <Panel id="deliveries" title=text.deliveries>
            <ul class="others">{page.deliveries.into_iter().map(|delivery| delivery_row(delivery, now)).collect_view()}</ul>
            {empty}
        </Panel>
    }
}

fn receiver_row(receiver: Receiver) -> impl IntoView {
    let text = &messages().alerts;
    let mut notes = vec![(text.min_severity)(receiver.severity).to_owned()];
    notes.extend(receiver.ensembles.iter().map(messages().access.scope));
    notes.extend((!receiver.labels.is_empty()).then(|| receiver.labels.to_string()));
    notes.extend(receiver.quiet.as_deref().map(text.quiet_hours));
    let action = routes::test_receiver(&receiver.name).to_string();
    let label = format!("{}: {}", text.test, receiver.name);
    view! {
        <li>
            <div><div class="row"><strong>{receiver.name}</strong><span class="tag">{receiver.kind}</span></div><p class="soft">{notes.join(" · ")}</p></div>
            <form method="post" action=action><button class="btn s" aria-label=label>{text.test}</button></form>
        </li>
    }
}

fn delivery_row(delivery: Delivery, now: Timestamp) -> impl IntoView {
    let text = &messages().alerts;
    let (shape, label) = if delivery.error.is_some() { (Shape::Down, text.failed) } else { (Shape::Ok, text.delivered) };
    let first = delivery
        .first
        .map_or_else(|| text.test_message.into(), |(scope, rule, is_resolved)| messages().alert_line(&scope, rule, is_resolved));
    let more = (delivery.alerts > 1).then(|| format!(" {}", (text.and_more)(u64::from(delivery.alerts) - 1)));
    let notes = [delivery.error.map(text.delivery_error), (delivery.tries > 1).then(|| (text.attempts)(delivery.tries))];
    view! {
        <li>
            <div>
                <div class="row"><Badge shape label/><strong>{delivery.receiver}</strong><span>{first}{more}</span></div>
                <p class="dim"><TimeOfDay at=delivery.at now/>{notes.iter().flatten().map(|note| format!(" · {note}")).collect::<String>()}</p>
            </div>
        </li>
    }
}

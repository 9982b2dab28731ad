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

use super::alerts::Frame;
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_returned},
    ui::{Badge, Loaded, Moment, Panel, ReturnedProblem, Shape, drawn},
};

#[component]
pub fn Receivers() -> impl IntoView {
    let (w, returned) = (&words().alerts, use_returned());
    let page = server_fns::ask(|| (), |()| server_fns::list_receivers());
    follow_panel();
    view! {
        <PageTitle text=w.receivers/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{w.title}</h1></header>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &ReceiversPage| Some(page.frame.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: ReceiversPage) -> impl IntoView {
    let (w, now) = (&words().alerts, page.frame.now);
    let none = page.deliveries.is_empty().then(|| view! { <p class="more">{w.no_deliveries}</p> });
    let receivers = (!page.receivers.is_empty()).then(|| {
        view! { <Panel id="receivers" title=w.receivers><ul class="others">{page.receivers.into_iter().map(receiver).collect_view()}</ul></Panel> }
    });
    view! {
        <Frame at=2 frame=page.frame scope=String::new()/>
        {receivers}
        <Panel id="deliveries" title=w.deliveries>
            <ul class="others">{page.deliveries.into_iter().map(|one| delivery(one, now)).collect_view()}</ul>
            {none}
        </Panel>
    }
}

fn receiver(receiver: Receiver) -> impl IntoView {
    let w = &words().alerts;
    let mut notes = vec![(w.hears)(receiver.severity).to_owned()];
    notes.extend(receiver.ensembles.iter().map(words().access.part));
    notes.extend((!receiver.labels.is_empty()).then(|| receiver.labels.to_string()));
    notes.extend(receiver.quiet.as_deref().map(w.quiet));
    let (action, label) = (routes::test_receiver(&receiver.name).to_string(), format!("{}: {}", w.test, receiver.name));
    view! {
        <li>
            <div><div class="row"><strong>{receiver.name}</strong><span class="tag">{receiver.kind}</span></div><p class="soft">{notes.join(" · ")}</p></div>
            <form method="post" action=action><button class="btn s" aria-label=label>{w.test}</button></form>
        </li>
    }
}

fn delivery(delivery: Delivery, now: Timestamp) -> impl IntoView {
    let w = &words().alerts;
    let (shape, word) = if delivery.fault.is_some() { (Shape::Down, w.failed) } else { (Shape::Ok, w.delivered) };
    let first = delivery.first.map_or_else(|| w.test_message.into(), |(on, rule, is_resolved)| words().alert_line(&on, rule, is_resolved));
    let more = (delivery.alerts > 1).then(|| format!(" {}", (w.and_more)(u64::from(delivery.alerts) - 1)));
    let notes = [delivery.fault.map(w.fault), (delivery.tries > 1).then(|| (w.tries)(delivery.tries))];
    view! {
        <li>
            <div>
                <div class="row"><Badge shape word/><strong>{delivery.receiver}</strong><span>{first}{more}</span></div>
                <p class="dim"><Moment at=delivery.at now/>{notes.iter().flatten().map(|note| format!(" · {note}")).collect::<String>()}</p>
            </div>
        </li>
    }
}

//! Recent Kubernetes events about the ensemble's objects, with their original messages.

use leptos::{either::Either, prelude::*};
use menagerie_model::{Timestamp, ensemble::status::KubeEvent};

use super::PageState;
use crate::{
    i18n::messages,
    ui::{Ago, Icon, IconName, Mark, Panel, Shape, reactive},
};

/// Events beyond this number are collapsed.
const MAX_VISIBLE_EVENTS: usize = 8;

#[component]
pub fn Events(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let rows = reactive(move || {
        state.with(|page| match page.status.events.as_slice() {
            [] => Either::Left(view! { <li><Icon name=IconName::Info/><p class="soft">{text.no_events}</p></li> }),
            events => Either::Right(events.iter().take(MAX_VISIBLE_EVENTS).map(|event| event_row(event, page.now)).collect::<Vec<_>>()),
        })
    });
    let older = reactive(move || {
        state.with(|page| {
            let rows: Vec<_> = page.status.events.iter().skip(MAX_VISIBLE_EVENTS).map(|event| event_row(event, page.now)).collect();
            let title = (text.more)(rows.len() as u64);
            (!rows.is_empty()).then(|| view! { <details><summary class="more"><Icon name=IconName::Right/>{title}</summary><ol class="line">{rows}</ol></details> })
        })
    });
    view! {
        <Panel id="events" title=text.events note=text.events_note>
            <ol class="line recent" tabindex="0" aria-labelledby="events">{rows}</ol>
            {older}
        </Panel>
    }
}

fn event_row(event: &KubeEvent, now: Timestamp) -> impl IntoView + use<> {
    let mark = if event.warning {
        Either::Left(view! { <Mark shape=Shape::Warn/> })
    } else {
        Either::Right(view! { <Icon name=IconName::Info/> })
    };
    view! {
        <li data-s=event.warning.then_some("warn")>
            {mark}
            <p>
                <strong>{event.reason.clone()}</strong>
                " "
                <span class="soft">{event.object.clone()} ": " {event.message.clone()} " " {(messages().ensemble.event_count)(event)}</span>
            </p>
            <Ago at=event.at now/>
        </li>
    }
}

//! The Kubernetes events about the ensemble's objects.

use leptos::{either::Either, prelude::*};
use menagerie_model::{EnsembleStatus, Timestamp, ensemble::status::KubeEvent};

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::messages,
    ui::{Ago, Icon, IconName, Mark, Panel, Shape},
};

/// Events beyond this number are collapsed.
const MAX_VISIBLE_EVENTS: usize = 8;

/// How long probes may still fail after the members have begun to serve.
const PROBE_DELAY_MS: i64 = 30_000;

/// Splits the events into visible and collapsed ones. Probes fail during every start, so those are
/// collapsed once all members serve.
fn split_events(status: &EnsembleStatus) -> (Vec<&KubeEvent>, Vec<&KubeEvent>) {
    let has_started = status.members.iter().all(|member| member.state.is_serving());
    let mut visible = 0;
    status.events.iter().map(AsRef::as_ref).partition(|event: &&KubeEvent| {
        let is_probe = event.reason == "Unhealthy" && !event.message.starts_with("Liveness");
        if has_started && is_probe && event.at <= status.since.plus_ms(PROBE_DELAY_MS) {
            return false;
        }
        visible += 1;
        visible <= MAX_VISIBLE_EVENTS
    })
}

/// Recent Kubernetes events about the ensemble's objects, with their original messages.
#[component]
pub fn Events(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let rows = reactive(move || {
        state.with(|page| match page.status.events.as_slice() {
            [] => Either::Left(view! {
                <li>
                    <Icon name=IconName::Info />
                    <p class="soft">{text.no_events}</p>
                </li>
            }),
            _ => Either::Right(
                split_events(&page.status)
                    .0
                    .into_iter()
                    .map(|event| event_row(event, page.now))
                    .collect::<Vec<_>>(),
            ),
        })
    });
    let older = reactive(move || {
        state.with(|page| {
            let rows: Vec<_> = split_events(&page.status)
                .1
                .into_iter()
                .map(|event| event_row(event, page.now))
                .collect();
            let title = (text.more)(rows.len() as u64);
            (!rows.is_empty()).then(|| {
                view! {
                    <details>
                        <summary class="more">
                            <Icon name=IconName::Right />
                            {title}
                        </summary>
                        <ol class="line">{rows}</ol>
                    </details>
                }
            })
        })
    });
    view! {
        <Panel id="events" title=text.events note=text.events_note>
            <ol class="line recent" tabindex="0" aria-labelledby="events">
                {rows}
            </ol>
            {older}
        </Panel>
    }
}

fn event_row(event: &KubeEvent, now: Timestamp) -> impl IntoView + use<> {
    let mark = if event.warning {
        Either::Left(view! { <Mark shape=Shape::Warn /> })
    } else {
        Either::Right(view! { <Icon name=IconName::Info /> })
    };
    view! {
        <li data-s=event
            .warning
            .then_some(
                "warn",
            )>
            {mark} <p>
                <strong>{event.reason.clone()}</strong>
                " "
                <span class="soft">
                    {event.object.clone()} ": " {event.message.clone()} " "
                    {(messages().ensemble.event_count)(event)}
                </span>
            </p> <Ago at=event.at now />
        </li>
    }
}

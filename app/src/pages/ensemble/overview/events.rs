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

#[derive(Default)]
struct SplitEvents<'a> {
    visible: Vec<&'a KubeEvent>,
    collapsed: Vec<&'a KubeEvent>,
}

/// Splits the events into visible and collapsed ones. Probes fail during every start, so those are
/// collapsed once all members serve.
fn split_events(status: &EnsembleStatus) -> SplitEvents<'_> {
    let has_started = status.members.iter().all(|member| member.state.is_serving());
    let mut split = SplitEvents::default();
    for event in &status.events {
        let event: &KubeEvent = event.as_ref();
        let is_probe = event.reason == "Unhealthy" && !event.message.starts_with("Liveness");
        let is_from_start =
            has_started && is_probe && event.at <= status.since.plus_ms(PROBE_DELAY_MS);
        if is_from_start || split.visible.len() >= MAX_VISIBLE_EVENTS {
            split.collapsed.push(event);
        } else {
            split.visible.push(event);
        }
    }
    split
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
                    .visible
                    .into_iter()
                    .map(|event| event_row(event, page.now))
                    .collect::<Vec<_>>(),
            ),
        })
    });
    let older = reactive(move || {
        state.with(|page| {
            let rows: Vec<_> = split_events(&page.status)
                .collapsed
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
    let tone = event.warning.then_some("warn");
    view! {
        <li data-s=tone>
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

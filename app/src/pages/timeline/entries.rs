//! The list of events. Each timestamp links to the state at that time.

use leptos::prelude::*;
use menagerie_model::{
    MemberState,
    ensemble::timeline::{Entry, Event, MemberEvent},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::OperationBadge,
    i18n::messages,
    ui::{Icon, IconName, Mark, Shape, TimeOfDay},
};

#[component]
pub(super) fn EntryList(timeline: PageState, entries: Vec<Entry>) -> impl IntoView {
    let empty = entries.is_empty().then(|| view! { <p class="more">{messages().timeline.no_entries}</p> });
    view! { <ol class="line">{entries.into_iter().map(|entry| row(timeline, entry)).collect_view()}</ol>{empty} }
}

fn row(timeline: PageState, (at, event): Entry) -> impl IntoView {
    let text = (messages().timeline.event)(messages(), &event, at);
    let shape = shape(&event);
    let now = timeline.page.with_value(|page| page.now);
    let mark = shape.map_or_else(|| view! { <Icon name=icon(&event)/> }.into_any(), |shape| view! { <Mark shape/> }.into_any());
    let text = match event {
        Event::Operation(row) => {
            view! { <a href=routes::operation(&row.id).to_string()>{text}</a> " " <OperationBadge state=row.state/> }.into_any()
        }
        Event::Health { .. } => view! { <strong>{text}</strong> }.into_any(),
        Event::Kubernetes(_) | Event::Recording { .. } => view! { <span class="soft">{text}</span> }.into_any(),
        _ => text.into_any(),
    };
    view! { <li data-s=shape.map(Shape::key)><a href=timeline.url_at(Some(at))><TimeOfDay at now/></a>{mark}<p>{text}</p></li> }
}

fn shape(event: &Event) -> Option<Shape> {
    match event {
        Event::Health { health, maintenance } => Some(Shape::for_health(*health, *maintenance)),
        Event::Member { event: MemberEvent::Role(_, MemberState::Down), .. } => Some(Shape::Down),
        Event::Found(_) | Event::Spike { .. } => Some(Shape::Warn),
        Event::Unreadable => Some(Shape::Unknown),
        Event::Kubernetes(event) => event.warning.then_some(Shape::Warn),
        _ => None,
    }
}

const fn icon(event: &Event) -> IconName {
    match event {
        Event::Operation(_) => IconName::Ops,
        Event::Alert { .. } => IconName::Bell,
        Event::Resolved(_) => IconName::Check,
        Event::Size { .. } | Event::Template { .. } | Event::Settings | Event::Member { event: MemberEvent::Setting { .. }, .. } => {
            IconName::Edit
        }
        Event::Member { event: MemberEvent::Role(..), .. } => IconName::Bolt,
        Event::Member { .. } => IconName::Restart,
        _ => IconName::Info,
    }
}

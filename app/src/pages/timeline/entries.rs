//! The list of events, grouped by incident. Each timestamp links to the state at that time.

use leptos::{prelude::*, web_sys::Element};
use menagerie_model::{
    MemberState, MyId, Timestamp,
    timeline::{Entry, Event, MemberEvent},
};
use menagerie_routes as routes;
use menagerie_view::timeline::{
    TimelinePage,
    incident::{Incident, headline},
};

use super::PageState;
use crate::{
    adaptations::erased,
    components::{OperationBadge, finding_shape, member_class, zoned_time},
    i18n::messages,
    ui::{Icon, IconName, Mark, Shape},
};

/// The incidents that were opened (`true`) or closed, by their start. A refresh reuses elements by
/// position, so they can't hold this.
pub(super) type Toggled = ArcRwSignal<Vec<(Option<Timestamp>, bool)>>;

pub(super) fn entry_list(timeline: &PageState, entries: &[Entry]) -> AnyView {
    list(entries.iter().map(|entry| row(timeline, entry)).collect())
}

/// Renders the page's groups. If `is_current`, they reach to the present.
pub(super) fn group_list(timeline: &PageState, toggled: &Toggled, is_current: bool) -> AnyView {
    let rows = timeline.page.groups.iter().filter_map(|group| match group.incident {
        Some(incident) => {
            incident_row(timeline, incident, &group.entries, toggled.clone(), is_current)
        }
        None => group.entries.first().map(|entry| row(timeline, entry)),
    });
    list(rows.collect())
}

fn list(rows: Vec<AnyView>) -> AnyView {
    let empty =
        rows.is_empty().then(|| view! { <p class="more">{messages().timeline.no_entries}</p> });
    erased(view! {
        <ol class="line">{rows}</ol>
        {empty}
    })
}

fn incident_row(
    timeline: &PageState,
    incident: Incident,
    entries: &[Entry],
    toggled: Toggled,
    is_current: bool,
) -> Option<AnyView> {
    let text = messages();
    let page = &timeline.page;
    let Incident { began, ended, health, maintenance, worst_ms, .. } = incident;
    let from = began.unwrap_or(entries.last()?.0);
    let period = page.window.around(from, ended.unwrap_or(entries.first()?.0));
    let headline = headline(&incident, entries);
    let length_ms = began.zip(ended).map(|(from, to)| to.ms().abs_diff(from.ms()));
    let is_worst_brief = maintenance.is_none()
        && worst_ms > 0
        && length_ms.is_some_and(|length_ms| worst_ms < length_ms);
    let notes = [
        began.is_none().then(|| text.timeline.began_earlier.to_owned()),
        length_ms.map(|length_ms| (text.alerts.lasted)(&(text.time.duration)(length_ms))),
        is_worst_brief.then(|| {
            (text.timeline.worst_for)((text.health.label)(health), &(text.time.duration)(worst_ms))
        }),
        (is_current && ended.is_none()).then(|| text.timeline.ongoing.to_owned()),
        Some((text.timeline.entry_count)(entries.len())),
    ];
    let notes: Vec<String> = notes.into_iter().flatten().collect();
    let shape = Shape::for_health(health, maintenance);
    let logs = page.can_read_logs.then(|| {
        view! {
            <a class="btn s" href=routes::logs_in(&page.ensemble, &period).to_string()>
                {text.timeline.incident_logs}
            </a>
        }
    });
    let is_open =
        toggled.with_untracked(|toggled| match toggled.iter().rfind(|(key, _)| *key == began) {
            Some((_, was_opened)) => *was_opened,
            None => ended.is_none(),
        });
    let remember = move |details: Element| {
        toggled.update(|toggled| toggled.push((began, details.has_attribute("open"))))
    };
    Some(erased(view! {
        <li class="incident">
            <details
                open=is_open
                prop:open=is_open
                on:toggle=move |event| remember(event_target(&event))
            >
                <summary data-s=shape
                    .into_str()>
                    {zoned_time(&page.window, from)} <Mark shape /> <span class="row">
                        <strong>{text.health.status_label(health, maintenance)}</strong>
                        {headline.map(|entry| sentence(page, entry))}
                        <span class="dim">{notes.join(" · ")}</span>
                    </span> <Icon name=IconName::Right />
                </summary>
                <p class="row">
                    <a class="btn s" href=timeline.axis.url(&period)>
                        {text.timeline.zoom_to_incident}
                    </a>
                    {logs}
                </p>
                {entry_list(timeline, entries)}
            </details>
        </li>
    }))
}

/// Describes an event, and returns the member that it is about. Events record the pod, which the
/// text names only if it is the subject.
pub(super) fn describe(page: &TimelinePage, (at, event): &Entry) -> (String, Option<MyId>) {
    let text = &messages().timeline;
    let member_of =
        |pod: &str| page.members.iter().find(|(other, _)| other == pod).map(|(_, myid)| *myid);
    let myid = match event {
        Event::Member { pod, .. } => member_of(pod),
        Event::Kubernetes(event) => event.object.strip_prefix("Pod ").and_then(member_of),
        Event::Spike { myid, .. } => Some(*myid),
        _ => None,
    };
    let plain = |event: &Event| (text.event)(messages(), event, *at);
    let sentence = match (event, myid) {
        (
            Event::Kubernetes(_)
            | Event::Member { event: MemberEvent::PodDeleted | MemberEvent::PodCreated(_), .. },
            Some(myid),
        ) => (text.about_member)(myid, &plain(event)),
        (Event::Member { event, .. }, Some(myid)) => {
            plain(&Event::Member { pod: (text.member)(myid), event: event.clone() })
        }
        _ => plain(event),
    };
    (sentence, myid)
}

fn sentence(page: &TimelinePage, entry: &Entry) -> AnyView {
    let (text, myid) = describe(page, entry);
    let class = myid.map(|myid| format!("member-text {}", member_class(myid))).unwrap_or_default();
    erased(view! { <span class=class>{text}</span> })
}

fn row(timeline: &PageState, entry: &Entry) -> AnyView {
    let (at, event) = entry.clone();
    let text = sentence(&timeline.page, entry);
    let shape = shape(&event);
    let mark = match shape {
        Some(shape) => view! { <Mark shape /> }.into_any(),
        None => view! { <Icon name=icon(&event) /> }.into_any(),
    };
    let text = match event {
        Event::Operation(row) => view! {
            <a href=routes::operation(&row.id).to_string()>{text}</a>
            " "
            <OperationBadge state=row.state />
        }
        .into_any(),
        Event::Health { .. } => view! { <strong>{text}</strong> }.into_any(),
        Event::Kubernetes(_) | Event::Recording { .. } => {
            view! { <span class="soft">{text}</span> }.into_any()
        }
        _ => text,
    };
    let time = zoned_time(&timeline.page.window, at);
    erased(view! {
        <li data-s=shape.map(<&str>::from)>
            <a href=timeline.url_at(at)>{time}</a>
            {mark}
            <p>{text}</p>
        </li>
    })
}

fn shape(event: &Event) -> Option<Shape> {
    match event {
        Event::Health { health, maintenance } => Some(Shape::for_health(*health, *maintenance)),
        Event::Member { event: MemberEvent::Role(_, MemberState::Down), .. } => Some(Shape::Down),
        Event::Found(finding) => Some(finding_shape(finding)),
        Event::Spike { .. } => Some(Shape::Warn),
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
        Event::Size { .. }
        | Event::Template { .. }
        | Event::Settings
        | Event::Member { event: MemberEvent::Setting { .. }, .. } => IconName::Edit,
        Event::Member { event: MemberEvent::Role(..), .. } => IconName::Bolt,
        Event::Member { .. } => IconName::Restart,
        _ => IconName::Info,
    }
}

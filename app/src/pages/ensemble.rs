//! The ensemble page: the verdict first, then its evidence. It updates live.

mod about;
mod chain;
mod findings;
mod header;
mod members;
mod spare_volumes;
mod verdict;

use leptos::{either::Either, prelude::*, task::spawn_local};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName, EnsemblePage, Health, Member, Timestamp,
    audit::AuditQuery,
    ensemble::{
        log_page::{LogPage, LogQuery},
        status::KubeEvent,
        timeline::TimelineQuery,
    },
    live::LiveUpdate,
    operation::{OperationRow, page::OperationQuery},
    package::ActionRow,
    znode::ZnodeQuery,
};
use menagerie_routes as routes;

use self::{about::About, chain::OwnerChain, findings::Findings, header::Header, members::Members, spare_volumes::SpareVolumes, verdict::Verdict};
use crate::{
    components::{Forbidden, LogLine, OperationBadge, PageTitle},
    i18n::messages,
    server_fns,
    state::{Announcer, remember, subscribe, use_announcer, use_ensemble_name, use_live},
    ui::{Ago, Icon, IconName, Loaded, Mark, Note, Panel, Shape, reactive},
};

/// The state that this page's components show: the latest update, marked as unknown while the stream is lost.
type PageState = Signal<EnsemblePage>;

#[component]
pub fn Ensemble() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_ensemble);
    view! {
        <PageTitle text=move || name.with(|n| format!("{}/{}", n.namespace, n.name))/>
        <Loaded resource=page now=|page: &EnsemblePage| Some(page.now) view=|page| view! { <Body page/> }/>
    }
}

#[component]
fn Body(page: EnsemblePage) -> impl IntoView {
    let live = use_live();
    let announcer = use_announcer();
    let stream = routes::ensemble_events(&page.status.name);
    let name = page.status.name.clone();
    Effect::new(move |_| remember(&name));
    let latest = RwSignal::new(page);
    let is_gone = RwSignal::new(false);
    subscribe(stream, move |update: LiveUpdate<EnsemblePage>| match update {
        LiveUpdate::Page(page) => {
            announce(&latest.read_untracked(), &page, announcer);
            is_gone.set(false);
            latest.set(*page);
        }
        LiveUpdate::Gone => is_gone.set(true),
        _ => {}
    });
    let state = Memo::new(move |_| live.lost_since().map_or_else(|| latest.get(), |since| latest.get().unknown_since(since)));
    let state = Signal::from(state);
    let name = latest.with_untracked(|page| page.status.name.to_string());
    let operations = routes::operations(&OperationQuery { ensemble: name, ..OperationQuery::default() }).to_string();
    let cluster = latest.with_untracked(|page| page.status.name.cluster.clone());
    let forbidden = Memo::new(move |_| latest.with(|page| page.forbidden.clone()));
    view! {
        <div class="view ensemble-page" class:over=move || is_gone.get()>
            {move || {
                let operations = operations.clone();
                let action = ViewFn::from(move || view! { <a class="btn s" href=operations.clone()>{messages().ensemble.operations}</a> });
                is_gone.get().then(|| view! { <Note shape=Shape::Unknown title=messages().shell.gone detail="" action/> })
            }}
            {move || view! { <Forbidden cluster=cluster.clone() missing=forbidden.get()/> }}
            <Header state/>
            <Verdict state/>
            <Tabs state/>
            <Findings state/>
            <CrashLog state/>
            <Members state/>
            <SpareVolumes state/>
            <div class="two">
                <div class="stack gap">
                    <Events state/>
                    <Operations state/>
                    <PlatformActions state/>
                </div>
                <div class="stack gap">
                    <OwnerChain state/>
                    <About state/>
                </div>
            </div>
        </div>
    }
}

fn announce(before: &EnsemblePage, after: &EnsemblePage, announcer: Announcer) {
    let text = messages();
    let status = &after.status;
    if (before.status.health, before.status.maintenance) == (status.health, status.maintenance) {
        return;
    }
    let name = format!("{}/{}", status.name.namespace, status.name.name);
    match status.health {
        Health::NoQuorum if status.maintenance.is_none() => announcer.alert((text.health.announce_lost)(&name)),
        _ => announcer.announce((text.health.announce)(&name, &(text.verdict)(status, after.now).headline)),
    }
}

/// Tabs that link to this page's sections and to the ensemble's other pages.
#[component]
fn Tabs(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let name = state.with_untracked(|page| page.status.name.clone());
    let znodes = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    let clients = routes::clients(&name).to_string();
    let logs = routes::logs(&name, &LogQuery::default()).to_string();
    let audit = routes::audit(&AuditQuery { ensemble: name.to_string(), ..AuditQuery::default() }).to_string();
    let members = reactive(move || state.with(|page| page.status.members.len().to_string()));
    let events = reactive(move || state.with(|page| page.status.events.len().to_string()));
    let alerts = reactive(move || state.with(|page| (page.alerts > 0).then(|| page.alerts.to_string())));
    let count = move || reactive(move || state.with(|page| page.status.znodes.map(thousands)));
    view! {
        <nav class="tabs" aria-label=text.sections>
            <a href="#main" rel="external" aria-current="page">{text.overview}</a>
            <a href="#members" rel="external">{text.members} " " <span class="count">{members}</span></a>
            <a href="#events" rel="external">{text.events} " " <span class="count">{events}</span></a>
            {reactive(move || state.with(|page| page.can_read_znodes).then(|| view! { <a href=znodes.clone()>{messages().shell.znodes} " " <span class="count">{count()}</span></a> }))}
            {reactive(move || state.with(|page| page.can_read_znodes).then(|| view! { <a href=clients.clone()>{messages().clients.title}</a> }))}
            <a href=routes::timeline(&name, &TimelineQuery::default()).to_string()>{messages().timeline.title}</a>
            <a href=routes::alerts(&name.to_string()).to_string()>{messages().alerts.title} " " <span class="count">{alerts}</span></a>
            {reactive(move || state.with(|page| page.can_read_logs).then(|| view! { <a href=logs.clone()>{messages().logs.title}</a> }))}
            <a href=routes::backups(&name).to_string()>{messages().backups.title}</a>
            <a href="#operations" rel="external">{text.operations}</a>
            {reactive(move || state.with(|page| page.can_read_audit).then(|| view! { <a href=audit.clone()>{messages().shell.audit}</a> }))}
        </nav>
    }
}

/// Events beyond this number are collapsed.
const MAX_VISIBLE_EVENTS: usize = 8;

/// Recent Kubernetes events about the ensemble's objects, with their original messages.
#[component]
fn Events(state: PageState) -> impl IntoView {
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

/// The newest operations on this ensemble.
#[component]
fn Operations(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let name = state.with_untracked(|page| page.status.name.to_string());
    let list_url = routes::operations(&OperationQuery { ensemble: name, ..OperationQuery::default() }).to_string();
    let rows = reactive(move || {
        state.with(|page| match page.operations.as_slice() {
            [] => Either::Left(view! { <li><Icon name=IconName::Info/><p class="soft">{text.no_operations}</p></li> }),
            rows => Either::Right(rows.iter().map(|row| operation_row(row, page.now)).collect::<Vec<_>>()),
        })
    });
    view! {
        <Panel id="operations" title=text.operations>
            <ol class="line">{rows}</ol>
            <p class="more"><a href=list_url>{text.all_operations}</a></p>
        </Panel>
    }
}

fn operation_row(row: &OperationRow, now: Timestamp) -> impl IntoView + use<> {
    view! {
        <li>
            <Icon name=IconName::Ops/>
            <p>
                <a href=routes::operation(&row.id).to_string()>{(messages().operation.action)(row)}</a>
                " "
                <span class="soft">{row.requested_by.clone()}</span>
                " "
                <OperationBadge state=row.state/>
            </p>
            <Ago at=row.requested_at now/>
        </li>
    }
}

/// OpenSaola's actions on this ensemble. Renders nothing if there are none.
#[component]
fn PlatformActions(state: PageState) -> impl IntoView {
    let text = &messages().package;
    reactive(move || {
        state.with(|page| {
            let rows: Vec<_> = page.actions.iter().map(|action| action_row(action, page.now)).collect();
            (!rows.is_empty()).then(|| {
                view! {
                    <Panel id="actions" title=text.history>
                        <ol class="line">{rows}</ol>
                        <p class="more"><a href=routes::packages().to_string()>{text.all_actions}</a></p>
                    </Panel>
                }
            })
        })
    })
}

fn action_row(action: &ActionRow, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().package;
    let state = text.action_state(action);
    let collected = action.is_collected.then(|| format!(", {}", text.collected));
    view! {
        <li>
            <Icon name=IconName::Ops/>
            <p>
                <strong>{action.baseline.clone()}</strong>
                " "
                <span class="soft">{action.name.clone()} ": " {state} {collected}</span>
                {action.messages.iter().map(|step| view! { <span class="soft small">" " {step.clone()}</span> }).collect::<Vec<_>>()}
            </p>
            {action.at.map(|at| view! { <Ago at now/> })}
        </li>
    }
}

const MAX_CRASH_LOG_LINES: usize = 6;

/// The log tail of the first crashed member. It reloads after each restart.
///
/// The lines load after the page, so without scripts there is only a link.
#[component]
fn CrashLog(state: PageState) -> impl IntoView {
    let crash = |member: &Member| {
        let facts = member.facts.as_ref().filter(|facts| facts.exit_code.is_some() && !facts.terminating && !member.state.is_serving())?;
        Some((member.pod.clone(), facts.restarts, facts.reason.clone()))
    };
    let name = state.with_untracked(|page| page.status.name.clone());
    let crashed = Memo::new(move |_| state.with(|page| page.status.members.iter().find_map(crash).filter(|_| page.can_read_logs)));
    let logs = RwSignal::new(None);
    let ensemble = name.clone();
    Effect::new(move |_| {
        if let Some((pod, ..)) = crashed.get() {
            let page = server_fns::get_logs(ensemble.clone(), LogQuery { pod, ..LogQuery::default() });
            spawn_local(async move { drop(logs.try_set(page.await.ok())) });
        }
    });
    reactive(move || crashed.get().map(|(pod, ..)| logs.with(|page| crash_log_panel(&name, pod, page.as_ref()))))
}

fn crash_log_panel(name: &EnsembleName, pod: String, page: Option<&LogPage>) -> impl IntoView + use<> {
    let text = &messages().logs;
    let lines = page.map(|page| {
        let last = page.entries.iter().take(MAX_CRASH_LOG_LINES).rev().filter(|entry| entry.pod == pod);
        last.map(|entry| view! { <LogLine entry=entry.clone() now=page.read_at/> }).collect_view()
    });
    let title = (text.last_lines)(&pod);
    let href = routes::logs(name, &LogQuery { pod, ..LogQuery::default() }).to_string();
    let end = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{text.show}</a> });
    view! { <Panel id="last-lines" title end><ol class="log">{lines}</ol></Panel> }
}

//! An ensemble's overview: the verdict first, then its evidence. It updates live.

mod about;
mod chain;
mod connect;
mod findings;
mod frame;
mod header;
mod member_menu;
mod members;
mod spare_volumes;
mod tabs;
mod tenant;
mod verdict;
mod waiting;

use leptos::{either::Either, prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleKind, EnsembleName, EnsembleStatus, Member, Timestamp,
    ensemble::status::KubeEvent,
    opensaola::ActionRow,
    operations::{OperationRow, query::OperationQuery},
};
use menagerie_routes as routes;
use menagerie_view::ensemble::{
    logs::{LogPage, LogQuery},
    page::EnsemblePage,
};

use self::{
    about::About, chain::OwnerChain, findings::Findings, members::Members,
    spare_volumes::SpareVolumes, verdict::Verdict, waiting::WaitingRequests,
};
use crate::{
    adaptations::{erased, reactive},
    components::{Forbidden, LogLine, OperationBadge, OverviewCharts, PageTitle},
    i18n::messages,
    server_fns,
    state::{Frame, use_ensemble_name, use_frame},
    ui::{Ago, Icon, IconName, Loaded, Mark, Panel, Shape},
};

pub use self::{
    connect::Connect,
    frame::{EnsembleFrame, OperationFrame},
};

/// The state that this page's components show: the latest update, marked as unknown while the
/// stream is lost.
type PageState = Signal<EnsemblePage>;

#[component]
pub fn Ensemble() -> impl IntoView {
    let name = use_ensemble_name();
    // The frame sets the clock, because its data may be old by now.
    let body = use_frame().map(|frame| {
        view! {
            <Loaded
                resource=frame.page
                now=|_: &EnsemblePage| None
                view=move |page| view! { <Body frame page /> }
            />
        }
    });
    view! {
        <PageTitle text=move || name.with(|n| format!("{}/{}", n.namespace, n.name)) />
        {body}
    }
}

#[component]
fn Body(frame: Frame, page: EnsemblePage) -> impl IntoView {
    let name = page.status.name.clone();
    let cluster = name.cluster.clone();
    let has_objects = name.kind().has_pods();
    let is_tenant = match name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => false,
        EnsembleKind::Tenant => true,
    };
    let state = frame.follow(page);
    let forbidden = Memo::new(move |_| state.with(|page| page.forbidden.clone()));
    view! {
        <div
            class="view ensemble-page"
            class:over=move || frame.is_gone.try_get().unwrap_or_default()
        >
            {reactive(move || {
                view! { <Forbidden cluster=cluster.clone() missing=forbidden.get() /> }
            })}
            <WaitingRequests state />
            <Verdict state />
            <Findings state />
            {if is_tenant {
                tenant::render_tenant(state)
            } else {
                erased(
                    view! {
                        <CrashLog state />
                        <Members state />
                        <SpareVolumes state />
                        <OverviewCharts name />
                        <Connect state />
                    },
                )
            }}
            <div class:two=has_objects>
                {has_objects
                    .then(|| {
                        view! {
                            <div class="stack gap">
                                <Events state />
                                <Operations state />
                                <PlatformActions state />
                            </div>
                        }
                    })} <div class="stack gap">
                    <OwnerChain state />
                    <About state />
                </div>
            </div>
        </div>
    }
}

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
fn Events(state: PageState) -> impl IntoView {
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

/// The newest operations on this ensemble.
#[component]
fn Operations(state: PageState) -> impl IntoView {
    let text = &messages().ensemble;
    let list_url = state.with_untracked(|page| {
        routes::ensemble_operations(&page.status.name, &OperationQuery::default()).to_string()
    });
    let rows = reactive(move || {
        state.with(|page| match page.operations.as_slice() {
            [] => Either::Left(view! {
                <li>
                    <Icon name=IconName::Info />
                    <p class="soft">{text.no_operations}</p>
                </li>
            }),
            rows => Either::Right(
                rows.iter().map(|row| operation_row(row, page.now)).collect::<Vec<_>>(),
            ),
        })
    });
    view! {
        <Panel id="operations" title=text.operations>
            <ol class="line">{rows}</ol>
            <p class="more">
                <a href=list_url>{text.all_operations}</a>
            </p>
        </Panel>
    }
}

fn operation_row(row: &OperationRow, now: Timestamp) -> impl IntoView + use<> {
    view! {
        <li>
            <Icon name=IconName::Ops />
            <p>
                <a href=routes::operation(&row.id)
                    .to_string()>{(messages().excerpts.operation_summary)(row)}</a>
                " "
                <OperationBadge state=row.state />
            </p>
            <Ago at=row.requested_at now />
        </li>
    }
}

/// OpenSaola's actions on this ensemble. Renders nothing if there are none.
#[component]
fn PlatformActions(state: PageState) -> impl IntoView {
    let text = &messages().package;
    reactive(move || {
        state.with(|page| {
            let rows: Vec<_> =
                page.actions.iter().map(|action| action_row(action, page.now)).collect();
            (!rows.is_empty()).then(|| {
                view! {
                    <Panel id="actions" title=text.history>
                        <ol class="line">{rows}</ol>
                        <p class="more">
                            <a href=routes::packages().to_string()>{text.all_actions}</a>
                        </p>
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
            <Icon name=IconName::Ops />
            <p>
                <strong>{action.baseline.clone()}</strong>
                " "
                <span class="soft">{action.name.clone()} ": " {state} {collected}</span>
                {action
                    .messages
                    .iter()
                    .map(|step| view! { <span class="soft small">" " {step.clone()}</span> })
                    .collect::<Vec<_>>()}
            </p>
            {action.at.map(|at| view! { <Ago at now /> })}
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
        let facts = member.facts.as_deref().filter(|facts| {
            facts.exit_code.is_some() && !facts.terminating && !member.state.is_serving()
        })?;
        Some((member.pod.clone(), facts.restarts, facts.reason.clone()))
    };
    let name = state.with_untracked(|page| page.status.name.clone());
    let crashed = Memo::new(move |_| {
        state.with(|page| {
            if page.can_read_logs { page.status.members.iter().find_map(crash) } else { None }
        })
    });
    let logs = RwSignal::new(None);
    let ensemble = name.clone();
    Effect::new(move |_| {
        if let Some((pod, ..)) = crashed.get() {
            let page =
                server_fns::get_logs(ensemble.clone(), LogQuery { pod, ..LogQuery::default() });
            spawn_local(async move { drop(logs.try_set(page.await.ok())) });
        }
    });
    reactive(move || {
        crashed.get().map(|(pod, ..)| logs.with(|page| crash_log_panel(&name, pod, page.as_ref())))
    })
}

fn crash_log_panel(
    name: &EnsembleName,
    pod: String,
    page: Option<&LogPage>,
) -> impl IntoView + use<> {
    let text = &messages().logs;
    let lines = page.map(|page| {
        let last =
            page.entries.iter().take(MAX_CRASH_LOG_LINES).rev().filter(|entry| entry.pod == pod);
        last.map(|entry| view! { <LogLine entry=entry.clone() now=page.read_at /> }).collect_view()
    });
    let title = (text.last_lines)(&pod);
    let href = routes::logs(name, &LogQuery { pod, ..LogQuery::default() }).to_string();
    let end = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {text.show}
            </a>
        }
    });
    view! {
        <Panel id="last-lines" title end>
            <ol class="log">{lines}</ol>
        </Panel>
    }
}

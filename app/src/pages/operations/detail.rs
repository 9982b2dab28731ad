//! The operation page: what it is waiting for, its steps with their evidence, and who requested it
//! and why. It updates live or, without scripts, reloads while the operation is open.

mod data;
mod details;
mod header;
mod steps;

use leptos::prelude::*;
use menagerie_model::{
    actions::ActionKind,
    ensemble::{finding::Finding, operator_problem::OperatorProblem},
    operations::{OperationState, StepState},
};
use menagerie_routes as routes;
use menagerie_view::{live::LiveUpdate, operations::OperationPage};

use self::{details::Details, header::Header, steps::Steps};
use crate::{
    adaptations::{erased, memo, reactive},
    components::{MemberCards, PageTitle, VerdictPanel, values_to_deploy},
    i18n::{messages, punctuation},
    pages::ensemble::overview::{Connect, OperationFrame},
    server_fns,
    state::{subscribe, use_announcer, use_form_error, use_live, use_operation_id},
    ui::{FormErrorNote, Loaded, Shape},
};

/// The state that this page's components show.
type PageState = Signal<OperationPage>;

/// Reloads the page every five seconds. Used only inside `<noscript>`.
const RELOAD: &str = r#"<meta http-equiv="refresh" content="5">"#;

#[component]
pub fn Operation() -> impl IntoView {
    let id = use_operation_id();
    let page = server_fns::page_resource(move || id.get(), server_fns::get_operation);
    view! {
        <Loaded
            resource=page
            now=|page: &OperationPage| Some(page.now)
            view=|page| view! { <Body page /> }
        />
    }
}

#[component]
fn Body(page: OperationPage) -> impl IntoView {
    let live = use_live();
    let announcer = use_announcer();
    let form_error = use_form_error().get_untracked();
    let row = page.operation.row.clone();
    let title = format!(
        "{} {}/{}",
        (messages().operation.action)(&row),
        row.ensemble.namespace,
        row.ensemble.name
    );
    let is_open = row.state.is_open();
    let latest = RwSignal::new(page);
    subscribe(routes::operation_events(&row.id), move |update: LiveUpdate<OperationPage>| {
        if let LiveUpdate::Page(page) = update {
            let headline = messages().operation.headline;
            let after = headline(&page.operation);
            if headline(&latest.read_untracked().operation) != after {
                announcer.announce(after);
            }
            latest.set(*page);
        }
    });
    let state: PageState = Signal::from(Memo::new(move |_| match live.lost_since() {
        Some(since) => latest.get().unknown_since(since),
        None => latest.get(),
    }));
    let frame = Signal::derive(move || state.with(|page| page.frame.as_deref().cloned()));
    let verdict = if row.action.is_data() {
        erased(reactive(move || state.with(data::verdict)))
    } else {
        erased(view! { <Verdict state /> })
    };
    view! {
        <PageTitle text=title />
        <OperationFrame name=row.ensemble page=frame />
        <div class="view operation-page">
            {is_open.then(|| view! { <noscript inner_html=RELOAD></noscript> })} <Header state />
            <FormErrorNote error=form_error /> {verdict} <Created state /> <AwaitedValues state />
            <div class="cols">
                <Steps state />
                <Details state />
            </div>
        </div>
    }
}

/// Repeats the plan's values while the operation waits for them.
#[component]
fn AwaitedValues(state: PageState) -> impl IntoView {
    let values = memo(move || {
        state.with(|page| {
            let operation = &page.operation;
            let wait =
                operation.steps.iter().find(|record| record.step.deployed_replicas().is_some())?;
            if operation.row.state.is_open() && wait.state != StepState::Done {
                operation.plan.values_to_deploy()
            } else {
                None
            }
        })
    });
    reactive(move || values().map(values_to_deploy))
}

/// Ends a successful creation with the way to connect, as long as the ensemble exists.
#[component]
fn Created(state: PageState) -> impl IntoView {
    let is_created = memo(move || {
        state.with(|page| {
            let row = &page.operation.row;
            row.action == ActionKind::Create
                && row.state == OperationState::Succeeded
                && page.frame.is_some()
        })
    });
    reactive(move || {
        if !is_created() {
            return None;
        }
        let page = state.with_untracked(|page| page.frame.clone())?;
        Some(view! { <Connect state=Signal::stored(*page) /> })
    })
}

/// The operation's verdict: what it is waiting for or where it stopped, the effect on the quorum,
/// and the members' current state.
#[component]
fn Verdict(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    reactive(move || {
        state.with(|page| {
            let operation = &page.operation;
            let done = operation.row.done.to_string();
            let steps = operation.row.steps.to_string();
            let detail = (text.detail)(operation, page.now);
            let quorum = page
                .status
                .as_ref()
                .map(|status| (text.quorum_text)(status, operation.row.state.is_open()));
            let stall_note = operator_problem(page).map(text.operator_idle);
            let faults = faults(page)
                .map(|faults| (faults, routes::ensemble(&operation.row.ensemble).to_string()));
            let bar = page.status.as_ref().map(|status| status.quorum_bar.clone());
            let members = page.status.as_ref().map(|status| status.members.clone());
            let now = page.now;
            let remedy = page.recovery.map(|action| {
                (
                    routes::action(&operation.row.ensemble, action).to_string(),
                    (messages().plan.action_title)(action),
                )
            });
            let explanation = move || {
                let quorum = quorum.clone().map(|quorum| {
                    view! {
                        <p class="next">
                            <strong>{text.quorum}</strong>
                            {punctuation().space}
                            {quorum}
                        </p>
                    }
                });
                let stall_note =
                    stall_note.clone().map(|stall_note| view! { <p class="next">{stall_note}</p> });
                let faults = faults.clone().map(|(faults, href)| {
                    let link = view! { <a href=href>{text.to_remedies}</a> };
                    view! { <p class="next">{faults}{link}</p> }
                });
                let remedy = remedy.clone().map(|(href, label)| {
                    view! {
                        <p class="next">
                            <a class="btn primary" href=href>
                                {label}
                            </a>
                        </p>
                    }
                });
                view! {
                    <p>{detail.clone()}</p>
                    {faults}
                    {stall_note}
                    {quorum}
                    {remedy}
                }
            };
            let footer = move || {
                let member_list =
                    members.clone().map(|members| view! { <MemberCards members now /> });
                view! {
                    <progress
                        max=steps.clone()
                        value=done.clone()
                        aria-label=text.progress
                    ></progress>
                    {member_list}
                }
            };
            let spin = operation.row.state == OperationState::Running;
            view! {
                <VerdictPanel
                    shape=Shape::from(operation.row.state)
                    spin
                    headline=(text.headline)(operation)
                    bar
                    explanation
                    footer
                />
            }
        })
    })
}

/// Describes the known reasons why members don't serve, while the operation may be waiting for
/// them.
fn faults(page: &OperationPage) -> Option<String> {
    let text = &messages().finding;
    if !page.operation.row.state.is_open() {
        return None;
    }
    let status = page.status.as_ref()?;
    let causes: Vec<&Finding> =
        status.findings.iter().filter(|finding| finding.is_root_cause()).collect();
    (!causes.is_empty())
        .then(|| text.join_facts(&causes, page.now) + punctuation().space.unwrap_or_default())
}

/// Returns the operator problem that keeps a running operation waiting, if there is one.
fn operator_problem(page: &OperationPage) -> Option<&OperatorProblem> {
    if page.operation.row.state != OperationState::Running {
        return None;
    }
    let findings = page.status.as_ref()?.findings.iter();
    findings
        .filter_map(|finding| match finding {
            Finding::Owner { problem, .. } => problem.stalled_object().map(|_| problem),
            _ => None,
        })
        .next()
}

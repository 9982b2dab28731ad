//! The plan review that the action pages share: a summary, the steps with the quorum during each,
//! the writes, the guards and the confirmation form. It also detects changes to the state that the
//! plan is based on.

mod bulk;
mod command;
mod confirm;
mod drift;
mod page;
mod summary;

pub use self::page::{Confirming, plan_page, use_confirming};
use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, PlannedStep, Write};
use menagerie_routes as routes;
use menagerie_routes::Href;

use self::{
    confirm::Confirm,
    drift::Drift,
    summary::{Summary, describe_plan},
};
use crate::{
    adaptations::erased,
    components::{PolicyChecks, QuorumBarView},
    i18n::messages,
    state::{use_clock, use_frame},
    ui::{Ago, CopyButton, FormErrorNote, Icon, IconName, Note, Panel, Shape},
};

pub use self::{bulk::BulkPlanView, confirm::HiddenFields};

/// The URLs and extra fields of a plan's confirmation form.
#[derive(Clone, Debug)]
pub struct PlanForm {
    /// The URL that the form posts to.
    pub action: Href,
    /// The URL that computes the same plan again.
    pub replan: Href,
    /// The URL that leaves without changing anything.
    pub cancel: Href,
    /// The name that the user must type to confirm, if any: the ensemble's or a pod's.
    pub confirm_name: Option<String>,
    /// Hidden fields to submit along with the plan's own.
    pub hidden: HiddenFields,
}

#[component]
pub fn PlanView(
    plan: Plan,
    plan_form: PlanForm,
    confirming: Confirming,
    /// A choice of alternative plans, shown below the summary.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    let Confirming { reason, replan, .. } = confirming;
    use_clock().sync(plan.planned_at);
    let drift = Drift::watch(&plan);
    let is_empty = plan.steps.is_empty();
    let guards = checks(&plan);
    let confirm = view! {
        <Confirm
            plan=plan.clone()
            plan_form=plan_form.clone()
            reason
            is_outdated=drift.is_outdated
        />
    };
    let body = if is_empty {
        view! { <div class="stack gap">{guards} {confirm}</div> }.into_any()
    } else {
        view! {
            <div class="cols">
                <div class="stack">
                    {plan.values_to_deploy().map(values_to_deploy)} {steps_and_writes(&plan)}
                </div>
                <aside class="stack">{guards} {confirm}</aside>
            </div>
        }
        .into_any()
    };
    view! {
        <div class="view plan-page">
            <Header
                plan=plan.clone()
                replan_url=plan_form.replan
                is_outdated=drift.is_outdated
                replan
            />
            <FormErrorNote error=confirming.error() />
            <Summary plan drift />
            {children.map(|choice| choice())}
            {body}
        </div>
    }
}

/// A plan without its form, for the people who decide a request.
#[component]
pub fn PlanPreview(plan: Plan) -> impl IntoView {
    let verdict = view! {
        <Note
            shape=Shape::from(plan.verdict)
            title=(messages().plan.verdict)(&plan)
            detail=describe_plan(&plan)
        />
    };
    let checks = checks(&plan);
    let steps = (!plan.steps.is_empty()).then(|| steps_and_writes(&plan));
    view! {
        {verdict}
        {checks}
        {steps}
    }
}

/// Renders the checks of the policies, then the plan's own. A policy's refusal is also a guard, but
/// is shown only once.
fn checks(plan: &Plan) -> AnyView {
    let mut guards: Vec<Guard> = plan.own_guards().cloned().collect();
    // The plan's own order is part of its fingerprint, so it can't change.
    guards.sort_by_key(|guard| (guard.outcome, !guard.fact.is_permanent()));
    erased(view! {
        <PolicyChecks decision=plan.policy.clone() />
        <Guards guards />
    })
}

/// A plan's guards, blocking ones first.
#[component]
fn Guards(guards: Vec<Guard>) -> impl IntoView {
    let text = &messages().plan;
    let note = (text.guards_note)(&guards);
    let rows = guards.into_iter().map(guard_row).collect_view();
    view! {
        <Panel id="guards" title=text.guards note=note>
            <ul class="guards">{rows}</ul>
        </Panel>
    }
}

fn guard_row(guard: Guard) -> AnyView {
    let text = &messages().plan;
    let is_unchecked = guard.outcome == GuardOutcome::Passes && guard.fact.is_unchecked();
    let shape = if is_unchecked { Shape::Unknown } else { super::outcome_shape(guard.outcome) };
    let running = match &guard.fact {
        GuardFact::NoOtherOperation { running: Some(id) } => {
            Some((routes::operation(id).to_string(), text.running))
        }
        _ => None,
    };
    super::check_row(
        shape,
        Explained {
            title: (text.guard)(&guard.fact),
            detail: (text.guard_note)(&guard.fact).unwrap_or_default(),
        },
        running,
    )
}

/// A plan's header: its title, its age, and a link that plans again.
#[component]
fn Header(
    plan: Plan,
    replan_url: Href,
    is_outdated: Signal<bool>,
    replan: Callback<()>,
) -> impl IntoView {
    let text = &messages().plan;
    let (prefix, suffix) = (text.title)(&plan);
    let name = plan.ensemble;
    let on_replan = move |ev: leptos::ev::MouseEvent| {
        ev.prevent_default();
        replan.run(());
    };
    let title = view! {
        {prefix}
        " "
        <span class="dim">{name.namespace} "/"</span>
        {name.name}
        " "
        {suffix}
    };
    let heading = if use_frame().is_some() {
        erased(view! { <h2 class="page-title">{title}</h2> })
    } else {
        erased(view! {
            <h1>{title}</h1>
            <span class="tag">{name.cluster}</span>
        })
    };
    view! {
        <header class="row">
            {heading} <span class="row end">
                <span class="dim">
                    {text.planned} " " <Ago at=plan.planned_at now=plan.planned_at />
                </span>
                <a
                    class="btn s"
                    class:primary=is_outdated
                    href=replan_url.to_string()
                    on:click=on_replan
                >
                    {text.refresh}
                </a>
            </span>
        </header>
    }
}

/// Renders the steps with the quorum during each, and the writes. A data operation has only steps.
fn steps_and_writes(plan: &Plan) -> AnyView {
    let text = &messages().plan;
    let is_on_members = plan.intent.data().is_none();
    let note = if is_on_members { text.steps_note } else { "" };
    let rows = plan.steps.iter().map(|planned| step_row(planned, is_on_members)).collect_view();
    let steps = plan.steps.len() as u16;
    let writes = is_on_members.then(|| plan.writes.clone());
    let writes = writes.map(|writes| view! { <Writes writes steps /> });
    erased(view! {
        <Panel id="steps" title=text.steps note=note>
            <ol class="steps">{rows}</ol>
        </Panel>
        {writes}
    })
}

fn step_row(planned: &PlannedStep, is_on_members: bool) -> AnyView {
    let text = &messages().plan;
    let (step, note) = ((text.step)(&planned.step), (text.step_note)(&planned.step));
    let forecast = is_on_members.then(|| forecast(planned.clone()));
    erased(view! {
        <li>
            <span class="mk"></span>
            <span class="what">{step}</span>
            {forecast}
            <p class="sub">{note}</p>
        </li>
    })
}

/// Renders a step's estimated time, and the quorum meanwhile.
fn forecast(planned: PlannedStep) -> impl IntoView {
    let text = &messages().plan;
    let margin = (text.survives)(&planned.during);
    // Without voters, there is no bar to render.
    let bar = (!planned.during.voters.is_empty())
        .then(|| view! { <QuorumBarView bar=planned.during.clone() /> });
    view! {
        <span class="sv">
            <span class="t">
                {(messages().time.duration)(u64::from(planned.estimate_s) * 1000)}
            </span>
            {bar}
            <b>{margin}</b>
        </span>
    }
}

/// Renders the lines that the user has to commit.
pub fn values_to_deploy(values: String) -> AnyView {
    let text = &messages().plan;
    let button = view! { <CopyButton text=values.clone() /> };
    erased(view! {
        <Panel id="values" title=text.values>
            <div class="body stack">
                <pre class="code" tabindex="0" role="group" aria-labelledby="values">
                    {values}
                </pre>
                <p class="soft">{text.values_note}</p>
                <div class="row">{button}</div>
            </div>
        </Panel>
    })
}

/// Diffs with more lines than this start collapsed.
const MAX_EXPANDED_LINES: usize = 30;

/// A plan's writes as diffs, in step order.
#[component]
fn Writes(writes: Vec<Write>, steps: u16) -> impl IntoView {
    let text = &messages().plan;
    let note = (text.writes_count)(writes.len() as u64);
    let lines = writes.into_iter().map(|write| write_diff(write, steps)).collect_view();
    view! {
        <Panel id="writes" title=text.writes note=note>
            <div class="diff" role="group" aria-labelledby="writes" tabindex="0">
                {lines}
            </div>
            <footer class="more">
                <span>{text.writes_note}</span>
            </footer>
        </Panel>
    }
}

fn write_diff(write: Write, steps: u16) -> impl IntoView {
    let text = &messages().plan;
    let title = (text.in_step)(&write.object, write.step + 1, steps);
    let is_short = write.lines.len() <= MAX_EXPANDED_LINES;
    let length = (!is_short).then(|| (text.lines)(write.lines.len() as u64));
    let deletion = write.deleted_uid().map(|uid| vec![DiffLine::Same((text.deletes_object)(uid))]);
    let lines = deletion.unwrap_or(write.lines).into_iter().map(diff_line).collect_view();
    view! {
        <details open=is_short>
            <summary>
                <Icon name=IconName::Right />
                <span>{title}</span>
                <span class="dim">{length}</span>
            </summary>
            <div class="lines">{lines}</div>
        </details>
    }
}

/// Renders one line of a diff.
pub fn diff_line(line: DiffLine) -> impl IntoView {
    let (class, text) = match line {
        DiffLine::Same(text) => ("", text),
        DiffLine::Added(text) => ("a", text),
        DiffLine::Removed(text) => ("d", text),
    };
    view! { <span class=class>{text}</span> }
}

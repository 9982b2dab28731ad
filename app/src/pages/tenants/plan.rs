//! The review of a tenant's change, with the form that confirms it.

use leptos::prelude::*;
use menagerie_model::{
    error::AppError,
    self_service::policy::PolicyDecision,
    tenants::{IsolationFact, TenantChange, secret_name},
    znodes::escape_invisible,
};
use menagerie_routes::Href;
use menagerie_view::tenants::{ClosingPlan, TenantPlan};

use crate::{
    adaptations::erased,
    components::{
        PolicyChecks, ReasonField, SubmitFields, check_row, connected_clients, submit_label,
    },
    i18n::messages,
    ui::{Note, Panel, Shape},
};

/// The form posts to `action`, and `cancel` leads back to the input.
pub fn render_plan(plan: &TenantPlan, action: &Href, cancel: &Href) -> AnyView {
    let text = &messages().tenants;
    let labels = &messages().ensemble.tenant;
    let title = (text.title)(&plan.change);
    let facts = [
        (labels.title, Some(plan.name.to_string())),
        (labels.host, Some(plan.host.to_string())),
        (labels.chroot, Some(plan.chroot.to_string())),
        (labels.secret, Some(format!("{}/{}", plan.name.namespace, secret_name(&plan.name)))),
        (labels.quota, Some((text.quota)(plan.quota))),
        (text.existing, plan.used.map(text.quota)),
    ];
    let facts: Vec<_> = facts
        .into_iter()
        .filter_map(|(label, value)| {
            Some(view! {
                <dt>{label}</dt>
                <dd>{value?}</dd>
            })
        })
        .collect();
    let effect = (text.planned_effect)(plan);
    let connected =
        plan.connected.as_ref().map(|connected| connected_clients(text.still_connected, connected));
    let isolation = (!plan.isolation.is_empty()).then(|| render_isolation(&plan.isolation));
    let checks = view! { <PolicyChecks decision=plan.policy.clone() /> };
    let class = if matches!(plan.change, TenantChange::Delete { .. }) {
        "btn danger primary"
    } else {
        "btn primary"
    };
    let confirm = render_confirmation(plan.policy.as_ref(), title, class, action, cancel);
    erased(view! {
        <Panel id="tenant-plan" title>
            <div class="body stack tight">
                <p>{effect}</p>
                <dl class="kv">{facts}</dl>
                {connected}
            </div>
        </Panel>
        {isolation}
        {checks}
        {confirm}
    })
}

/// Like [`render_plan`], for the closing of open znodes.
pub fn render_closing(plan: &ClosingPlan, action: &Href, cancel: &Href) -> AnyView {
    let text = &messages().tenants;
    let effect = (text.closing_effect)(plan);
    if plan.znodes == 0 {
        let cancel = render_cancel(cancel);
        return erased(view! {
            <Panel id="tenant-plan" title=text.open_znodes>
                <div class="body stack tight">
                    <p>{effect}</p>
                    <div class="row">{cancel}</div>
                </div>
            </Panel>
        });
    }
    let paths: Vec<_> = plan
        .first
        .iter()
        .map(|path| view! { <li class="mono">{escape_invisible(path.as_str())}</li> })
        .collect();
    let affected = connected_clients(text.affected, &plan.affected);
    let checks = view! { <PolicyChecks decision=plan.policy.clone() /> };
    let confirm =
        render_confirmation(plan.policy.as_ref(), text.close, "btn primary", action, cancel);
    erased(view! {
        <Panel id="tenant-plan" title=text.open_znodes>
            <div class="body stack tight">
                <p>{effect}</p>
                <ul>{paths}</ul>
                {affected}
            </div>
        </Panel>
        {checks}
        {confirm}
    })
}

fn render_confirmation(
    policy: Option<&PolicyDecision>,
    title: &'static str,
    class: &'static str,
    action: &Href,
    cancel: &Href,
) -> AnyView {
    let cancel = render_cancel(cancel);
    if policy.is_some_and(|decision| decision.blocker().is_some()) {
        return erased(view! { <div class="row">{cancel}</div> });
    }
    let (decision, label) = (policy.cloned(), submit_label(policy, title));
    erased(view! {
        <form class="panel" method="post" action=action.to_string() aria-label=title>
            <div class="body stack tight">
                <ReasonField />
                <SubmitFields decision />
                <div class="row">
                    <button class=class>{label}</button>
                    {cancel}
                </div>
            </div>
        </form>
    })
}

fn render_cancel(cancel: &Href) -> AnyView {
    erased(view! {
        <a class="btn plain" data-key="Escape" href=cancel.to_string()>
            {messages().plan.cancel}
        </a>
    })
}

/// Says why there is no plan, unless a field of the form does.
pub fn render_refusal<T>(plan: Option<&Result<T, AppError>>) -> Option<AnyView> {
    let error = plan?.as_ref().err().filter(|error| !matches!(error, AppError::Invalid { .. }))?;
    let description = (messages().problem.describe)(error);
    Some(erased(
        view! { <Note shape=Shape::Down title=description.message detail=description.advice /> },
    ))
}

pub fn render_isolation(facts: &[IsolationFact]) -> AnyView {
    let text = &messages().tenants;
    let rows: Vec<_> = facts.iter().map(render_isolation_fact).collect();
    erased(view! {
        <Panel id="isolation" title=text.isolation>
            <ul class="guards">{rows}</ul>
        </Panel>
    })
}

fn render_isolation_fact(fact: &IsolationFact) -> AnyView {
    let text = &messages().tenants;
    let shape = match fact.is_protective() {
        Some(true) => Shape::Ok,
        Some(false) => Shape::Warn,
        None => Shape::Unknown,
    };
    check_row(shape, (text.isolation_fact)(fact), None)
}

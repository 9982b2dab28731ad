//! The ensemble's findings, most severe first, each with advice.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, EnsemblePage, Health, ServerFault,
    action::ActionKind,
    ensemble::{finding::Finding, log_page::LogQuery, operator_problem::OperatorProblem},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::finding_shape,
    i18n::messages,
    ui::{Icon, IconName, Mark, Panel, reactive},
};

/// The findings. The panel is shown even when empty, so the first finding doesn't shift the layout.
#[component]
pub fn Findings(state: PageState) -> impl IntoView {
    let text = &messages().finding;
    reactive(move || {
        state.with(|page| {
            let now = page.now;
            let is_accepted = |finding: &Finding| page.accepted.iter().any(|accepted| accepted.covers(&page.status.name, finding, now));
            let (accepted, findings): (Vec<_>, Vec<_>) =
                page.status.findings.iter().filter(|finding| !page.status.is_expected(finding)).partition(|finding| is_accepted(finding));
            let accepted = (!accepted.is_empty()).then(|| {
                view! { <p class="more"><a href=routes::findings().to_string()>{(text.accepted)(accepted.len() as u64)}</a></p> }
            });
            let open = findings.len() as u64;
            let name = &page.status.name;
            let is_available = |action| page.abilities.iter().any(|ability| ability.action == action && ability.blocked_by.is_none());
            let remedies = Remedies {
                can_repair: is_available(ActionKind::Repair),
                can_replace: is_available(ActionKind::Replace),
                can_edit_pods: is_available(ActionKind::PodTemplate),
            };
            let rows: Vec<_> = findings.into_iter().map(|finding| row(finding, name, remedies, log_url(finding, page), now)).collect();
            let (icon, label, note) = match page.status.health {
                Health::Unknown if rows.is_empty() => (IconName::Info, text.unknown, String::new()),
                _ => (IconName::Check, text.none, (text.open)(open)),
            };
            let empty = rows.is_empty().then(|| view! { <li class="soft"><span><Icon name=icon/></span><div><p>{label}</p></div></li> });
            view! {
                <Panel id="findings" title=text.title note>
                    <ol class="finds">{rows}{empty}</ol>
                    {accepted}
                </Panel>
            }
        })
    })
}

/// The actions that fix findings, and whether each is currently available.
#[derive(Clone, Copy)]
struct Remedies {
    can_repair: bool,
    can_replace: bool,
    can_edit_pods: bool,
}

/// Returns whether a failed change can cause this finding.
///
/// A change stops if its first member fails to start with it. A repair, if offered, fixes what that leaves behind.
fn can_follow_failed_change(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::MemberDown { .. }
            | Finding::ImagePullFailed { .. }
            | Finding::ObjectMissing { .. }
            | Finding::MemberCannotJoin { .. }
            | Finding::Faulty { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsPending { .. }
    )
}

/// Returns the URL of the affected member's log, if the viewer may read it.
fn log_url(finding: &Finding, page: &EnsemblePage) -> Option<routes::Href> {
    let myid = match finding {
        Finding::MemberDown { myid, .. } | Finding::MemberCannotJoin { myid, .. } => myid,
        Finding::Faulty { members, .. } | Finding::MembersIsolated { members, .. } => members.first()?,
        _ => return None,
    };
    let member = page.status.members.iter().find(|member| member.myid == *myid && member.facts.is_some())?;
    page.can_read_logs.then(|| routes::logs(&page.status.name, &LogQuery { pod: member.pod.clone(), ..LogQuery::default() }))
}

fn row(
    finding: &Finding,
    name: &EnsembleName,
    remedies: Remedies,
    log: Option<routes::Href>,
    now: menagerie_model::Timestamp,
) -> impl IntoView + use<> {
    let text = &messages().finding;
    let shape = finding_shape(finding);
    let is_repairable = remedies.can_repair && can_follow_failed_change(finding);
    let remedy = match finding {
        _ if is_repairable => Some((routes::action(name, ActionKind::Repair), (messages().plan.action_title)(ActionKind::Repair))),
        Finding::MemberDown { myid, .. } if remedies.can_replace => Some((routes::replace(name, Some(*myid)), messages().replace.link)),
        Finding::Faulty { members, fault } if remedies.can_replace && fault.is_fixed_by_replacing() => {
            Some((routes::replace(name, members.first().copied()), messages().replace.link))
        }
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::Faulty { fault: ServerFault::HeapExhausted, .. }
            if remedies.can_edit_pods =>
        {
            Some((routes::pod_template(name), (messages().plan.action_title)(ActionKind::PodTemplate)))
        }
        Finding::RestartNeeded { .. } | Finding::SettingsPending { .. } | Finding::ZxidRollover { .. } => {
            Some((routes::restart(name), (messages().plan.action_title)(ActionKind::Restart)))
        }
        Finding::Owner { problem: OperatorProblem::UpgradeFailed { .. }, .. } => {
            Some((routes::action(name, ActionKind::Repair), (messages().plan.action_title)(ActionKind::Repair)))
        }
        Finding::Stopped { .. } => Some((routes::action(name, ActionKind::Start), (messages().plan.action_title)(ActionKind::Start))),
        _ => None,
    };
    let remedy = remedy.map(|(href, label)| view! { " " <a href=href.to_string()>{label}</a> });
    let advice = if is_repairable { text.repair_advice } else { (text.advice)(finding) };
    view! {
        <li>
            <span data-s=shape.key()><Mark shape/></span>
            <div><h3>{(text.fact)(finding, now)}</h3></div>
            <div class="do">
                <span class="soft">{text.advice_label} " " {advice}</span>
                {remedy}
                {log.map(|href| view! { " " <a href=href.to_string()>{messages().logs.show}</a> })}
            </div>
        </li>
    }
}

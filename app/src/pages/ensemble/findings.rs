//! The ensemble's findings, most severe first, each with advice.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, EnsemblePage, Health, ServerFault,
    action::ActionKind,
    ensemble::{finding::Finding, log_page::LogQuery, owner_trouble::OwnerTrouble},
};
use menagerie_routes as routes;

use super::Shown;
use crate::{
    i18n::words,
    parts::finding_shape,
    ui::{Icon, IconName, Mark, Panel, drawn},
};

/// The findings. The panel is shown even when empty, so the first finding doesn't shift the layout.
#[component]
pub fn Findings(shown: Shown) -> impl IntoView {
    let w = &words().finding;
    drawn(move || {
        shown.with(|page| {
            let now = page.now;
            let is_accepted = |finding: &Finding| page.accepted.iter().any(|accepted| accepted.covers(&page.status.name, finding, now));
            let (accepted, findings): (Vec<_>, Vec<_>) =
                page.status.findings.iter().filter(|finding| !page.status.explains(finding)).partition(|finding| is_accepted(finding));
            let accepted = (!accepted.is_empty()).then(|| {
                view! { <p class="more"><a href=routes::findings().to_string()>{(w.accepted)(accepted.len() as u64)}</a></p> }
            });
            let open = findings.len() as u64;
            let name = &page.status.name;
            let may = |action| page.abilities.iter().any(|ability| ability.action == action && ability.blocked_by.is_none());
            let offered =
                Offered { repair: may(ActionKind::Repair), replace: may(ActionKind::Replace), pods: may(ActionKind::PodTemplate) };
            let rows: Vec<_> = findings.into_iter().map(|finding| row(finding, name, offered, log_of(finding, page), now)).collect();
            let (icon, said, note) = match page.status.health {
                Health::Unknown if rows.is_empty() => (IconName::Info, w.unseen, String::new()),
                _ => (IconName::Check, w.none, (w.open)(open)),
            };
            let none = rows.is_empty().then(|| view! { <li class="soft"><span><Icon name=icon/></span><div><p>{said}</p></div></li> });
            view! {
                <Panel id="findings" title=w.title note>
                    <ol class="finds">{rows}{none}</ol>
                    {accepted}
                </Panel>
            }
        })
    })
}

/// The actions that fix findings, and whether each is currently available.
#[derive(Clone, Copy)]
struct Offered {
    repair: bool,
    replace: bool,
    pods: bool,
}

/// Returns whether a failed change can cause this finding.
///
/// A change stops if its first member fails to start with it. A repair, if offered, fixes what that leaves behind.
fn is_left_by_a_change(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::MemberDown { .. }
            | Finding::ImageGone { .. }
            | Finding::ObjectMissing { .. }
            | Finding::MemberStaysOut { .. }
            | Finding::Faulty { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsWait { .. }
    )
}

/// Returns the URL of the affected member's log, if the viewer may read it.
fn log_of(finding: &Finding, page: &EnsemblePage) -> Option<routes::Address> {
    let myid = match finding {
        Finding::MemberDown { myid, .. } | Finding::MemberStaysOut { myid, .. } => myid,
        Finding::Faulty { members, .. } | Finding::NeverMeet { members, .. } => members.first()?,
        _ => return None,
    };
    let member = page.status.members.iter().find(|member| member.myid == *myid && member.facts.is_some())?;
    page.can_read_logs.then(|| routes::logs(&page.status.name, &LogQuery { pod: member.pod.clone(), ..LogQuery::default() }))
}

fn row(
    finding: &Finding,
    name: &EnsembleName,
    offered: Offered,
    log: Option<routes::Address>,
    now: menagerie_model::Timestamp,
) -> impl IntoView + use<> {
    let w = &words().finding;
    let shape = finding_shape(finding);
    let repairs = offered.repair && is_left_by_a_change(finding);
    let way_out = match finding {
        _ if repairs => Some((routes::repair(name), (words().plan.title_of)(ActionKind::Repair))),
        Finding::MemberDown { myid, .. } if offered.replace => Some((routes::replace(name, Some(*myid)), words().replace.offer)),
        Finding::Faulty { members, fault } if offered.replace && fault.is_cured_by_replacing() => {
            Some((routes::replace(name, members.first().copied()), words().replace.offer))
        }
        Finding::HeapCrowded { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::Faulty { fault: ServerFault::HeapExhausted, .. }
            if offered.pods =>
        {
            Some((routes::pod_template(name), (words().plan.title_of)(ActionKind::PodTemplate)))
        }
        Finding::RestartNeeded { .. } | Finding::SettingsWait { .. } | Finding::EpochEnds { .. } => {
            Some((routes::restart(name), (words().plan.title_of)(ActionKind::Restart)))
        }
        Finding::Owner { trouble: OwnerTrouble::UpgradeFailed { .. }, .. } => {
            Some((routes::repair(name), (words().plan.title_of)(ActionKind::Repair)))
        }
        Finding::Stopped { .. } => Some((routes::start(name), (words().plan.title_of)(ActionKind::Start))),
        _ => None,
    };
    let way_out = way_out.map(|(href, said)| view! { " " <a href=href.to_string()>{said}</a> });
    let advice = if repairs { w.repair } else { (w.advice)(finding) };
    view! {
        <li>
            <span data-s=shape.key()><Mark shape/></span>
            <div><h3>{(w.fact)(finding, now)}</h3></div>
            <div class="do">
                <span class="soft">{w.doing} " " {advice}</span>
                {way_out}
                {log.map(|href| view! { " " <a href=href.to_string()>{words().logs.show}</a> })}
            </div>
        </li>
    }
}

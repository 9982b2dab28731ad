//! The findings in the list of problems, grouped by kind. A finding that must stay can be accepted
//! until a given date.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, Timestamp, ensemble::finding::acceptance::Acceptance};
use menagerie_routes as routes;
use menagerie_routes::Runbook;
use menagerie_view::fleet::findings::{FindingGroup, FindingRow, RejectedAcceptance};

use crate::{
    adaptations::erased,
    components::{finding_shape, remedy_buttons, runbook_link},
    i18n::{messages, punctuation},
    state::{use_form_error, use_query},
    ui::{Mark, Panel},
};

const DEFAULT_DAYS: &str = "90";

pub fn finding_group(group: FindingGroup, now: Timestamp) -> Option<AnyView> {
    let text = &messages().finding;
    let first = group.rows.first()?.finding.clone();
    let kind = first.kind();
    let advice = text.advice_for(&first, &group.rows.first()?.remedies);
    let is_shared =
        group.rows.iter().all(|item| text.advice_for(&item.finding, &item.remedies) == advice);
    let advice = if is_shared { advice } else { String::new() };
    let listed = group
        .rows
        .iter()
        .map(|item| &item.ensemble)
        .collect::<std::collections::BTreeSet<_>>()
        .len() as u64;
    let unlisted = u64::from(group.ensembles).saturating_sub(listed);
    let acceptable: Vec<_> = group
        .rows
        .iter()
        .filter(|item| item.can_accept)
        .map(|item| item.ensemble.clone())
        .collect();
    let runbook = Runbook::for_finding(&first);
    let shares_runbook =
        group.rows.iter().all(|item| Runbook::for_finding(&item.finding) == runbook);
    let rows = group
        .rows
        .into_iter()
        .map(|item| finding_row(item, &advice, shares_runbook, now))
        .collect_view();
    let advice = (!advice.is_empty()).then(|| view! { <p class="soft">{advice}</p> });
    let shape = finding_shape(&first);
    Some(erased(view! {
        <div class="alert-group finding-group">
            <h3 class="row">
                <span data-s=shape.into_str()>
                    <Mark shape />
                </span>
                <strong id=kind>{(text.fleet.kind)(kind)}</strong>
                <span class="dim">{(text.fleet.count)(group.ensembles.into())}</span>
                {shares_runbook.then(|| runbook_link(runbook))}
            </h3>
            {advice}
            <ul class="others">{rows}</ul>
            {(unlisted > 0).then(|| view! { <p class="dim">{(text.fleet.and_more)(unlisted)}</p> })}
            {(!acceptable.is_empty()).then(|| view! { <Accept kind ensembles=acceptable /> })}
        </div>
    }))
}

fn finding_row(
    item: FindingRow,
    group_advice: &str,
    shares_runbook: bool,
    now: Timestamp,
) -> impl IntoView + use<> {
    let text = &messages().finding;
    let advice = text.advice_for(&item.finding, &item.remedies);
    let specific_advice = (advice != group_advice)
        .then(|| format!("{}{advice}", punctuation().space.unwrap_or_default()));
    let runbook = (!shares_runbook).then(|| runbook_link(Runbook::for_finding(&item.finding)));
    view! {
        <li>
            <div>
                <a href=routes::ensemble(&item.ensemble).to_string()>{item.ensemble.to_string()}</a>
                <p class="soft">{(text.fact)(&item.finding, now)}{specific_advice}</p>
                {runbook}
            </div>
            {remedy_buttons(&item.ensemble, &item.remedies)}
        </li>
    }
}

/// The form that accepts a finding, collapsed unless it was just rejected.
#[component]
fn Accept(kind: &'static str, ensembles: Vec<EnsembleName>) -> impl IntoView {
    let text = &messages().finding.fleet;
    let mut ensembles = ensembles;
    ensembles.dedup();
    let rejected = use_query::<RejectedAcceptance>().get_untracked();
    let is_rejected = rejected.accept == kind;
    let (reason, days) = if is_rejected {
        (use_form_error().get_untracked().reason, rejected.days.clone())
    } else {
        (String::new(), DEFAULT_DAYS.to_owned())
    };
    let checkboxes = ensembles.into_iter().map(move |name| {
        let name = name.to_string();
        let is_selected = !is_rejected || rejected.has_selected(&name);
        view! {
            <label class="check">
                <input type="checkbox" name="on" value=name.clone() checked=is_selected />
                <span>{name}</span>
            </label>
        }
    });
    view! {
        <details class="accept" open=is_rejected>
            <summary class="btn s">{text.accept}</summary>
            <form method="post" action=routes::accept_findings().to_string() class="stack tight">
                <p class="hint">{text.accept_detail}</p>
                <input type="hidden" name="kind" value=kind />
                <fieldset class="stack tight">
                    <legend>{text.ensembles}</legend>
                    {checkboxes.collect_view()}
                </fieldset>
                <label class="stack tight">
                    {text.reason}
                    <input class="in" name="reason" value=reason required="" maxlength="500" />
                </label>
                <label class="stack tight">
                    {text.days}
                    <input
                        class="in"
                        type="number"
                        name="days"
                        value=days
                        min="1"
                        max="365"
                        required=""
                    />
                </label>
                <div class="row">
                    <button class="btn primary">{text.accept}</button>
                </div>
            </form>
        </details>
    }
}

/// Accepted findings, with their expiry dates and reasons. Renders nothing if there are none.
#[component]
pub fn AcceptedFindings(rows: Vec<(Acceptance, bool)>) -> impl IntoView {
    let text = &messages().finding.fleet;
    (!rows.is_empty()).then(|| {
        let rows = rows
            .into_iter()
            .map(|(acceptance, can_reopen)| acceptance_row(acceptance, can_reopen))
            .collect_view();
        view! {
            <Panel id="accepted" title=text.accepted note=text.accepted_note>
                <ul class="others">{rows}</ul>
            </Panel>
        }
    })
}

fn acceptance_row(acceptance: Acceptance, can_reopen: bool) -> impl IntoView {
    let text = &messages().finding.fleet;
    let title = (text.kind)(&acceptance.kind);
    let description = (text.acceptance)(&acceptance);
    let name = acceptance.ensemble.to_string();
    let reopen = can_reopen.then(|| {
        let label = format!("{} {title} {name}", text.reopen);
        view! {
            <form method="post" action=routes::reopen_finding().to_string()>
                <input type="hidden" name="kind" value=acceptance.kind />
                <input type="hidden" name="on" value=name.clone() />
                <button class="btn s" aria-label=label>
                    {text.reopen}
                </button>
            </form>
        }
    });
    view! {
        <li>
            <div>
                <a href=routes::ensemble(&acceptance.ensemble).to_string()>
                    <strong>{name.clone()}</strong>
                </a>
                " "
                {title}
                <p class="soft">{description}</p>
            </div>
            <div class="row">{reopen}</div>
        </li>
    }
}

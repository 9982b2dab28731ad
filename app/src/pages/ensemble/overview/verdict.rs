//! The verdict at the top of the overview.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleKind, Health,
    actions::{ActionKind, remedy::lacks_cure},
};
use menagerie_routes::{self as routes, Runbook};
use menagerie_view::ensemble::page::{BlockerKind, EnsemblePage};

use super::PageState;
use crate::{
    adaptations::reactive,
    components::{VerdictPanel, explanation_list, remedy_buttons, runbook_link},
    i18n::{language, messages, punctuation},
    ui::{Icon, IconName, Shape},
};

/// The verdict: the ensemble's state, what it means for the quorum, its cause with the evidence,
/// and what is safe to do next.
#[component]
pub fn Verdict(state: PageState) -> impl IntoView {
    // Counters change with every update. The buttons must not, or they would lose the focus.
    let summary = Memo::new(move |_| {
        state.with(|page| {
            let status = &page.status;
            (
                Shape::for_health(status.health, status.maintenance),
                (messages().verdict)(status, page.now).headline,
                status.tenant.is_none().then(|| status.quorum_bar.clone()),
            )
        })
    });
    let buttons = Memo::new(move |_| {
        state.with(|page| {
            let (_, diagnosis) = page.cause()?;
            Some((page.status.name.clone(), diagnosis.remedies.clone()))
        })
    });
    reactive(move || {
        let (shape, headline, bar) = summary.get();
        let explanation = move || {
            view! {
                {reactive(move || state.with(next_step))}
                {reactive(move || {
                    buttons.get().map(|(name, remedies)| remedy_buttons(&name, &remedies))
                })}
                {reactive(move || state.with(blocked_actions))}
            }
        };
        view! { <VerdictPanel shape headline bar explanation /> }
    })
}

fn next_step(page: &EnsemblePage) -> impl IntoView + use<> {
    let text = &messages().health;
    let finding_text = &messages().finding;
    let separator = punctuation().space.unwrap_or_default();
    let status = &page.status;
    let verdict = (messages().verdict)(status, page.now);
    let leading = page.cause();
    let fact =
        leading.map(|(finding, _)| (finding_text.fact)(finding, page.now)).unwrap_or_default();
    let unknown = leading
        .and_then(|(_, diagnosis)| finding_text.unknown_cause(&diagnosis.explanation))
        .unwrap_or_default();
    let detail = punctuation().join(&[verdict.detail, fact, unknown]);
    let cause = leading.filter(|(finding, diagnosis)| {
        finding.is_root_cause() || lacks_cure(finding, &diagnosis.remedies)
    });
    let cure = cause
        .and_then(|(finding, diagnosis)| finding_text.remedy_advice(finding, &diagnosis.remedies));
    // The status knows no alerts, so its advice would be that no action is needed.
    let has_only_alerts = page.alerts > 0
        && status.health == Health::Healthy
        && page.open_findings().next().is_none();
    let sentence = |label: &'static str, content: String| {
        (!content.is_empty()).then(|| {
            view! {
                <strong>{label}</strong>
                {format!("{separator}{content}{separator}")}
            }
        })
    };
    // The list of findings leaves this one out.
    let own_advice = match leading {
        Some((finding, diagnosis)) if cure.is_none() => {
            Some(finding_text.advice_text(finding, &diagnosis.remedies))
        }
        _ => None,
    };
    let own_advice =
        own_advice.filter(|advice| !advice.is_empty() && !verdict.advice.contains(advice.as_str()));
    let own_advice = own_advice
        .map(|advice| view! { <p>{punctuation().join(&[finding_text.advice_label, &advice])}</p> });
    let advice =
        if has_only_alerts { None } else { sentence(text.advice, cure.unwrap_or(verdict.advice)) };
    let avoid = verdict.avoid.and_then(|avoid| sentence(text.avoid, avoid));
    let alerts = has_only_alerts.then(|| {
        let href = routes::ensemble_alerts(&status.name, &Default::default()).to_string();
        view! { <a href=href>{(finding_text.firing_alerts)(page.alerts)}</a> }
    });
    view! {
        <p>{detail}</p>
        {leading.and_then(|(_, diagnosis)| explanation_list(&diagnosis.explanation, page.now))}
        <p class="next">
            {advice}{alerts}{avoid}
            {leading.map(|(finding, _)| runbook_link(Runbook::for_finding(finding)))}
        </p>
        {own_advice}
    }
}

fn blocked_actions(page: &EnsemblePage) -> impl IntoView + use<> {
    let blocked = page.blockers().into_iter().map(|(blocker, actions)| match blocker.kind {
        BlockerKind::Unsupported => (messages().ensemble.unsupported)(&actions),
        BlockerKind::NotGranted(_) => (messages().ensemble.not_granted)(&actions),
        BlockerKind::Temporary => {
            (messages().ensemble.blocked)(&actions, language().select(&blocker.reasons).as_str())
        }
    });
    let by_address = match page.status.name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::Tenant => None,
        EnsembleKind::ByAddress => Some(messages().ensemble.by_address.to_owned()),
    };
    let tenant =
        page.status.tenant.as_ref().map(|_| messages().ensemble.tenant.no_actions.to_owned());
    let blocked =
        punctuation().join(&blocked.chain(by_address).chain(tenant).collect::<Vec<String>>());
    let explain_link = page.missing_verbs().next().map(|verb| {
        let href = routes::explain_access(verb, &page.status.name.to_string()).to_string();
        view! {
            {punctuation().space}
            <a href=href>{messages().excerpts.explain_access}</a>
        }
    });
    let is_unsupported =
        page.blockers().iter().any(|(blocker, _)| blocker.kind == BlockerKind::Unsupported);
    let adopt_link = (is_unsupported && page.can_be_adopted_now()).then(|| {
        let href = routes::action(&page.status.name, ActionKind::Adopt).to_string();
        view! {
            {punctuation().space}
            <a href=href>{messages().ensemble.adopt_to_change}</a>
        }
    });
    (!blocked.is_empty()).then(|| {
        view! {
            <p class="blk" id="blocked">
                <Icon name=IconName::Lock />
                <span>{blocked}{adopt_link}{explain_link}</span>
            </p>
        }
    })
}

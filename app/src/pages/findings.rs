//! The whole fleet's findings, grouped by kind, with the number of affected ensembles and advice. A finding that must stay can be accepted
//! until a given date.

mod accept;
mod accepted;

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Timestamp,
    fleet::findings::{FindingGroup, FindingsPage, Found},
};
use menagerie_routes as routes;

use self::{accept::Accept, accepted::Accepted};
use crate::{
    i18n::words,
    parts::{PageTitle, finding_shape},
    server_fns,
    state::{follow_panel, use_returned},
    ui::{Empty, IconName, Loaded, Mark, ReturnedProblem, drawn},
};

#[component]
pub fn Findings() -> impl IntoView {
    let w = &words().finding;
    let page = server_fns::ask(|| (), |()| server_fns::list_findings());
    let returned = use_returned();
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page">
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &FindingsPage| Some(page.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: FindingsPage) -> impl IntoView {
    let w = &words().finding;
    let now = page.now;
    let groups = if page.groups.is_empty() {
        Either::Left(view! { <Empty icon=IconName::Check title=w.fleet.none why=w.fleet.none_why/> })
    } else {
        Either::Right(page.groups.into_iter().map(|group| view! { <Group group now/> }).collect_view())
    };
    view! {
        <header class="row"><h1>{w.title}</h1><span class="dim">{(w.fleet.note)(page.ensembles.into())}</span></header>
        {groups}
        <Accepted rows=page.accepted/>
    }
}

#[component]
fn Group(group: FindingGroup, now: Timestamp) -> impl IntoView {
    let w = &words().finding;
    let first = group.found.first()?.finding.clone();
    let (kind, advice) = (first.kind(), (w.advice)(&first));
    let listed = group.found.iter().map(|found| &found.ensemble).collect::<std::collections::BTreeSet<_>>().len() as u64;
    let rest = u64::from(group.ensembles).saturating_sub(listed);
    let open: Vec<_> = group.found.iter().filter(|found| found.can_accept).map(|found| found.ensemble.clone()).collect();
    let rows = group.found.into_iter().map(|found| row(found, advice, now)).collect_view();
    let shape = finding_shape(&first);
    Some(view! {
        <section class="panel" aria-labelledby=kind>
            <header>
                <span data-s=shape.key()><Mark shape/></span>
                <h2 id=kind>{(w.fleet.kind)(kind)}</h2>
                <span class="dim">{(w.fleet.count)(group.ensembles.into())}</span>
            </header>
            <p class="body soft">{w.doing} " " {advice}</p>
            <ul class="others">{rows}</ul>
            {(rest > 0).then(|| view! { <p class="more">{(w.fleet.rest)(rest)}</p> })}
            {(!open.is_empty()).then(|| view! { <Accept kind ensembles=open/> })}
        </section>
    })
}

fn row(found: Found, shared: &'static str, now: Timestamp) -> impl IntoView {
    let w = &words().finding;
    let advice = (w.advice)(&found.finding);
    let own = (advice != shared).then(|| view! { " " {w.doing} " " {advice} });
    view! {
        <li>
            <div>
                <a href=routes::ensemble(&found.ensemble).to_string()><strong>{found.ensemble.to_string()}</strong></a>
                <p class="soft">{(w.fact)(&found.finding, now)}{own}</p>
            </div>
        </li>
    }
}

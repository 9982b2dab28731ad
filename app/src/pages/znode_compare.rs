//! The comparison of two subtrees, with a form that copies differing znodes from the first to the second.

use leptos::prelude::*;
use menagerie_model::znode::{
    ZnodePath,
    compare::{ComparePage, CompareQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{Differences, EnsembleHeading, PageTitle, ReasonField},
    server_fns,
    state::{follow_panel, use_ensemble_name, use_query, use_returned},
    ui::{Empty, Field, IconName, Loaded, Note, ReturnedProblem, Shape, drawn},
};

#[component]
pub fn ZnodeCompare() -> impl IntoView {
    let w = &words().znode_compare;
    let (name, query, returned) = (use_ensemble_name(), use_query::<CompareQuery>(), use_returned());
    let page = server_fns::ask(move || (name.get(), query.get()), |(name, query)| server_fns::compare_znodes(name, query));
    follow_panel();
    let title = move || query.with(|query| (w.title)(ZnodePath::asked(&query.path)));
    view! {
        <PageTitle text=title/>
        <div class="view znode-change">
            <EnsembleHeading title=title name/>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|page: &ComparePage| Some(page.read_at) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: ComparePage) -> impl IntoView {
    let w = &words().znode_compare;
    let action = routes::compare_znodes(&page.ensemble, &CompareQuery::default()).to_string();
    let is_chosen = page.with != page.ensemble || page.other != page.path;
    let form = view! {
        <form class="panel" method="get" action=action>
            <div class="body stack tight">
                <input type="hidden" name="path" value=page.path.to_string()/>
                <div class="pair">
                    <Field name="with" label=w.with value=page.with.to_string() list=page.choices.clone()/>
                    <Field name="other" label=w.other value=page.other.to_string()/>
                </div>
                <div class="row"><button class="btn primary">{w.submit}</button><span class="soft">{w.hint}</span></div>
            </div>
        </form>
    };
    view! {
        {form}
        {(page.denied > 0).then(|| view! { <Note shape=Shape::Unknown what=(w.denied)(page.denied) so=""/> })}
        {is_chosen.then(|| view! { <Found page/> })}
    }
}

#[component]
fn Found(page: ComparePage) -> impl IntoView {
    let w = &words().znode_compare;
    let query =
        CompareQuery { path: page.path.to_string(), with: page.with.to_string(), other: page.other.to_string(), after: String::new() };
    let next = page.next.clone().map(|after| routes::compare_znodes(&page.ensemble, &CompareQuery { after, ..query.clone() }).to_string());
    let next = next.map(|href| view! { <a class="btn s" href=href>{w.go_on}</a> });
    if page.rows.is_empty() && next.is_none() && page.denied == 0 {
        return view! { <Empty icon=IconName::Check title=w.same why=w.same_why/> }.into_any();
    }
    let said = (w.found)(page.rows.len() as u64, page.read, next.is_none());
    let (here, there) = (format!("{} {}", page.ensemble, page.path), format!("{} {}", page.with, page.other));
    let can_carry = page.can_carry;
    let unseen = [("path", query.path), ("with", query.with), ("other", query.other)];
    let unseen = unseen.map(|(name, value)| view! { <input type="hidden" name=name value=value/> });
    let carry = can_carry.then(|| view! { <ReasonField/><div class="row"><button class="btn">{w.carry}</button><span class="soft wide">{there.clone()}</span></div> });
    view! {
        <p class="row"><span class="soft">{said}</span>{next}</p>
        <form class="stack" method="post" action=routes::carry_znodes(&page.ensemble).to_string()>
            {unseen.into_iter().collect_view()}
            <Differences rows=page.rows here there can_carry/>
            {carry}
        </form>
    }
    .into_any()
}

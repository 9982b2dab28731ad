//! The comparison of two subtrees, with a form that copies differing znodes from the first to the
//! second.

use leptos::prelude::*;
use menagerie_model::znodes::ZnodePath;
use menagerie_routes as routes;
use menagerie_view::znodes::compare::{ComparePage, CompareQuery};

use crate::{
    adaptations::reactive,
    components::{Differences, PageTitle, PolicyChecks, ReasonField, SubmitFields, submit_label},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_query},
    ui::{Empty, Field, FormErrorNote, IconName, Loaded, Note, Shape},
};

#[component]
pub fn ZnodeCompare() -> impl IntoView {
    let text = &messages().znode_compare;
    let name = use_ensemble_name();
    let query = use_query::<CompareQuery>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::compare_znodes(name, query),
    );
    subscribe_layout();
    let title = move || query.with(|query| (text.title)(ZnodePath::or_root(&query.path)));
    view! {
        <PageTitle text=title />
        <div class="view znode-change">
            <h2 class="page-title">{title}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &ComparePage| Some(page.read_at)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: ComparePage) -> impl IntoView {
    let text = &messages().znode_compare;
    let action = routes::compare_znodes(&page.ensemble, &CompareQuery::default()).to_string();
    let has_target = page.with != page.ensemble || page.other != page.path;
    let form = view! {
        <form class="panel" method="get" action=action>
            <div class="body stack tight">
                <input type="hidden" name="path" value=page.path.to_string() />
                <div class="pair">
                    <Field
                        name="with"
                        label=text.other_ensemble
                        value=page.with.to_string()
                        list=page.choices.clone()
                    />
                    <Field name="other" label=text.other_path value=page.other.to_string() />
                </div>
                <div class="row">
                    <button class="btn primary">{text.submit}</button>
                    <span class="soft">{text.hint}</span>
                </div>
            </div>
        </form>
    };
    view! {
        {form}
        {(page.denied > 0)
            .then(|| {
                view! { <Note shape=Shape::Unknown title=(text.denied)(page.denied) detail="" /> }
            })}
        {has_target.then(|| view! { <Results page /> })}
    }
}

#[component]
fn Results(page: ComparePage) -> impl IntoView {
    let text = &messages().znode_compare;
    let query = CompareQuery {
        path: page.path.to_string(),
        with: page.with.to_string(),
        other: page.other.to_string(),
        after: String::new(),
    };
    let next = page.next.clone().map(|after| {
        routes::compare_znodes(&page.ensemble, &CompareQuery { after, ..query.clone() }).to_string()
    });
    let next = next.map(|href| {
        view! {
            <a class="btn s" href=href>
                {text.resume}
            </a>
        }
    });
    if page.rows.is_empty() && next.is_none() && page.denied == 0 {
        let detail = text.identical_detail;
        return view! { <Empty icon=IconName::Check title=text.identical detail /> }.into_any();
    }
    let summary = (text.summary)(page.rows.len() as u64, page.read, next.is_none());
    let source = format!("{} {}", page.ensemble, page.path);
    let target = format!("{} {}", page.with, page.other);
    let can_copy = page.can_copy;
    let hidden = [("path", query.path), ("with", query.with), ("other", query.other)];
    let hidden =
        hidden.map(|(name, value)| view! { <input type="hidden" name=name value=value /> });
    let copy = can_copy.then(|| {
        let label = submit_label(page.policy.as_ref(), text.copy_to);
        let submit_fields =
            page.policy.clone().map(|decision| view! { <SubmitFields decision=Some(decision) /> });
        view! {
            <PolicyChecks decision=page.policy.clone() />
            <ReasonField prompt=page.reason_prompt.clone() />
            {submit_fields}
            <div class="row">
                <button class="btn">{label}</button>
                <span class="soft wide">{target.clone()}</span>
            </div>
        }
    });
    view! {
        <p class="row">
            <span class="soft">{summary}</span>
            {next}
        </p>
        <form class="stack" method="post" action=routes::copy_znodes(&page.ensemble).to_string()>
            {hidden.into_iter().collect_view()}
            <Differences rows=page.rows source target can_copy />
            {copy}
        </form>
    }
    .into_any()
}

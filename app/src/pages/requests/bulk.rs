//! Plans one change for many ensembles: first the form, then the review. The input is in the URL.

mod form;

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use menagerie_model::{
    form_field::InvalidField,
    plan::PlanVerdict,
    requests::{Subject, bulk::BulkPlan},
};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::requests::bulk::page::{BulkPage, BulkQuery};

use self::form::ChangeForm;
use crate::{
    adaptations::erased,
    components::{BulkPlanView, PageTitle, PolicyChecks, ReasonField, SubmitFields, submit_label},
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_form_error},
    ui::{FormErrorNote, Loaded, Mark, Shape},
};

#[component]
pub fn Bulk() -> impl IntoView {
    let search = use_location().search;
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || search.get(), server_fns::get_bulk);
    subscribe_layout();
    let render = move |page: BulkPage| {
        let mut query = BulkQuery::from_pairs(routes::parse_query(&search.get_untracked()));
        match page {
            BulkPage::Form { ensembles, versions, error } => {
                query.form.ensembles = ensembles;
                erased(view! { <ChangeForm query versions error /> })
            }
            BulkPage::Plan(plan) => erased(review(plan, query, form_error.get_untracked())),
        }
    };
    view! {
        <PageTitle text=messages().bulk.title />
        <Loaded resource=page now=|_| None view=render />
    }
}

fn review(plan: BulkPlan, query: BulkQuery, form_error: FormError) -> impl IntoView {
    let text = &messages().bulk;
    let form_url = routes::bulk(&BulkQuery { is_review: false, ..query.clone() }).to_string();
    let summary = summary(&plan, &query);
    let decision = plan.policy();
    let confirm = plan.blocker().is_none().then(|| confirm(&plan, &query));
    view! {
        <div class="view plan-page">
            <header class="row">
                <h1>{text.title}</h1>
                <a class="btn end" data-key="Escape" href=form_url>
                    {text.change_form}
                </a>
            </header>
            <FormErrorNote error=form_error />
            {summary}
            <div class="cols">
                <BulkPlanView plan />
                <aside class="stack">
                    <PolicyChecks decision />
                    {confirm}
                </aside>
            </div>
        </div>
    }
}

fn summary(plan: &BulkPlan, query: &BulkQuery) -> AnyView {
    let text = &messages().bulk;
    let (verdict, title, detail) = match plan.blocker().map(InvalidField::from) {
        Some(InvalidField { field, error }) => (
            PlanVerdict::Blocked,
            (text.verdict)(PlanVerdict::Blocked).to_owned(),
            (messages().problem.field_error)(field, &error),
        ),
        None => {
            let has_warnings = plan.plans().any(|plan| plan.verdict == PlanVerdict::Warned);
            let detail = punctuation().join(&[
                (text.order)(plan.concurrency),
                (text.estimate)(u64::from(plan.estimate_s()) * 1000),
            ]);
            (
                if has_warnings { PlanVerdict::Warned } else { PlanVerdict::Allowed },
                change_title(plan),
                detail,
            )
        }
    };
    let shape = Shape::from(verdict);
    let leave_out = without_blocked(plan, query).map(|query| routes::bulk(&query).to_string());
    erased(view! {
        <section class="panel sum" data-s=shape.into_str() aria-labelledby="sum">
            <div>
                <h2 id="sum">
                    <Mark shape />
                    {title}
                </h2>
                <p class="soft">{detail}</p>
            </div>
            {leave_out
                .map(|href| {
                    view! {
                        <a class="btn" href=href>
                            {text.leave_out_blocked}
                        </a>
                    }
                })}
        </section>
    })
}

/// Returns the query for the ensembles that aren't blocked, if there are some of each.
fn without_blocked(plan: &BulkPlan, query: &BulkQuery) -> Option<BulkQuery> {
    let mut query = query.clone();
    query.form.ensembles = plan
        .items
        .iter()
        .filter(|(_, item)| item.blocker().is_none())
        .map(|(name, _)| name.to_string())
        .collect();
    (1..plan.items.len()).contains(&query.form.ensembles.len()).then_some(query)
}

fn change_title(plan: &BulkPlan) -> String {
    (messages().request.subject)(&Subject::Bulk(plan.to_change()))
}

fn confirm(plan: &BulkPlan, query: &BulkQuery) -> AnyView {
    let decision = plan.policy();
    let label = submit_label(decision.as_ref(), change_title(plan));
    let fields = query.pairs().into_iter().chain([("fingerprint", plan.fingerprint.clone())]);
    let hidden = fields
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    erased(view! {
        <form
            class="panel ask"
            method="post"
            action=routes::bulk_of(&[]).to_string()
            aria-labelledby="ask"
        >
            <header>
                <h2 id="ask">{messages().plan.confirm}</h2>
            </header>
            <div class="body stack">
                {hidden} <ReasonField /> <SubmitFields decision /> <div class="row">
                    <button class="btn primary">{label}</button>
                </div>
            </div>
        </form>
    })
}

//! The confirmation page for a change to an operator: its effect, the planned writes, and the
//! fields that would be lost.

mod plan;

use leptos::{either::Either, prelude::*};
use leptos_router::hooks::use_params_map;
use menagerie_model::opensaola::operator::{OperatorAction, OperatorPlan};
use menagerie_routes as routes;
use menagerie_view::opensaola::operator::OperatorQuery;

use crate::{
    adaptations::reactive,
    components::{PageTitle, ReasonField},
    i18n::messages,
    server_fns,
    state::use_form_error,
    ui::{FormErrorNote, Loaded},
};

pub(super) use self::plan::OperatorPlanView;

#[component]
pub fn Operator() -> impl IntoView {
    let params = use_params_map();
    let param = move |key: &str| params.with(|params| params.get(key).unwrap_or_default());
    let query = Memo::new(move |_| OperatorQuery {
        cluster: param("cluster"),
        namespace: param("namespace"),
        name: param("name"),
        action: param("deed"),
    });
    let plan = server_fns::page_resource(move || query.get(), server_fns::plan_operator);
    let form_error = use_form_error();
    view! {
        <PageTitle text=move || query.with(title) />
        <div class="view">
            <header class="row">
                <h1>{move || query.with(title)}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=plan now=|_: &OperatorPlan| None view=|plan| view! { <Body plan /> } />
        </div>
    }
}

fn title(query: &OperatorQuery) -> String {
    let action = OperatorAction::from_key(&query.action);
    match action {
        Some(action) => (messages().operator.action_title)(action, &query.name),
        None => messages().shell.not_found.to_owned(),
    }
}

#[component]
fn Body(plan: OperatorPlan) -> impl IntoView {
    let text = &messages().publish.action;
    let is_blocked = plan.blocker.is_some();
    let confirm = if is_blocked {
        Either::Left(view! {
            <p class="body">
                <a class="btn" data-key="Escape" href=routes::packages().to_string()>
                    {text.back}
                </a>
            </p>
        })
    } else {
        Either::Right(view! { <ConfirmForm plan=plan.clone() /> })
    };
    view! { <OperatorPlanView plan>{confirm}</OperatorPlanView> }
}

#[component]
fn ConfirmForm(plan: OperatorPlan) -> impl IntoView {
    let text = messages();
    let action =
        routes::operator(&plan.cluster, &plan.namespace, &plan.name, plan.action).to_string();
    let is_removal = plan.action == OperatorAction::Remove;
    let name_field = is_removal.then(|| {
        view! {
            <div class="field">
                <label for="typed">{(text.operator.confirm_name)(&plan.name)}</label>
                <input
                    class="in mono"
                    id="typed"
                    name="typed"
                    required=""
                    autocomplete="off"
                    spellcheck="false"
                    aria-describedby="typed-note"
                />
                <p class="hint" id="typed-note">
                    {text.operator.confirm_name_hint}
                </p>
            </div>
        }
    });
    let class = if is_removal { "btn danger" } else { "btn primary" };
    view! {
        <form class="body stack tight" method="post" action=action>
            <input type="hidden" name="seen" value=plan.observed_version />
            <ReasonField />
            {name_field}
            <div class="row">
                <button class=class>{(text.operator.action_label)(plan.action)}</button>
                <a class="btn plain" data-key="Escape" href=routes::packages().to_string()>
                    {text.publish.action.back}
                </a>
            </div>
        </form>
    }
}

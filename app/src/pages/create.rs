//! The page that creates an ensemble: a form with a summary next to it, then a review of every object. The whole form is in the URL, and
//! contains no secrets.

mod drivers;
mod errors;
mod form;
mod hidden;
mod pods;
mod sizes;
mod summary;

use leptos::prelude::*;
use menagerie_model::{
    action::{create::CreateForm, forms::CreatePage},
    fleet::FleetQuery,
};
use menagerie_routes as routes;
use menagerie_routes::FormError;

use self::{drivers::Drivers, form::FormFields, hidden::hidden_fields, summary::CreateSummary};
pub(super) use self::{errors::ErrorSummary, form::field_error};
use crate::{
    components::{PageTitle, PlanForm, PlanView},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Empty, FormErrorNote, IconName, Loaded},
};

#[component]
pub fn Create() -> impl IntoView {
    let text = &messages().create;
    let (form, form_error) = (use_query::<CreateForm>(), use_form_error());
    let page = server_fns::page_resource(move || form.get(), server_fns::get_create);
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    let replan = Callback::new(move |()| page.refetch());
    let body = move |page: CreatePage| view! { <Body page form_error=form_error.get_untracked() reason replan/> };
    view! {
        <PageTitle text=text.title/>
        <Loaded resource=page now=|page: &CreatePage| page.plan.as_ref().map(|plan| plan.planned_at) view=body/>
    }
}

#[component]
fn Body(page: CreatePage, form_error: FormError, reason: RwSignal<String>, replan: Callback<()>) -> impl IntoView {
    let text = &messages().create;
    if page.offer.clusters.is_empty() {
        subscribe_layout();
        return view! { <section class="panel"><Empty icon=IconName::Fleet title=text.no_cluster detail=text.no_cluster_detail/></section> }.into_any();
    }
    match page.plan {
        Some(plan) => {
            let edit = CreateForm { review: String::new(), ..page.form.clone() };
            let plan_form = PlanForm {
                confirm_name: None,
                action: routes::create(&CreateForm::default()),
                replan: routes::create(&page.form),
                cancel: routes::create(&edit),
                hidden: hidden_fields(&page.form),
            };
            view! { <PlanView plan plan_form form_error reason replan/> }.into_any()
        }
        None => view! { <EditForm page form_error/> }.into_any(),
    }
}

#[component]
fn EditForm(page: CreatePage, form_error: FormError) -> impl IntoView {
    let text = &messages().create;
    subscribe_layout();
    view! {
        <div class="view create-page">
            <h1>{text.title}</h1>
            <FormErrorNote error=form_error/>
            <ErrorSummary errors=page.errors.clone()/>
            <form class="cols" method="get" action=routes::create(&CreateForm::default()).to_string()>
                <input type="hidden" name="review" value="yes"/>
                <input type="hidden" name="kept" value=page.form.reuse_volumes.clone()/>
                // Enter in a field activates the form's first button, which must be the review and not a preset.
                <button class="vh" tabindex="-1" aria-hidden="true">{text.review}</button>
                <div class="stack gap">
                    <Drivers page=page.clone()/>
                    <FormFields page=page.clone()/>
                </div>
                <aside class="stack gap review">
                    <CreateSummary form=page.form/>
                    <div class="row">
                        <button class="btn primary">{text.review}</button>
                        <a class="btn plain" href=routes::fleet(&FleetQuery::default()).to_string()>{messages().plan.cancel}</a>
                    </div>
                    <p class="dim small">{text.review_next}</p>
                </aside>
            </form>
        </div>
    }
}

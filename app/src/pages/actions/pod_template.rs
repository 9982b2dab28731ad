//! The page that changes the pod template: a form with the current values, then a review of every
//! changed line. The whole form is in the URL, and contains no secrets.

mod fields;

use leptos::prelude::*;
use menagerie_model::actions::{ActionKind, pod_template::PodObject};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::actions::{
    pages::PodTemplatePage,
    pod_template::{CurrentVolume, form::PodForm},
};

use self::fields::Fields;
use super::create::ErrorSummary;
use crate::{
    components::{
        Confirming, PageTitle, PlanForm, PlanView, adopt_offer, blocked_action, use_confirming,
    },
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{FormErrorNote, Loaded, Panel, original_field},
};

#[component]
pub fn PodTemplate() -> impl IntoView {
    let name = use_ensemble_name();
    let pairs = use_query::<Vec<(String, String)>>();
    let request = move || (name.get(), PodForm::from_pairs(pairs.get()));
    let page =
        server_fns::page_resource(request, |(name, form)| server_fns::get_pod_template(name, form));
    let confirming = use_confirming(page);
    let body = move |page: PodTemplatePage| view! { <Body page confirming /> };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.pod_template, name.get().name) />
        <Loaded resource=page now=|page: &PodTemplatePage| Some(page.read_at) view=body />
    }
}

#[component]
fn Body(page: PodTemplatePage, confirming: Confirming) -> impl IntoView {
    if let Some(fact) = &page.blocked_by {
        return blocked_action(&page.ensemble, ActionKind::PodTemplate, fact, None);
    }
    let Some(plan) = page.plan else {
        return view! { <EditForm page form_error=confirming.error() /> }.into_any();
    };
    let name = page.ensemble;
    let form = page.form;
    let edit = PodForm { review: false, ..form.clone() };
    let plan_form = PlanForm {
        cancel: if plan.steps.is_empty() {
            routes::ensemble(&name)
        } else {
            routes::pod_template_with(&name, &edit)
        },
        ..PlanForm::new(&plan, routes::pod_template_with(&name, &form), form.pairs())
    };
    let adopt = page.object.is_none().then(|| view! { <div class="row">{adopt_offer()}</div> });
    view! {
        <PlanView plan plan_form confirming />
        {adopt}
    }
    .into_any()
}

#[component]
fn EditForm(page: PodTemplatePage, form_error: FormError) -> impl IntoView {
    let text = messages();
    let name = page.ensemble.clone();
    let fields = view! { <Fields page=page.clone() /> };
    let original = page.form.original_for(&page.fields);
    view! {
        <div class="view create-page">
            <h2 class="page-title">{text.pod_template.title}</h2>
            <FormErrorNote error=form_error />
            <ErrorSummary errors=page.errors.clone() />
            <form class="cols" method="get" action=routes::pod_template(&name).to_string()>
                <input type="hidden" name="review" value="yes" />
                {original_field(&original)}
                <div class="stack gap">{fields}</div>
                <aside class="stack gap review">
                    <Notes object=page.object volume=page.volume />
                    <div class="row">
                        <button class="btn primary">{text.pod_template.review}</button>
                        <a
                            class="btn plain"
                            data-key="Escape"
                            href=routes::ensemble(&name).to_string()
                        >
                            {text.plan.cancel}
                        </a>
                    </div>
                    <p class="dim small">{text.pod_template.review_next}</p>
                </aside>
            </form>
        </div>
    }
}

/// The panels next to the form.
#[component]
fn Notes(object: Option<PodObject>, volume: CurrentVolume) -> impl IntoView {
    let text = &messages().pod_template;
    object.map(|object| {
        let source = (text.stored_in)(&object);
        let restarts = (text.restarts)(object.source);
        view! {
            <Panel id="facts" title=text.facts note=text.facts_note>
                <div class="body stack soft">
                    <p>{source}</p>
                    <p>{restarts}</p>
                    <p>{text.reserved}</p>
                </div>
            </Panel>
            <Panel id="volume" title=text.volume>
                <div class="body stack soft">
                    <p>{(text.volume_text)(&volume)}</p>
                    <p>{text.volume_note}</p>
                </div>
            </Panel>
        }
    })
}

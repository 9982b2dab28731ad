//! The page that changes settings: a form with the current values, then a review of every changed
//! line. The whole form is in the URL, and contains no secrets.

mod fields;

use leptos::prelude::*;
use menagerie_model::actions::{ActionKind, settings::SettingEffect};
use menagerie_routes as routes;
use menagerie_routes::FormError;
use menagerie_view::{
    actions::{pages::ConfigurePage, settings::form::ConfigureForm},
    original::Original,
};

use self::fields::{Fields, RestartTiming};
use super::create::ErrorSummary;
use crate::{
    components::{
        Confirming, PageTitle, PlanForm, PlanView, adopt_offer, blocked_action, use_confirming,
    },
    i18n::{messages, punctuation},
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{FormErrorNote, Loaded, Panel, original_field},
};

#[component]
pub fn Configure() -> impl IntoView {
    let name = use_ensemble_name();
    let pairs = use_query::<Vec<(String, String)>>();
    let request = move || (name.get(), ConfigureForm::from_pairs(pairs.get()));
    let page =
        server_fns::page_resource(request, |(name, form)| server_fns::get_configure(name, form));
    let confirming = use_confirming(page);
    let body = move |page: ConfigurePage| view! { <Body page confirming /> };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.configure, name.get().name) />
        <Loaded resource=page now=|page: &ConfigurePage| Some(page.read_at) view=body />
    }
}

#[component]
fn Body(page: ConfigurePage, confirming: Confirming) -> impl IntoView {
    if let Some(fact) = &page.blocked_by {
        return blocked_action(&page.ensemble, ActionKind::Configure, fact, None);
    }
    let Some(plan) = page.plan else {
        return view! { <EditForm page form_error=confirming.error() /> }.into_any();
    };
    let name = page.ensemble;
    let form = page.form;
    let edit = ConfigureForm { review: false, ..form.clone() };
    let plan_form = PlanForm {
        cancel: if plan.steps.is_empty() {
            routes::ensemble(&name)
        } else {
            routes::configure_with(&name, &edit)
        },
        ..PlanForm::new(&plan, routes::configure_with(&name, &form), form.pairs())
    };
    let adopt = page.object.is_none().then(|| view! { <div class="row">{adopt_offer()}</div> });
    view! {
        <PlanView plan plan_form confirming />
        {adopt}
    }
    .into_any()
}

#[component]
fn EditForm(page: ConfigurePage, form_error: FormError) -> impl IntoView {
    let text = messages();
    let name = page.ensemble.clone();
    let fields = view! { <Fields page=page.clone() /> };
    let original = Original::new(
        page.settings
            .iter()
            .map(|setting| (setting.key.key(), setting.value.as_deref().unwrap_or_default())),
    );
    let timing = view! { <RestartTiming later=page.form.later /> };
    let ignored =
        page.settings.iter().filter(|setting| setting.effect == SettingEffect::Ignored).count()
            as u64;
    view! {
        <div class="view create-page">
            <h2 class="page-title">{text.configure.title}</h2>
            <FormErrorNote error=form_error />
            <ErrorSummary errors=page.errors.clone() />
            <form class="cols" method="get" action=routes::configure(&name).to_string()>
                <input type="hidden" name="review" value="yes" />
                {original_field(&original)}
                <div class="stack gap">{fields} {timing}</div>
                <aside class="stack gap review">
                    <Panel id="facts" title=text.configure.facts note=text.configure.facts_note>
                        <div class="body stack soft">
                            <p>{page.object.map(|object| (text.configure.stored_in)(&object))}</p>
                            <p>
                                {text.configure.read_at_start} {punctuation().space}
                                {text.configure.empty_hint}
                            </p>
                            {(ignored > 0)
                                .then(|| view! { <p>{(text.configure.ignored)(ignored)}</p> })}
                        </div>
                    </Panel>
                    <div class="row">
                        <button class="btn primary">{text.configure.review}</button>
                        <a
                            class="btn plain"
                            data-key="Escape"
                            href=routes::ensemble(&name).to_string()
                        >
                            {text.plan.cancel}
                        </a>
                    </div>
                    <p class="dim small">{text.configure.review_next}</p>
                </aside>
            </form>
        </div>
    }
}

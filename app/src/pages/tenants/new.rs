//! The form that asks for a tenant, and its review.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{form_field::Field as FieldName, tenants::TenantField};
use menagerie_routes as routes;
use menagerie_view::tenants::{NewTenantForm, NewTenantPage, Offer, format_bytes};

use super::{
    Rejected,
    plan::{render_plan, render_refusal},
};
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, create_kinds, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Choice, Empty, Field, FormErrorNote, IconName, Loaded, next_step},
};

#[component]
pub fn NewTenant() -> impl IntoView {
    let title = messages().tenants.new_tenant;
    let form = use_query::<NewTenantForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get(), server_fns::get_new_tenant);
    subscribe_layout();
    provide_submit_input();
    view! {
        <PageTitle text=title />
        <div class="view create-page tenant-page">
            <h1>{title}</h1>
            {create_kinds(true, "")}
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &NewTenantPage| Some(page.now)
                view=move |page| render_body(&page, &form.get_untracked())
            />
        </div>
    }
}

fn render_body(page: &NewTenantPage, form: &NewTenantForm) -> AnyView {
    if let Some(Ok(plan)) = &page.plan {
        return render_plan(
            plan,
            &routes::tenants::new(form),
            &routes::tenants::new(&NewTenantForm { review: false, ..form.clone() }),
        );
    }
    let chosen = page.offers.iter().find(|offer| offer.host.to_string() == form.shared_ensemble);
    let for_namespace =
        || page.offers.iter().find(|offer| offer.namespaces.contains(&form.namespace));
    let Some(offer) = chosen.or_else(for_namespace).or(page.offers.first()) else {
        let Explained { title, detail } = messages().tenants.no_offer;
        let help = next_step(&routes::help_page("teams/tenants.md"), messages().shell.help);
        return erased(view! {
            <section class="panel">
                <Empty icon=IconName::Fleet title detail>
                    {help}
                </Empty>
            </section>
        });
    };
    erased((render_refusal(page.plan.as_ref()), render_form(page, form, offer)))
}

fn render_form(page: &NewTenantPage, form: &NewTenantForm, offer: &Offer) -> AnyView {
    let text = &messages().tenants;
    let rejected = Rejected::by_plan(page.plan.as_ref());
    let to_choice =
        |offer: &Offer| Choice { value: offer.host.to_string(), label: offer.host.to_string() };
    let hosts: Vec<Choice> = page.offers.iter().map(to_choice).collect();
    let mut namespaces: Vec<String> =
        page.offers.iter().flat_map(|offer| offer.namespaces.clone()).collect();
    namespaces.sort();
    namespaces.dedup();
    let namespace = match namespaces.as_slice() {
        [only] if form.namespace.is_empty() => only.clone(),
        _ => form.namespace.clone(),
    };
    // The hints stay when the user chooses another ensemble, so they must hold for all.
    let (default, max) = (offer.default_quota, offer.max_quota);
    let hints =
        if page.offers.iter().all(|other| (other.default_quota, other.max_quota) == (default, max))
        {
            [
                (text.default_hint)(&default.znodes.to_string(), &max.znodes.to_string()),
                (text.default_hint)(&format_bytes(default.bytes), &format_bytes(max.bytes)),
            ]
        } else {
            [text.defaults_vary; 2].map(str::to_owned)
        };
    let [znodes_hint, bytes_hint] = hints;
    let path = page.offers.iter().any(|offer| offer.can_choose_path).then(|| {
        view! {
            <Field
                name="path"
                label=text.path
                value=form.path.clone()
                hint=text.path_hint
                error=rejected.message(FieldName::Path)
            />
        }
    });
    let host = TenantField::SharedEnsemble;
    erased(view! {
        <p class="soft">{text.intro}</p>
        <form
            class="panel"
            method="get"
            action=routes::tenants::new(&NewTenantForm::default()).to_string()
            aria-label=text.new_tenant
        >
            <div class="body stack tight">
                <input type="hidden" name="review" value="yes" />
                <Field
                    name=host.into_str()
                    label=(text.field)(host)
                    value=offer.host.to_string()
                    choices=hosts
                    error=rejected.message(FieldName::Tenant(host))
                />
                <div class="pair">
                    <Field
                        name="namespace"
                        label=text.namespace
                        value=namespace
                        hint=text.namespace_hint
                        list=namespaces
                        error=rejected.message(FieldName::Namespace)
                    />
                    <Field
                        name="name"
                        label=text.name
                        value=form.name.clone()
                        hint=text.name_hint
                        error=rejected.message(FieldName::Name)
                    />
                </div>
                <div class="pair">
                    {rejected.render_field(TenantField::Znodes, &form.znodes, znodes_hint)}
                    {rejected.render_field(TenantField::Bytes, &form.bytes, bytes_hint)}
                </div>
                {path}
                <div class="row">
                    <button class="btn primary">{messages().create.review}</button>
                </div>
            </div>
        </form>
    })
}

//! The links to an ensemble's status page, and the form that creates one.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, ensemble::status_link::StatusLink, form_field::Field as FieldName,
};
use menagerie_routes as routes;
use menagerie_view::ensemble::status_link::{StatusLinkForm, StatusLinksPage};

use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    pages::access::users::SecretNote,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_query},
    ui::{Field, FormErrorNote, Loaded, Panel},
};

#[component]
pub fn StatusLinks() -> impl IntoView {
    let text = &messages().status;
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || name.get(), server_fns::list_status_links);
    let form = use_query::<StatusLinkForm>();
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page alerts-page">
            <h2 class="page-title">{text.title}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|_: &StatusLinksPage| None
                view=move |page| view! { <Body page form=form.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(page: StatusLinksPage, form: StatusLinkForm) -> impl IntoView {
    let text = &messages().status;
    let label = messages().problem.field;
    let empty = page.links.is_empty().then(|| view! { <p class="more">{text.none}</p> });
    let rows = page.links.into_iter().map(|link| row(&page.ensemble, link)).collect_view();
    view! {
        {page
            .new_secret
            .map(|created| {
                view! {
                    <SecretNote
                        title=(text.link_created)(&created.name)
                        hint=text.link_created_hint
                        secret=created.secret
                    />
                }
            })}
        <Panel id="links" title=text.links note=text.links_note>
            <ul class="others">{rows}</ul>
            {empty}
            <form
                method="post"
                action=routes::status_links(&page.ensemble, &StatusLinkForm::default()).to_string()
                class="body fields"
            >
                <Field
                    name="name"
                    label=label(FieldName::Name)
                    value=form.name
                    hint=text.name_hint
                />
                <Field
                    name="days"
                    label=label(FieldName::Days)
                    value=if form.days.is_empty() { "90".into() } else { form.days }
                    hint=text.days_hint
                />
                <div class="row">
                    <button class="btn primary">{text.create}</button>
                </div>
            </form>
        </Panel>
    }
}

fn row(ensemble: &EnsembleName, link: StatusLink) -> impl IntoView + use<> {
    let text = &messages().status;
    let action = routes::revoke_status_link(ensemble, &link.id).to_string();
    let label = format!("{} {}", text.revoke, link.name);
    view! {
        <li>
            <div>
                <strong>{link.name}</strong>
                <p class="soft">{(text.link_summary)(&link.by, &link.until.format_utc())}</p>
            </div>
            <form method="post" action=action>
                <button class="btn s" aria-label=label>
                    {text.revoke}
                </button>
            </form>
        </li>
    }
}

//! The user's own roles, and the form that requests another for a time.

use leptos::prelude::*;
use menagerie_model::form_field::Field as FormField;
use menagerie_routes as routes;
use menagerie_view::access::temporary::{RoleForm, RolesPage};

use super::users::{BindingItem, Tabs, role_choices};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Field, FormErrorNote, Loaded, Panel},
};

const DEFAULT_DURATION: &str = "2h";

#[component]
pub fn OwnRoles() -> impl IntoView {
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::list_own_roles());
    subscribe_layout();
    view! {
        <PageTitle text=messages().roles.title />
        <div class="view access-page">
            <header class="row">
                <h1>{messages().access.title}</h1>
            </header>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &RolesPage| Some(page.now)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: RolesPage) -> impl IntoView {
    let text = &messages().roles;
    let RolesPage { rows, controllers, scopes, can_admin, .. } = page;
    let empty = rows.is_empty().then(|| view! { <p class="soft">{text.none}</p> });
    let rows = rows.into_iter().map(|row| view! { <BindingItem row /> }).collect_view();
    view! {
        <Tabs active="roles" can_admin />
        <Panel id="roles" title=text.title>
            <div class="body">{empty}<ul class="plain stack tight">{rows}</ul></div>
        </Panel>
        {(!controllers.is_empty()).then(|| view! { <Controllers names=controllers /> })}
        <RequestForm scopes />
    }
}

/// Says who can't be the viewer's second person, and how to change that.
#[component]
fn Controllers(names: Vec<String>) -> impl IntoView {
    let text = &messages().roles;
    let title = (text.controlled_by)(&names);
    view! {
        <Panel id="controllers" title>
            <div class="body stack">
                <p class="soft">{text.controlled_detail}</p>
                <div class="row">
                    <a class="btn" href=routes::sessions().to_string()>
                        {text.change_password}
                    </a>
                    <a class="btn" href=routes::tokens().to_string()>
                        {text.review_tokens}
                    </a>
                </div>
            </div>
        </Panel>
    }
}

/// Rejected input comes back in the URL.
#[component]
fn RequestForm(scopes: Vec<String>) -> impl IntoView {
    let text = &messages().roles;
    let label = messages().problem.field;
    let RoleForm { role, scope, duration } = use_query::<RoleForm>().get_untracked();
    let duration = if duration.is_empty() { DEFAULT_DURATION.to_owned() } else { duration };
    let reason = use_form_error().get_untracked().reason;
    view! {
        <Panel id="request" title=text.request>
            <form method="post" action=routes::own_roles().to_string() class="body stack">
                <p class="soft">{text.request_detail}</p>
                <div class="fields">
                    <Field
                        name="role"
                        label=label(FormField::Role)
                        value=role
                        choices=role_choices(None)
                    />
                    <Field
                        name="scope"
                        label=label(FormField::Scope)
                        value=scope
                        hint=messages().access.scope_hint
                        list=scopes
                    />
                    <Field
                        name="duration"
                        label=label(FormField::Duration)
                        value=duration
                        hint=text.duration_hint
                    />
                </div>
                <Field
                    name="reason"
                    label=label(FormField::Reason)
                    value=reason
                    hint=text.reason_hint
                />
                <div class="row">
                    <button class="btn primary">{text.submit}</button>
                </div>
            </form>
        </Panel>
    }
}

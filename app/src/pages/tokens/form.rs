//! The form that creates a token. Rejected input comes back in the URL.

use leptos::prelude::*;
use menagerie_model::access::{AccountId, Binding, TokenForm, minimal_role};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    pages::access::role_choices,
    state::use_query,
    ui::{Choice, Field},
};

/// The form. Users who may create tokens for service accounts can also choose the account.
#[component]
pub fn CreateToken(services: Vec<(AccountId, String)>, bindings: Vec<Binding>, scopes: Vec<String>) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let form = use_query::<TokenForm>().get_untracked();
    let first = bindings.first();
    // Default to the least privileged role that is useful.
    let role = value_or(form.role, minimal_role(&bindings).key());
    let scope = value_or(form.scope, &first.map_or_else(String::new, |binding| binding.scope.to_string()));
    let account = (!services.is_empty()).then(|| {
        let own_account = Choice { value: String::new(), label: (page_text.your_account)(text.shell.profile) };
        let others = services.into_iter().map(|(id, name)| Choice { value: id.0, label: name });
        let choices: Vec<Choice> = std::iter::once(own_account).chain(others).collect();
        view! { <Field name="account" label=page_text.account value=form.account choices/> }
    });
    view! {
        <section class="panel" aria-labelledby="new">
            <header><h2 id="new">{page_text.new}</h2></header>
            <form method="post" action=routes::tokens().to_string() class="body stack">
                <div class="fields">
                    <Field name="name" label=page_text.name value=form.name hint=page_text.name_hint/>
                    {account}
                    <Field name="role" label=page_text.role value=role choices=role_choices(None)/>
                    <Field name="scope" label=page_text.scope value=scope hint=text.access.scope_hint list=scopes/>
                    <Field name="days" label=page_text.days value=value_or(form.days, "30") hint=page_text.days_hint/>
                </div>
                <div class="row"><button class="btn primary">{page_text.submit}</button></div>
            </form>
        </section>
    }
}

fn value_or(value: String, fallback: &str) -> String {
    if value.is_empty() { fallback.into() } else { value }
}

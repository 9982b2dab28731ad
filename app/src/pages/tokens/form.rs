//! The form that creates a token. Rejected input comes back in the URL.

use leptos::prelude::*;
use menagerie_model::access::{AccountId, Binding, TokenForm, least_of};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    pages::access::roles,
    state::use_query,
    ui::{Choice, Field},
};

/// The form. Users who may create tokens for service accounts can also choose the account.
#[component]
pub fn New(services: Vec<(AccountId, String)>, own: Vec<Binding>, scopes: Vec<String>) -> impl IntoView {
    let w = words();
    let t = &w.access.token_page;
    let typed = use_query::<TokenForm>().get_untracked();
    let first = own.first();
    // Default to the least privileged role that is useful.
    let role = or(typed.role, least_of(&own).key());
    let scope = or(typed.scope, &first.map_or_else(String::new, |binding| binding.scope.to_string()));
    let account = (!services.is_empty()).then(|| {
        let you = Choice { value: String::new(), label: (t.own)(w.shell.you) };
        let others = services.into_iter().map(|(id, name)| Choice { value: id.0, label: name });
        let choices: Vec<Choice> = std::iter::once(you).chain(others).collect();
        view! { <Field name="account" label=t.account value=typed.account choices/> }
    });
    view! {
        <section class="panel" aria-labelledby="new">
            <header><h2 id="new">{t.new}</h2></header>
            <form method="post" action=routes::tokens().to_string() class="body stack">
                <div class="fields">
                    <Field name="name" label=t.name value=typed.name hint=t.name_hint/>
                    {account}
                    <Field name="role" label=t.role value=role choices=roles(None)/>
                    <Field name="scope" label=t.scope value=scope hint=w.access.scope_hint list=scopes/>
                    <Field name="days" label=t.days value=or(typed.days, "30") hint=t.days_hint/>
                </div>
                <div class="row"><button class="btn primary">{t.submit}</button></div>
            </form>
        </section>
    }
}

fn or(typed: String, otherwise: &str) -> String {
    if typed.is_empty() { otherwise.into() } else { typed }
}

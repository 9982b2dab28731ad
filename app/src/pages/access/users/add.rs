//! The form that adds an account. Rejected input comes back in the URL.

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator,
    access::{AccountKind, role_table},
};
use menagerie_routes as routes;
use menagerie_view::access::account::{AccountForm, UsersQuery};

use crate::{
    i18n::messages,
    state::use_query,
    ui::{Choice, Field},
};

#[component]
pub fn AddAccount(scopes: Vec<String>) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.users_page;
    let form = use_query::<AccountForm>().get_untracked();
    let cancel_url = routes::users(&UsersQuery::default()).to_string();
    let kinds = AccountKind::iter()
        .map(|kind| Choice { value: kind.into_str().into(), label: (text.kind)(kind).into() })
        .collect::<Vec<_>>();
    let scope = if form.scope.is_empty() { "*".into() } else { form.scope };
    view! {
        <section class="panel" aria-labelledby="add">
            <header>
                <h2 id="add">{page_text.add}</h2>
            </header>
            <form
                method="post"
                action=routes::users(
                        &UsersQuery {
                            open: "new".into(),
                            ..UsersQuery::default()
                        },
                    )
                    .to_string()
                class="body stack"
            >
                <p class="soft">{page_text.add_detail}</p>
                <div class="fields">
                    <Field
                        name="name"
                        label=page_text.name
                        value=form.name
                        hint=page_text.name_hint
                    />
                    <Field
                        name="kind"
                        label=page_text.kind
                        value=form.kind
                        hint=page_text.kind_hint
                        choices=kinds
                    />
                    <Field
                        name="role"
                        label=page_text.role
                        value=form.role
                        choices=role_choices(Some(page_text.no_role))
                    />
                    <Field
                        name="scope"
                        label=page_text.scope
                        value=scope
                        hint=text.scope_hint
                        list=scopes
                    />
                </div>
                <div class="row">
                    <button class="btn primary">{page_text.submit}</button>
                    <a class="btn plain" data-key="Escape" href=cancel_url>
                        {page_text.cancel}
                    </a>
                </div>
            </form>
        </section>
    }
}

/// Returns every role as a choice, after an empty choice if `none` gives a label for it.
pub fn role_choices(none: Option<&'static str>) -> Vec<Choice> {
    let none = none.map(|label| Choice { value: String::new(), label: label.into() });
    let all = role_table().map(|(role, _)| Choice {
        value: role.into_str().into(),
        label: (messages().shell.role)(role).into(),
    });
    none.into_iter().chain(all).collect()
}

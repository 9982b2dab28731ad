//! An account's details: its bindings, sessions and actions.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    access::{AccountId, AccountKind, AccountRow, BindingRow},
    form_field,
};
use menagerie_routes as routes;
use menagerie_view::access::{
    account::{SessionRow, UsersQuery},
    temporary::RoleForm,
};

use super::add::role_choices;
use crate::{
    i18n::messages,
    state::use_query,
    ui::{Badge, Field, Shape, TimeOfDay},
};

#[component]
pub fn AccountDetails(
    account: AccountRow,
    sessions: Vec<SessionRow>,
    scopes: Vec<String>,
    can_manage: bool,
    query: UsersQuery,
    now: Timestamp,
) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.users_page;
    let close_url = routes::users(&UsersQuery { open: String::new(), ..query }).to_string();
    let disabled = account
        .disabled_at
        .map(|_| view! { <Badge shape=Shape::Stopped label=page_text.disabled /> });
    let bindings =
        account.bindings.iter().cloned().map(|row| view! { <BindingItem row /> }).collect_view();
    let sessions = (!sessions.is_empty())
        .then(|| view! { <Sessions account=account.id.clone() sessions now /> });
    let kind = account.kind;
    let is_disabled = account.disabled_at.is_some();
    view! {
        <section class="panel" aria-labelledby="opened">
            <header>
                <h2 id="opened">{account.name.clone()}</h2>
                <span class="dim">{(text.kind)(account.kind)}</span>
                {disabled}
                <a class="btn plain s end" data-key="Escape" href=close_url>
                    {page_text.close}
                </a>
            </header>
            <div class="body stack">
                {(!can_manage).then_some(view! { <p class="soft">{page_text.partial}</p> })}
                <ul class="plain stack tight">{bindings}</ul>
                <AddBinding account=account.id.clone() scopes /> {sessions}
                {can_manage.then(|| view! { <AccountActions id=account.id kind is_disabled /> })}
            </div>
        </section>
    }
}

#[component]
pub fn BindingItem(row: BindingRow) -> impl IntoView {
    let text = messages();
    let description = format!(
        "{} · {}",
        (text.shell.role)(row.binding.role),
        (text.access.binding_scope)(&row.binding)
    );
    let label = (text.access.users_page.unbind_label)(&description);
    let remove = row.removable.then(|| {
        view! {
            <form method="post" action=routes::unbind(&row.id).to_string()>
                <button class="btn s" aria-label=label>
                    {text.access.users_page.unbind}
                </button>
            </form>
        }
    });
    let source = row.group.map(|group| {
        let label = (text.access.users_page.by_group)(&group);
        view! { <span class="dim small">{label}</span> }
    });
    view! {
        <li class="row">
            {
                view! { <super::row::BindingLabel binding=row.binding expires_at=row.expires_at /> }
            }{source}{remove}
        </li>
    }
}

/// The form that adds a binding. Rejected input comes back in the URL.
#[component]
fn AddBinding(account: AccountId, scopes: Vec<String>) -> impl IntoView {
    let text = &messages().access;
    let form = use_query::<RoleForm>().get_untracked();
    let duration_label = (messages().problem.field)(form_field::Field::Duration);
    view! {
        <form
            method="post"
            action=routes::account_change(&account, "bind").to_string()
            class="row binder"
        >
            <Field
                name="role"
                label=text.users_page.role
                value=form.role
                choices=role_choices(None)
            />
            <Field
                name="scope"
                label=text.users_page.scope
                value=form.scope
                hint=text.scope_hint
                list=scopes
            />
            <Field
                name="duration"
                label=duration_label
                value=form.duration
                hint=messages().roles.optional_duration_hint
            />
            <button class="btn">{text.users_page.bind}</button>
        </form>
    }
}

#[component]
fn Sessions(account: AccountId, sessions: Vec<SessionRow>, now: Timestamp) -> impl IntoView {
    let page_text = &messages().access.users_page;
    let rows = sessions.into_iter().map(|session| {
        let action = routes::end_session(&account, &session.key).to_string();
        view! {
            <li class="row">
                <TimeOfDay at=session.started_at now />
                <span class="mono soft">{session.origin}</span>
                <form method="post" action=action>
                    <button class="btn s">{page_text.end}</button>
                </form>
            </li>
        }
    });
    view! {
        <h3>{page_text.sessions}</h3>
        <ul class="plain stack tight">{rows.collect_view()}</ul>
    }
}

#[component]
fn AccountActions(id: AccountId, kind: AccountKind, is_disabled: bool) -> impl IntoView {
    let page_text = &messages().access.users_page;
    let page_url =
        routes::users(&UsersQuery { open: id.0.clone(), ..UsersQuery::default() }).to_string();
    let password = (kind == AccountKind::User).then(|| {
        view! {
            <form method="post" action=page_url>
                <input type="hidden" name="reset" value=id.0.clone() />
                <button class="btn" title=page_text.reset_detail>
                    {page_text.reset}
                </button>
            </form>
        }
    });
    let (change, label, hint) = if is_disabled {
        ("enable", page_text.enable, "")
    } else {
        ("disable", page_text.disable, page_text.disable_detail)
    };
    view! {
        <div class="row">
            {password} <form method="post" action=routes::account_change(&id, change).to_string()>
                <button class="btn danger" title=hint>
                    {label}
                </button>
            </form> <span class="dim small">{hint}</span>
        </div>
    }
}

//! An account in the list: its bindings, its session and token counts, and when it was last seen.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Timestamp,
    access::{AccountRow, Binding},
};
use menagerie_routes as routes;
use menagerie_view::access::account::UsersQuery;

use crate::{
    i18n::messages,
    ui::{Ago, Badge, Shape},
};

/// A table row whose link opens the account's details above the list.
#[component]
pub fn Row(
    account: AccountRow,
    query: UsersQuery,
    is_selected: bool,
    now: Timestamp,
) -> impl IntoView {
    let text = &messages().access;
    let href = routes::users(&UsersQuery { open: account.id.0.clone(), ..query }).to_string();
    let bindings = if account.bindings.is_empty() {
        Either::Left(view! { <span class="dim">{text.users_page.no_binding}</span> })
    } else {
        Either::Right(
            account
                .bindings
                .iter()
                .map(|row| {
                    let binding = row.binding.clone();
                    view! { <BindingLabel binding expires_at=row.expires_at /> }
                })
                .collect_view(),
        )
    };
    let last_seen = match account.seen_at {
        Some(at) => Either::Left(view! { <Ago at now /> }),
        None => Either::Right(text.never),
    };
    let disabled = account
        .disabled_at
        .map(|_| view! { <Badge shape=Shape::Stopped label=text.users_page.disabled /> });
    view! {
        <tr class:sel=is_selected>
            <th scope="row">
                <a class="go" href=href>
                    {account.name}
                </a>
                <span class="why">{(text.kind)(account.kind)}</span>
                {disabled}
            </th>
            <td>{bindings}</td>
            <td class="n soft opt">
                {(text.users_page.usage_counts)(account.sessions, account.tokens)}
            </td>
            <td class="n soft opt">{last_seen}</td>
        </tr>
    }
}

/// A binding's role and scope, such as `operator alpha/orders`.
#[component]
pub fn BindingLabel(binding: Binding, expires_at: Option<Timestamp>) -> impl IntoView {
    let text = messages();
    let expiry = expires_at.map(|at| {
        view! {
            " "
            <time class="dim small" datetime=at.rfc3339()>
                {(text.roles.until)(at)}
            </time>
        }
    });
    view! {
        <span class="bind">
            <b>{(text.shell.role)(binding.role)}</b>
            " "
            <span class="soft">{(text.access.binding_scope)(&binding)}</span>
            {expiry}
        </span>
    }
}

//! The users with their passwords, and the clients that have yet to move to TLS.

use std::collections::BTreeMap;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::security::{Generation, Overlap, SUPER_USER, Security},
};
use menagerie_routes as routes;
use menagerie_view::{actions::security::form::SecurityForm, ensemble::client::Clients};

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::Panel,
};

pub fn users(name: &EnsembleName, security: &Security) -> AnyView {
    let text = &messages().security;
    let columns = &text.user_columns;
    let users = security
        .users
        .iter()
        .map(|(user, passwords)| (user.as_str(), passwords))
        .chain([(SUPER_USER, &security.super_user)]);
    let rows = users.map(|(user, passwords)| user_row(name, user, passwords)).collect_view();
    erased(view! {
        <Panel id="users" title=text.users note=text.users_note>
            <table class="tbl wrapping" aria-labelledby="users">
                <thead>
                    <tr>{headings(&[columns.user, columns.logins, columns.buttons])}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </Panel>
    })
}

fn user_row(name: &EnsembleName, user: &str, passwords: &Overlap<Generation>) -> AnyView {
    let text = &messages().security;
    let is_super_user = user == SUPER_USER;
    let password = |generation: &Generation| {
        // The super-user signs in with the digest scheme, under one name.
        let login = if is_super_user { user.to_owned() } else { generation.login(user) };
        let age = (*generation != passwords.current)
            .then(|| view! { <span class="dim">" · "{text.old_password}</span> });
        view! {
            <div>
                <span class="mono">{login}" · "{generation.secret(&name.name, user)}</span>
                {age}
            </div>
        }
    };
    let button = |label: &'static str, field: fn(&mut SecurityForm) -> &mut String| {
        let mut form = SecurityForm::for_review();
        user.clone_into(field(&mut form));
        let href = routes::security(name, &form).to_string();
        view! {
            <a class="btn s" href=href aria-label=format!("{label}{}{user}", punctuation().colon)>
                {label}
            </a>
        }
    };
    let next = if passwords.other.is_some() {
        button(text.retire, |form| &mut form.retire)
    } else {
        button(text.rotate, |form| &mut form.rotate)
    };
    let remove = (!is_super_user).then(|| button(text.remove, |form| &mut form.remove_users));
    let note = is_super_user.then(|| view! { <div class="dim small">{text.super_user_note}</div> });
    let logins = passwords.all().map(password).collect_view();
    erased(view! {
        <tr>
            <th scope="row">
                <span class="mono">{user.to_owned()}</span>
                {note}
            </th>
            <td>{logins}</td>
            <td>
                <div class="row">{next}{remove}</div>
            </td>
        </tr>
    })
}

/// Lists the sessions by workload, because that is what has to be reconfigured.
pub fn plaintext_clients(name: &EnsembleName, clients: &Clients) -> AnyView {
    let text = &messages().security;
    let columns = &text.client_columns;
    let mut sessions: BTreeMap<String, u32> = BTreeMap::new();
    let mut unknown = [&clients.coverage.silent[..], &clients.coverage.unasked].concat();
    for session in &clients.sessions {
        if session.uses_tls.is_some() {
            let workload = session.pod.as_ref().map(|pod| {
                format!("{} · {}", pod.namespace, pod.workload.as_ref().unwrap_or(&pod.name))
            });
            *sessions.entry(workload.unwrap_or_else(|| session.host().to_owned())).or_default() +=
                1;
        } else if !unknown.contains(&session.member) {
            unknown.push(session.member.clone());
        }
    }
    let remark = if unknown.is_empty() {
        (sessions.is_empty() && clients.coverage.has_all_clients())
            .then(|| text.no_plaintext_clients.to_owned())
    } else {
        Some((text.unknown_clients)(&unknown.join(", ")))
    };
    let table = (!sessions.is_empty()).then(|| {
        let rows = sessions.into_iter().map(|(client, count)| {
            view! {
                <tr>
                    <th scope="row" class="mono">
                        {client}
                    </th>
                    <td>{count}</td>
                </tr>
            }
        });
        view! {
            <table class="tbl wrapping" aria-labelledby="plaintext-clients">
                <thead>
                    <tr>{headings(&[columns.client, columns.sessions])}</tr>
                </thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
        }
    });
    let href = routes::clients(name).to_string();
    erased(view! {
        <Panel id="plaintext-clients" title=text.plaintext_clients>
            {table}
            <div class="body stack">
                {remark.map(|remark| view! { <p class="soft">{remark}</p> })} <div class="row">
                    <a class="btn s" href=href>
                        {text.all_clients}
                    </a>
                </div>
            </div>
        </Panel>
    })
}

fn headings(columns: &[&'static str]) -> AnyView {
    erased(columns.iter().map(|heading| view! { <th scope="col">{*heading}</th> }).collect_view())
}

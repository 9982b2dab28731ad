//! Credentials for ensembles whose ACLs require authentication, and the form that adds one. A stored password is never shown.

use leptos::{either::Either, prelude::*};
use menagerie_model::access::{Credential, CredentialForm, CredentialRow, CredentialsPage, Scheme, Verb};
use menagerie_routes as routes;

use super::access::Tabs;
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_query, use_returned},
    ui::{Choice, Empty, Field, IconName, Loaded, Note, ReturnedProblem, Shape},
};

#[component]
pub fn Credentials() -> impl IntoView {
    let w = &words().access;
    let returned = use_returned();
    let page = server_fns::ask(|| (), |()| server_fns::get_credentials());
    follow_panel();
    view! {
        <PageTitle text=w.credentials/>
        <div class="view access-page">
            <header class="row"><h1>{w.title}</h1></header>
            {move || view! { <ReturnedProblem returned=returned.get()/> }}
            <Loaded resource=page now=|page: &CredentialsPage| Some(page.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: CredentialsPage) -> impl IntoView {
    let w = &words().access;
    let c = &w.credential_page;
    let table = if page.rows.is_empty() {
        Either::Left(view! { <Empty icon=IconName::Lock title=c.empty why=c.empty_why/> })
    } else {
        let rows = page.rows.into_iter().map(|row| view! { <Row row/> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="credentials">
                <table class="tbl ppl">
                    <caption class="vh">{c.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{c.name}</th>
                            <th scope="col">{c.kind}</th>
                            <th scope="col">{c.scope}</th>
                            <th scope="col">{c.used_for}</th>
                            <th scope="col"><span class="vh">{c.actions}</span></th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    let [what, so] = c.no_key;
    view! {
        <Tabs at="credentials" can_admin=true/>
        <section class="panel" aria-labelledby="credentials">
            <header><h2 id="credentials">{w.credentials}</h2><span class="dim">{c.note}</span></header>
            {table}
        </section>
        <section class="panel" aria-labelledby="new">
            <header><h2 id="new">{c.new}</h2></header>
            {(!page.keeps_passwords).then(|| view! { <div class="body"><Note shape=Shape::Warn what so/></div> })}
            <New scopes=page.scopes/>
        </section>
    }
}

#[component]
fn Row(row: CredentialRow) -> impl IntoView {
    let CredentialRow { credential, unconfirmed } = row;
    let w = &words().access;
    let c = &w.credential_page;
    let label = format!("{}: {}", c.remove, credential.user);
    let confirm = (!unconfirmed.is_empty()).then(|| {
        let options = unconfirmed.iter().map(|name| view! { <option>{name.to_string()}</option> }).collect_view();
        view! {
            <form class="stack" method="post" action=routes::confirm_credential(&credential.id).to_string()>
                <p class="hint">{(c.unconfirmed)(unconfirmed.len() as u64)}</p>
                <div class="row">
                    <select class="in" name="ensemble" aria-label=c.scope>{options}</select>
                    <button class="btn s">{c.confirm}</button>
                </div>
            </form>
        }
    });
    view! {
        <tr>
            <th scope="row" class="wraps">{credential.user}</th>
            <td>{(c.scheme)(credential.scheme)}</td>
            <td class="wraps">{(w.part)(&credential.scope)}{confirm}</td>
            <td>{(c.people)(credential.verb)}</td>
            <td>
                <form method="post" action=routes::remove_credential(&credential.id).to_string()>
                    <button class="btn s" aria-label=label>{c.remove}</button>
                </form>
            </td>
        </tr>
    }
}

/// The form that adds a credential. Rejected input comes back in the URL, without the password.
#[component]
fn New(scopes: Vec<String>) -> impl IntoView {
    let w = &words().access;
    let c = &w.credential_page;
    let typed = use_query::<CredentialForm>();
    let kinds = Scheme::ALL.map(|scheme| Choice { value: scheme.key().into(), label: (c.scheme)(scheme).into() });
    let people = Credential::VERBS.map(|verb: Verb| Choice { value: verb.key().into(), label: (c.people)(verb).into() });
    let form = move || {
        let CredentialForm { kind, name, scope, used_for } = typed.get();
        view! {
            <form method="post" action=routes::credentials(&CredentialForm::default()).to_string() class="body stack credential">
                <div class="row binder">
                    <Field name="kind" label=c.kind value=kind hint=c.kind_hint choices=kinds.to_vec()/>
                    <Field name="name" label=c.name value=name hint=c.name_hint/>
                    <div class="field typed">
                        <label for="password">{c.password}</label>
                        <input class="in" id="password" name="password" type="password" autocomplete="new-password" aria-describedby="password-hint"/>
                        <p class="hint" id="password-hint">{c.password_hint}</p>
                    </div>
                </div>
                <div class="pasted">
                    <Field name="certificates" label=c.certificates value="" hint=c.certificates_hint rows=6/>
                </div>
                <div class="row binder">
                    <Field name="scope" label=c.scope value=scope hint=c.scope_hint list=scopes.clone()/>
                    <Field name="used_for" label=c.used_for value=used_for hint=c.used_for_hint choices=people.to_vec()/>
                    <button class="btn">{c.add}</button>
                </div>
            </form>
        }
    };
    view! { {form} }
}

//! Credentials for ensembles whose ACLs require authentication, and the form that adds one. A
//! stored password is never shown.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::Explained;
use menagerie_model::{
    IntoEnumIterator,
    access::{Credential, Scheme, Verb},
};
use menagerie_routes as routes;
use menagerie_view::access::credential::{CredentialForm, CredentialRow, CredentialsPage};

use super::users::Tabs;
use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{
        Choice, CopyButton, Empty, Field, FormErrorNote, IconName, Loaded, Note, Shape, help_step,
    },
};

const KEY_COMMAND: &str = "(umask 077; set -C; openssl rand -base64 32 > menagerie.key)";

#[component]
pub fn Credentials() -> impl IntoView {
    let text = &messages().access;
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::get_credentials());
    subscribe_layout();
    view! {
        <PageTitle text=text.credentials />
        <div class="view access-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &CredentialsPage| Some(page.now)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: CredentialsPage) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.credential_page;
    let table = if page.rows.is_empty() {
        Either::Left(view! {
            <Empty icon=IconName::Lock title=page_text.empty detail=page_text.empty_detail>
                {help_step("znodes/credentials.md")}
            </Empty>
        })
    } else {
        let rows = page.rows.into_iter().map(|row| view! { <Row row /> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="credentials">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{page_text.name}</th>
                            <th scope="col">{page_text.kind}</th>
                            <th scope="col">{page_text.scope}</th>
                            <th scope="col">{page_text.used_for}</th>
                            <th scope="col">
                                <span class="vh">{page_text.actions}</span>
                            </th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    let Explained { title, detail } = page_text.no_key;
    let no_key = (!page.can_store_passwords).then(|| {
        view! {
            <div class="body stack tight">
                <Note shape=Shape::Warn title detail />
                <div class="row">
                    <code class="code">{KEY_COMMAND}</code>
                    <CopyButton text=KEY_COMMAND.to_owned() />
                </div>
            </div>
        }
    });
    view! {
        <Tabs active="credentials" can_admin=true />
        <section class="panel" aria-labelledby="credentials">
            <header>
                <h2 id="credentials">{text.credentials}</h2>
                <span class="dim">{page_text.note}</span>
            </header>
            {table}
        </section>
        <section class="panel" aria-labelledby="new">
            <header>
                <h2 id="new">{page_text.new}</h2>
            </header>
            {no_key}
            <AddCredential scopes=page.scopes />
        </section>
    }
}

#[component]
fn Row(row: CredentialRow) -> impl IntoView {
    let CredentialRow { credential, unconfirmed } = row;
    let text = &messages().access;
    let page_text = &text.credential_page;
    let label = format!("{}: {}", page_text.remove, credential.user);
    let confirm = (!unconfirmed.is_empty()).then(|| {
        let options = unconfirmed
            .iter()
            .map(|name| view! { <option>{name.to_string()}</option> })
            .collect_view();
        view! {
            <form
                class="stack"
                method="post"
                action=routes::confirm_credential(&credential.id).to_string()
            >
                <p class="hint">{(page_text.unconfirmed)(unconfirmed.len() as u64)}</p>
                <div class="row">
                    <select class="in" name="ensemble" aria-label=page_text.scope>
                        {options}
                    </select>
                    <button class="btn s">{page_text.confirm}</button>
                </div>
            </form>
        }
    });
    view! {
        <tr>
            <th scope="row" class="wraps">
                {credential.user}
            </th>
            <td>{(page_text.scheme)(credential.scheme)}</td>
            <td class="wraps">{(text.scope)(&credential.scope)}{confirm}</td>
            <td>{(page_text.users)(credential.verb)}</td>
            <td>
                <details class="removal">
                    <summary class="btn s" aria-label=label>
                        {page_text.remove}
                    </summary>
                    <form
                        method="post"
                        action=routes::remove_credential(&credential.id).to_string()
                    >
                        <p class="soft">{page_text.remove_warning}</p>
                        <button class="btn s danger">{page_text.confirm_removal}</button>
                    </form>
                </details>
            </td>
        </tr>
    }
}

/// The form that adds a credential. Rejected input comes back in the URL, without the password.
#[component]
fn AddCredential(scopes: Vec<String>) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.credential_page;
    let query = use_query::<CredentialForm>();
    let verbs = Credential::VERBS.map(|verb: Verb| Choice {
        value: verb.into_str().into(),
        label: (page_text.users)(verb).into(),
    });
    reactive(move || {
        let CredentialForm { kind, name, scope, used_for } = query.get();
        let selected = kind.parse::<Scheme>().unwrap_or(Scheme::Digest);
        let cards =
            Scheme::iter().map(|scheme| scheme_card(scheme, scheme == selected)).collect_view();
        view! {
            <form
                method="post"
                action=routes::credentials(&CredentialForm::default()).to_string()
                class="body stack credential"
            >
                <fieldset>
                    <legend>{page_text.kind}</legend>
                    <div class="pick">{cards}</div>
                </fieldset>
                <div class="fields identity">
                    <Field name="name" label=page_text.name value=name hint=page_text.name_hint />
                    <div class="field typed">
                        <label for="password">{page_text.password}</label>
                        <input
                            class="in"
                            id="password"
                            name="password"
                            type="password"
                            autocomplete="new-password"
                            aria-describedby="password-hint"
                        />
                        <p class="hint" id="password-hint">
                            {page_text.password_hint}
                        </p>
                    </div>
                </div>
                <div class="pasted">
                    <Field
                        name="certificates"
                        label=page_text.certificates
                        value=""
                        hint=page_text.certificates_hint
                        rows=6
                    />
                </div>
                <div class="fields">
                    <Field
                        name="scope"
                        label=page_text.scope
                        value=scope
                        hint=page_text.scope_hint
                        list=scopes.clone()
                    />
                    <Field
                        name="used_for"
                        label=page_text.used_for
                        value=used_for
                        hint=page_text.used_for_hint
                        choices=verbs.to_vec()
                    />
                </div>
                <div class="row">
                    <button class="btn primary">{page_text.add}</button>
                </div>
            </form>
        }
    })
}

fn scheme_card(scheme: Scheme, is_selected: bool) -> impl IntoView {
    let text = &messages().access.credential_page;
    view! {
        <label>
            <b>
                <input type="radio" name="kind" value=scheme.into_str() checked=is_selected />
                {(text.scheme)(scheme)}
            </b>
            <span class="soft small">{(text.scheme_hint)(scheme)}</span>
        </label>
    }
}

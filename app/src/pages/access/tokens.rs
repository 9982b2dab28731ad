//! API tokens with their permissions and expiry, and the form that creates one.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::time::Span;
use menagerie_model::{
    Timestamp,
    access::{AccountId, Binding, TokenRow, minimal_role},
};
use menagerie_routes as routes;
use menagerie_view::access::token::{TokenForm, TokensPage};

use super::users::{SecretNote, Tabs};
use crate::{
    components::{PageTitle, describe_binding},
    i18n::messages,
    pages::access::users::role_choices,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Ago, Badge, Choice, Empty, Field, FormErrorNote, IconName, Loaded, Shape},
};

#[component]
pub fn Tokens() -> impl IntoView {
    let text = &messages().access;
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::list_tokens());
    subscribe_layout();
    view! {
        <PageTitle text=text.tokens />
        <div class="view access-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &TokensPage| Some(page.now)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: TokensPage) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let now = page.now;
    let created = page.new_secret.map(|created| {
        view! {
            <SecretNote
                title=(text.access.one_time_secret.token)(&created.name)
                hint=text.access.one_time_secret.token_hint
                secret=created.secret
            />
        }
    });
    let table = if page.rows.is_empty() {
        let title = page_text.empty;
        Either::Left(view! { <Empty icon=IconName::Lock title detail=page_text.empty_detail /> })
    } else {
        let rows = page.rows.into_iter().map(|token| view! { <Row token now /> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="tokens">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{page_text.name}</th>
                            <th scope="col">{page_text.max_role}</th>
                            <th scope="col" class="opt">
                                {page_text.last_used}
                            </th>
                            <th scope="col">{page_text.expires}</th>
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
    view! {
        <Tabs active="tokens" can_admin=page.can_admin />
        {created}
        <section class="panel" aria-labelledby="tokens">
            <header>
                <h2 id="tokens">{text.access.tokens}</h2>
                <span class="dim">{page_text.note}</span>
            </header>
            {table}
        </section>
        <CreateToken services=page.services bindings=page.bindings scopes=page.scopes />
    }
}

/// The form that creates a token. Users who may create tokens for service accounts can also choose
/// the account.
///
/// Rejected input comes back in the URL.
#[component]
fn CreateToken(
    services: Vec<(AccountId, String)>,
    bindings: Vec<Binding>,
    scopes: Vec<String>,
) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let form = use_query::<TokenForm>().get_untracked();
    let first = bindings.first();
    // Default to the least privileged role that is useful.
    let role = value_or(form.role, minimal_role(&bindings).into_str());
    let scope =
        value_or(form.scope, &first.map_or_else(String::new, |binding| binding.scope.to_string()));
    let account = (!services.is_empty()).then(|| {
        let own_account =
            Choice { value: String::new(), label: (page_text.your_account)(text.shell.profile) };
        let others = services.into_iter().map(|(id, name)| Choice { value: id.0, label: name });
        let choices: Vec<Choice> = std::iter::once(own_account).chain(others).collect();
        view! { <Field name="account" label=page_text.account value=form.account choices /> }
    });
    view! {
        <section class="panel" aria-labelledby="new">
            <header>
                <h2 id="new">{page_text.new}</h2>
            </header>
            <form method="post" action=routes::tokens().to_string() class="body stack">
                <div class="fields">
                    <Field
                        name="name"
                        label=page_text.name
                        value=form.name
                        hint=page_text.name_hint
                    />
                    {account}
                    <Field name="role" label=page_text.role value=role choices=role_choices(None) />
                    <Field
                        name="scope"
                        label=page_text.scope
                        value=scope
                        hint=text.access.scope_hint
                        list=scopes
                    />
                    <Field
                        name="days"
                        label=page_text.days
                        value=value_or(form.days, "30")
                        hint=page_text.days_hint
                    />
                </div>
                <div class="row">
                    <button class="btn primary">{page_text.submit}</button>
                </div>
            </form>
        </section>
    }
}

fn value_or(value: String, fallback: &str) -> String {
    if value.is_empty() { fallback.into() } else { value }
}

/// A token that expires in fewer days than this gets a warning.
const EXPIRY_WARNING_DAYS: i64 = 7;

/// A row of the token table: account, permissions, last use and expiry.
#[component]
fn Row(token: TokenRow, now: Timestamp) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let is_active = token.revoked_at.is_none() && token.expires_at > now;
    let revoke = is_active.then(|| {
        view! {
            <form method="post" action=routes::revoke(&token.id).to_string()>
                <button class="btn s" aria-label=format!("{} {}", page_text.revoke, token.name)>
                    {page_text.revoke}
                </button>
            </form>
        }
    });
    let last_used = match token.last_used_at {
        Some(at) => Either::Left(view! {
            <Ago at now />
            " "
            <span class="mono">{token.last_used_origin.clone()}</span>
        }),
        None => Either::Right(text.access.never),
    };
    let (shape, expiry) = describe_expiry(&token, now);
    let permissions = describe_binding(&token.limit);
    let group_roles_end = token.group_roles_end_at.map(|at| {
        let left = (text.time.span)(Span::between(now, at.max(now)));
        view! {
            <span class="why" title=at.format_utc()>
                {(page_text.group_roles_end)(&left)}
            </span>
        }
    });
    view! {
        <tr>
            <th scope="row">
                {token.name.clone()}
                <span class="why mono">
                    {format!("{}…", token.hint)} " · " {token.account_name.clone()}
                </span>
            </th>
            <td>{permissions}{group_roles_end}</td>
            <td class="soft opt">{last_used}</td>
            <td title=token.expires_at.format_utc()>
                <Badge shape label=expiry />
            </td>
            <td class="n">{revoke}</td>
        </tr>
    }
}

fn describe_expiry(token: &TokenRow, now: Timestamp) -> (Shape, String) {
    let text = messages();
    let page_text = &text.access.token_page;
    if token.revoked_at.is_some() {
        return (Shape::Stopped, page_text.revoked.into());
    }
    if token.expires_at <= now {
        return (Shape::Stopped, page_text.expired.into());
    }
    let remaining = (page_text.expires_in)(&(text.time.span)(Span::between(now, token.expires_at)));
    if now.seconds_until(token.expires_at) < EXPIRY_WARNING_DAYS * 86_400 {
        (Shape::Warn, remaining)
    } else {
        (Shape::Ok, remaining)
    }
}

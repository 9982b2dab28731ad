//! Users who have signed in through OIDC: their groups, the roles that these grant, and the roles
//! that unenforced rules would add.

use leptos::{either::Either, prelude::*};
use leptos_router::components::Form;
use menagerie_model::{
    Timestamp,
    access::{GroupRule, OidcUser},
};
use menagerie_routes as routes;
use menagerie_view::access::{
    account::UsersQuery,
    oidc::{GroupRuleForm, OidcQuery},
};

use crate::{
    i18n::messages,
    ui::{Ago, Icon, IconName},
};

/// The most recent users, with a search for the others.
#[component]
pub fn Users(
    users: Vec<OidcUser>,
    rules: Vec<GroupRule>,
    matched: u32,
    q: String,
    now: Timestamp,
) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.oidc_page;
    let count = users.len() as u64;
    let list = if users.is_empty() {
        Either::Left(view! {
            <p class="body soft">
                {if q.is_empty() { page_text.no_users } else { text.users_page.no_match }}
            </p>
        })
    } else {
        let rows = users
            .into_iter()
            .map(|user| view! { <Row user rules=rules.clone() now /> })
            .collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="came">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.users_caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.users_page.account}</th>
                            <th scope="col">{page_text.groups}</th>
                            <th scope="col">{page_text.granted_roles}</th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <section class="panel" aria-labelledby="came">
            <header>
                <h2 id="came">{page_text.users}</h2>
                <span class="dim">{(page_text.count)(count, matched.into())}</span>
            </header>
            <Form
                method="GET"
                action=routes::oidc(&OidcQuery::default()).to_string()
                attr:class="filters"
                attr:role="search"
            >
                <label class="find">
                    <Icon name=IconName::Search />
                    <span class="vh">{page_text.search}</span>
                    <input class="in" type="search" name="q" placeholder=page_text.search value=q />
                </label>
                <button class="btn s">{text.users_page.apply}</button>
            </Form>
            {list}
        </section>
    }
}

#[component]
fn Row(user: OidcUser, rules: Vec<GroupRule>, now: Timestamp) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.oidc_page;
    let account_url =
        routes::users(&UsersQuery { open: user.account.0.clone(), ..UsersQuery::default() })
            .to_string();
    let roles = |is_enforced: bool| {
        let matching =
            rules.iter().filter(|rule| rule.enforced == is_enforced && rule.matches(&user.groups));
        matching
            .map(|rule| {
                format!(
                    "{} {}",
                    (messages().shell.role)(rule.binding.role),
                    (text.binding_scope)(&rule.binding)
                )
            })
            .collect::<Vec<_>>()
            .join(", ")
    };
    let granted = roles(true);
    let pending = roles(false);
    let groups = user.groups.iter().map(|group| {
        let href = routes::oidc_rule_form(&GroupRuleForm {
            group: group.clone(),
            ..GroupRuleForm::default()
        })
        .to_string();
        view! {
            <a class="bind" title=page_text.add_group_rule href=href>
                {group.clone()}
            </a>
        }
    });
    view! {
        <tr>
            <th scope="row">
                <a class="go" href=account_url>
                    {user.name.clone()}
                </a>
                <span class="why">
                    <Ago at=user.seen_at now />
                </span>
            </th>
            <td class="wraps">
                {if user.groups.is_empty() {
                    Either::Left(view! { <span class="dim">{page_text.no_groups}</span> })
                } else {
                    Either::Right(groups.collect_view())
                }} <details class="claims">
                    <summary class="dim small">{page_text.claims}</summary>
                    <pre class="mono small">{user.claims.clone()}</pre>
                </details>
            </td>
            <td>
                {if granted.is_empty() { page_text.no_granted_roles.to_owned() } else { granted }}
                {(!pending.is_empty())
                    .then(|| view! { <span class="why">{(page_text.would_add)(&pending)}</span> })}
            </td>
        </tr>
    }
}

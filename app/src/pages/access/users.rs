//! The page of users and their permissions. It ends with the role matrix, because roles are the
//! only source of permissions.

mod add;
mod details;
mod row;
mod secret;
mod tabs;

use leptos::{either::Either, prelude::*};
use leptos_router::components::Form;
use menagerie_model::{
    IntoEnumIterator,
    access::{Verb, role_table},
};
use menagerie_routes as routes;
use menagerie_view::access::account::{UsersPage, UsersQuery};

use self::{add::AddAccount, details::AccountDetails, row::Row};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Empty, FormErrorNote, Icon, IconName, Loaded, Pager, clear_filters},
};

pub(crate) use self::{add::role_choices, details::BindingItem, secret::SecretNote, tabs::Tabs};

#[component]
pub fn Access() -> impl IntoView {
    let text = &messages().access;
    let query = use_query::<UsersQuery>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || query.get(), server_fns::list_users);
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view access-page">
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &UsersPage| Some(page.now)
                view=move |page| view! { <Body page query=query.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(page: UsersPage, query: UsersQuery) -> impl IntoView {
    let text = messages();
    let add_url = routes::users(&UsersQuery { open: "new".into(), ..query.clone() }).to_string();
    let is_adding = query.open == "new" && page.can_manage;
    view! {
        <header class="row">
            <h1>{text.access.title}</h1>
            {page
                .can_manage
                .then(|| {
                    view! {
                        <a class="btn primary end" href=add_url>
                            <Icon name=IconName::Plus />
                            {text.access.users_page.add}
                        </a>
                    }
                })}
        </header>
        <Tabs active="people" can_admin=true />
        {page
            .new_secret
            .clone()
            .map(|created| {
                view! {
                    <SecretNote
                        title=(text.access.one_time_secret.password)(&created.name)
                        hint=text.access.one_time_secret.password_hint
                        secret=created.secret
                    />
                }
            })}
        {is_adding.then(|| view! { <AddAccount scopes=page.scopes.clone() /> })}
        <Users page query />
        <RoleMatrix />
    }
}

#[component]
fn Users(page: UsersPage, query: UsersQuery) -> impl IntoView {
    let text = &messages().access.users_page;
    let page_url = |n: u32| {
        routes::users(&UsersQuery { page: n.to_string(), open: String::new(), ..query.clone() })
            .to_string()
    };
    let next = (page.page * 50 < page.matched).then(|| page_url(page.page + 1));
    let previous = (page.page > 1).then(|| page_url(page.page - 1));
    let now = page.now;
    let matched = page.matched;
    let can_manage = page.can_manage;
    let selected = page.opened;
    let sessions = page.sessions;
    let scopes = page.scopes;
    let selected_id = selected.clone().map(|account| account.id);
    let selected = selected.map(|account| {
        let query = query.clone();
        view! { <AccountDetails account sessions scopes can_manage query now /> }
    });
    let rows = page
        .rows
        .into_iter()
        .map(|account| {
            view! {
                <Row
                    is_selected=selected_id.as_ref() == Some(&account.id)
                    account
                    query=query.clone()
                    now
                />
            }
        })
        .collect_view();
    let table = if matched == 0 {
        Either::Left(view! {
            <Empty icon=IconName::User title=text.no_match detail=text.no_match_detail>
                {clear_filters()}
            </Empty>
        })
    } else {
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="people">
                <table class="tbl ppl">
                    <caption class="vh">{text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.account}</th>
                            <th scope="col">{text.bindings}</th>
                            <th scope="col" class="n opt">
                                {text.usage}
                            </th>
                            <th scope="col" class="n opt">
                                {text.last_seen}
                            </th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
            <Pager summary=(text.count)(matched.into()) previous next />
        })
    };
    view! {
        {selected}
        <section class="panel" aria-labelledby="people">
            <header>
                <h2 id="people">{messages().access.users}</h2>
                <span class="dim">{(text.count)(matched.into())}</span>
            </header>
            <Form
                method="GET"
                action=routes::users(&UsersQuery::default()).to_string()
                attr:class="filters"
                attr:role="search"
            >
                <label class="find">
                    <Icon name=IconName::Search />
                    <span class="vh">{text.search}</span>
                    <input
                        class="in"
                        type="search"
                        name="q"
                        placeholder=text.search
                        value=query.q.clone()
                    />
                </label>
                <button class="btn s">{text.apply}</button>
            </Form>
            {table}
        </section>
    }
}

/// The matrix of roles and verbs that the server uses for authorisation.
#[component]
fn RoleMatrix() -> impl IntoView {
    let text = messages();
    let matrix_text = &text.access.role_table;
    let verbs = Verb::iter().map(|verb| view! { <th scope="col">{(text.access.verb)(verb)}</th> });
    let rows = role_table().map(|(role, verbs)| {
        let cells = verbs.map(|(_, is_granted)| {
            if is_granted { granted_cell().into_any() } else { denied_cell().into_any() }
        });
        view! {
            <tr>
                <th scope="row">{(text.shell.role)(role)}</th>
                {cells.into_iter().collect_view()}
            </tr>
        }
    });
    view! {
        <section class="panel" aria-labelledby="rules">
            <header>
                <h2 id="rules">{matrix_text.title}</h2>
                <span class="dim">{matrix_text.note}</span>
            </header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="rules">
                <table class="tbl mx">
                    <caption class="vh">{matrix_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{matrix_text.role}</th>
                            {verbs.collect_view()}
                        </tr>
                    </thead>
                    <tbody>{rows.into_iter().collect_view()}</tbody>
                </table>
            </div>
        </section>
    }
}

fn granted_cell() -> impl IntoView {
    view! {
        <td>
            <span class="y">
                <Icon name=IconName::Check />
                <span class="vh">{messages().access.role_table.yes}</span>
            </span>
        </td>
    }
}

fn denied_cell() -> impl IntoView {
    view! {
        <td class="dim">
            <span aria-hidden="true">"·"</span>
            <span class="vh">{messages().access.role_table.no}</span>
        </td>
    }
}

//! The user's own e-mail address, web sessions and password.

use leptos::{either::Either, prelude::*};
use menagerie_model::{Timestamp, access::AccountId};
use menagerie_routes as routes;
use menagerie_view::access::account::{SessionRow, SessionsPage, SessionsQuery};

use super::{email::render_email_settings, password::password_form, users::Tabs};
use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{FormErrorNote, Loaded, Note, Panel, Shape, TimeOfDay},
};

#[component]
pub fn Sessions() -> impl IntoView {
    let text = &messages().access;
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::list_sessions());
    subscribe_layout();
    let query = use_query::<SessionsQuery>();
    let changed = move || {
        let title = text.profile_page.password_changed;
        query.get().changed.then(|| view! { <Note shape=Shape::Ok title detail="" /> })
    };
    view! {
        <PageTitle text=text.profile />
        <div class="view access-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            {reactive(changed)}
            <Loaded
                resource=page
                now=|page: &SessionsPage| Some(page.now)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: SessionsPage) -> impl IntoView {
    let text = &messages().access;
    let page_text = &text.profile_page;
    let now = page.now;
    let account = page.account;
    let rows = page
        .rows
        .into_iter()
        .map(|session| view! { <Row session account=account.clone() now /> })
        .collect_view();
    view! {
        <Tabs active="you" can_admin=page.can_admin />
        {page.email.map(render_email_settings)}
        <section class="panel" aria-labelledby="sessions">
            <header>
                <h2 id="sessions">{page_text.sessions}</h2>
                <span class="dim">{page_text.sessions_note}</span>
            </header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="sessions">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{page_text.since}</th>
                            <th scope="col">{page_text.from}</th>
                            <th scope="col">{page_text.expires}</th>
                            <th scope="col">
                                <span class="vh">{page_text.actions}</span>
                            </th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        </section>
        <Panel id="password" title=page_text.password note=page_text.password_detail>
            <div class="body">{password_form(None)}</div>
        </Panel>
    }
}

#[component]
fn Row(session: SessionRow, account: AccountId, now: Timestamp) -> impl IntoView {
    let page_text = &messages().access.profile_page;
    let end = if session.is_own {
        Either::Left(view! { <span class="tag">{page_text.current}</span> })
    } else {
        let action = routes::end_session(&account, &session.key).to_string();
        Either::Right(view! {
            <form method="post" action=action>
                <button class="btn s">{page_text.end}</button>
            </form>
        })
    };
    view! {
        <tr>
            <th scope="row">
                <TimeOfDay at=session.started_at now />
            </th>
            <td class="mono soft">{session.origin}</td>
            <td class="soft">
                <TimeOfDay at=session.expires_at now />
            </td>
            <td class="n">{end}</td>
        </tr>
    }
}

//! API tokens with their permissions and expiry, and the form that creates one.

mod form;
mod row;

use leptos::{either::Either, prelude::*};
use menagerie_model::access::TokensPage;

use self::{form::CreateToken, row::Row};
use super::access::{SecretNote, Tabs};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error},
    ui::{Empty, FormErrorNote, IconName, Loaded},
};

#[component]
pub fn Tokens() -> impl IntoView {
    let text = &messages().access;
    let form_error = use_form_error();
    let page = server_fns::page_resource(|| (), |()| server_fns::list_tokens());
    subscribe_layout();
    view! {
        <PageTitle text=text.tokens/>
        <div class="view access-page">
            <header class="row"><h1>{text.title}</h1></header>
            {move || view! { <FormErrorNote error=form_error.get()/> }}
            <Loaded resource=page now=|page: &TokensPage| Some(page.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: TokensPage) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let now = page.now;
    let created = page
        .new_secret
        .map(|created| view! { <SecretNote title=(text.access.one_time_secret.token)(&created.name) hint=text.access.one_time_secret.token_hint secret=created.secret/> });
    let table = if page.rows.is_empty() {
        Either::Left(view! { <Empty icon=IconName::Lock title=page_text.empty detail=page_text.empty_detail/> })
    } else {
        let rows = page.rows.into_iter().map(|token| view! { <Row token now/> }).collect_view();
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby="tokens">
                <table class="tbl ppl">
                    <caption class="vh">{page_text.caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{page_text.name}</th>
                            <th scope="col">{page_text.max_role}</th>
                            <th scope="col" class="opt">{page_text.last_used}</th>
                            <th scope="col">{page_text.expires}</th>
                            <th scope="col"><span class="vh">{page_text.actions}</span></th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <Tabs active="tokens" can_admin=page.can_admin/>
        {created}
        <section class="panel" aria-labelledby="tokens">
            <header><h2 id="tokens">{text.access.tokens}</h2><span class="dim">{page_text.note}</span></header>
            {table}
        </section>
        <CreateToken services=page.services bindings=page.bindings scopes=page.scopes/>
    }
}

//! A row of the token table: account, permissions, last use and expiry.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::time::Span;
use menagerie_model::{Timestamp, access::TokenRow};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Ago, Badge, Shape},
};

/// A token that expires in fewer days than this gets a warning.
const EXPIRY_WARNING_DAYS: i64 = 7;

#[component]
pub fn Row(token: TokenRow, now: Timestamp) -> impl IntoView {
    let text = messages();
    let page_text = &text.access.token_page;
    let is_active = token.revoked_at.is_none() && token.expires_at > now;
    let revoke = is_active.then(|| {
        view! { <form method="post" action=routes::revoke(&token.id).to_string()><button class="btn s" aria-label=format!("{} {}", page_text.revoke, token.name)>{page_text.revoke}</button></form> }
    });
    let last_used = match token.last_used_at {
        Some(at) => Either::Left(view! { <Ago at now/> " " <span class="mono">{token.last_used_origin.clone()}</span> }),
        None => Either::Right(text.access.never),
    };
    let (shape, expiry) = describe_expiry(&token, now);
    let permissions = format!("{}, {}", (text.shell.role)(token.limit.role), (text.access.binding_scope)(&token.limit));
    view! {
        <tr>
            <th scope="row">{token.name.clone()} <span class="why mono">{format!("{}…", token.hint)} " · " {token.account_name.clone()}</span></th>
            <td>{permissions}</td>
            <td class="soft opt">{last_used}</td>
            <td title=token.expires_at.format_utc()><Badge shape label=expiry/></td>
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
    if now.seconds_until(token.expires_at) < EXPIRY_WARNING_DAYS * 86_400 { (Shape::Warn, remaining) } else { (Shape::Ok, remaining) }
}

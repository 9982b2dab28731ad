//! Explains an access decision: the user's roles, the roles that would grant the verb, and the administrators who can bind one.

use leptos::prelude::*;
use menagerie_model::access::{Bearing, Why as Answer, WhyQuery};

use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_query},
    ui::{Loaded, Mark, Panel, Shape},
};

#[component]
pub fn Why() -> impl IntoView {
    let w = &words().access.why;
    let query = use_query::<WhyQuery>();
    let answer = server_fns::ask(move || query.get(), server_fns::get_why);
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page">
            <Loaded resource=answer now=|_: &Answer| None view=|answer| view! { <Body answer/> }/>
        </div>
    }
}

#[component]
fn Body(answer: Answer) -> impl IntoView {
    let w = &words().access.why;
    let Answer { verb, scope, allowed, own, roles, administrators } = answer;
    let none = own.is_empty().then(|| view! { <p class="body soft">{w.no_role}</p> });
    let rows = own.into_iter().map(|(binding, bearing)| {
        let shape = if bearing == Bearing::Gives { Shape::Ok } else { Shape::Stopped };
        let role = format!("{}, {}", (words().shell.role)(binding.role), (words().access.scope)(&binding));
        view! {
            <li>
                <div>
                    <div class="row"><span data-s=shape.key()><Mark shape/></span><strong>{role}</strong></div>
                    <p class="soft">{(w.bearing)(bearing)}</p>
                </div>
            </li>
        }
    });
    let rows = rows.collect_view();
    let help = (!allowed).then(|| {
        let roles: Vec<String> = roles.into_iter().map(|role| (words().shell.role)(role).to_owned()).collect();
        view! { <p>{(w.needs)(&roles)}</p> <p>{(w.ask)(&administrators)}</p> }
    });
    view! {
        <header class="stack tight"><h1>{(w.verdict)(allowed, verb, &scope)}</h1>{help}</header>
        <Panel id="own" title=w.own>{none}<ul class="others">{rows}</ul></Panel>
    }
}

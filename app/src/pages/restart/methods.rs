//! The restart methods, each with its limitations or the reason why it would have no effect.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::driver::DriverKind,
    plan::{RestartBy, restart::RestartMethod},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

/// The choice of method. Renders nothing if there is only one.
#[component]
pub fn MethodChoice(name: EnsembleName, driver: DriverKind, by: RestartBy, methods: Vec<RestartMethod>) -> impl IntoView {
    let text = &messages().restart;
    let selected = describe(by, driver).0;
    (methods.len() > 1).then(|| {
        let cards = methods.into_iter().map(|method| view! { <MethodOption method driver selected=by/> }).collect_view();
        view! {
            <details class="command" open=by != RestartBy::Menagerie>
                <summary><Icon name=IconName::Right/>{text.method} ": " {selected}</summary>
                <form class="stack" method="get" action=routes::restart(&name).to_string()>
                    <fieldset>
                        <legend class="vh">{text.method}</legend>
                        <div class="pick">{cards}</div>
                    </fieldset>
                    <p class="hint">{text.method_note}</p>
                    <div class="row">
                        <button class="btn">{messages().plan.review}</button>
                    </div>
                </form>
            </details>
        }
    })
}

/// Returns a method's name and limitations.
fn describe(by: RestartBy, driver: DriverKind) -> (&'static str, &'static str) {
    let text = &messages().restart;
    match by {
        RestartBy::Menagerie => (text.server, text.server_hint),
        RestartBy::Owner => ((text.owner)(driver), (text.owner_hint)(driver)),
        RestartBy::Annotation => (text.annotation, text.annotation_hint),
    }
}

#[component]
fn MethodOption(method: RestartMethod, driver: DriverKind, selected: RestartBy) -> impl IntoView {
    let text = &messages().restart;
    let (title, limits) = describe(method.by, driver);
    let detail = method.blocker.as_ref().map_or_else(|| limits.to_owned(), |reason| (text.unavailable)(reason));
    view! {
        <label>
            <b>
                <input type="radio" name="by" value=method.by.key() disabled=method.blocker.is_some() checked=method.by == selected/>
                {title}
            </b>
            <span class="soft small">{detail}</span>
        </label>
    }
}

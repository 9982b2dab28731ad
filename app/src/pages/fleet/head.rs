//! The headline: the fleet's most severe problem, and anything that couldn't be read.

use leptos::prelude::*;
use menagerie_model::action::create::CreateForm;
use menagerie_routes as routes;

use super::shown::Head;
use crate::{
    i18n::words,
    state::use_clock,
    ui::{Icon, IconName, drawn},
};

#[component]
pub fn Title(head: Memo<Head>, can_create: bool) -> impl IntoView {
    let w = &words().fleet;
    let clock = use_clock();
    let reading = drawn(move || (w.reading)(&head.get().clusters));
    let silent = Memo::new(move |_| {
        head.with(|h| h.clusters.iter().filter_map(|cluster| (w.silent)(cluster, clock.now(h.now))).collect::<Vec<_>>().join(" "))
    });
    let unknown = drawn(move || head.get().operations_unknown.then(|| view! { " " {w.operations_unknown} }));
    view! {
        <header class="stack tight">
            <div class="row">
                <h1>{drawn(move || (w.headline)(&head.get().tally))}</h1>
                {can_create.then(create)}
            </div>
            <p class="soft">{reading} " " {drawn(move || silent.get())} {unknown}</p>
        </header>
    }
}

fn create() -> impl IntoView {
    view! {
        <a class="btn primary end" href=routes::create(&CreateForm::default()).to_string()>
            <Icon name=IconName::Plus/>
            {words().shell.create}
        </a>
    }
}

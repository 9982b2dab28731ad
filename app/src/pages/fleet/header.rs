//! The headline: the fleet's most severe problem, and anything that couldn't be read.

use leptos::prelude::*;
use menagerie_model::action::create::CreateForm;
use menagerie_routes as routes;

use super::state::Summary;
use crate::{
    i18n::messages,
    state::use_clock,
    ui::{Icon, IconName, reactive},
};

#[component]
pub fn Header(summary: Memo<Summary>, can_create: bool) -> impl IntoView {
    let text = &messages().fleet;
    let clock = use_clock();
    let reading = reactive(move || (text.reading)(&summary.get().clusters));
    let outages = Memo::new(move |_| {
        summary.with(|fleet| {
            fleet.clusters.iter().filter_map(|cluster| (text.unreachable)(cluster, clock.now(fleet.now))).collect::<Vec<_>>().join(" ")
        })
    });
    let unknown = reactive(move || summary.get().operations_unknown.then(|| view! { " " {text.operations_unknown} }));
    view! {
        <header class="stack tight">
            <div class="row">
                <h1>{reactive(move || (text.headline)(&summary.get().tally))}</h1>
                {can_create.then(create_button)}
            </div>
            <p class="soft">{reading} " " {reactive(move || outages.get())} {unknown}</p>
        </header>
    }
}

fn create_button() -> impl IntoView {
    view! {
        <a class="btn primary end" href=routes::create(&CreateForm::default()).to_string()>
            <Icon name=IconName::Plus/>
            {messages().shell.create}
        </a>
    }
}

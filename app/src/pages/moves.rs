//! The guide that moves an ensemble's znodes into another. The page polls while a move is open.

mod begin;
mod steps;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_view::moves::{MoveForm, MovePage};

use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error, use_polling, use_query},
    ui::{FormErrorNote, Loaded},
};

const WORKING_POLL_INTERVAL: Duration = Duration::from_secs(1);
const WAITING_POLL_INTERVAL: Duration = Duration::from_secs(5);

#[component]
pub fn MoveGuide() -> impl IntoView {
    let title = messages().backups.move_title;
    let name = use_ensemble_name();
    let form = use_query::<MoveForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(
        move || (name.get(), form.get()),
        |(name, form)| server_fns::get_move(name, form),
    );
    subscribe_layout();
    provide_submit_input();
    let refetch = Callback::new(move |()| page.refetch());
    view! {
        <PageTitle text=title />
        <div class="view move-page">
            <h2 class="page-title">{title}</h2>
            <p class="soft">{messages().moves.intro}</p>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &MovePage| Some(page.now)
                view=move |page| render_body(&page, &form.get_untracked(), refetch)
            />
        </div>
    }
}

fn render_body(page: &MovePage, form: &MoveForm, refetch: Callback<()>) -> AnyView {
    match &page.newest {
        Some(status) if !status.state.stage.has_ended() => {
            let interval = if status.state.stage.is_working() {
                WORKING_POLL_INTERVAL
            } else {
                WAITING_POLL_INTERVAL
            };
            use_polling(interval, ".move-page .btn:focus-visible", refetch);
            erased((steps::render_stage(status), steps::render_steps(status)))
        }
        ended => {
            erased((ended.as_ref().map(steps::render_stage), begin::render_choice(page, form)))
        }
    }
}

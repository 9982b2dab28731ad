//! The steps that a new installation needs.

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_routes as routes;
use menagerie_view::fleet::installation::{Checklist, SetupStep};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Mark, Panel, Shape},
};

/// Renders nothing for an empty list.
pub fn checklist(steps: Checklist) -> Option<AnyView> {
    let text = &messages().shell;
    let rows: Vec<_> = steps.into_iter().map(step_row).collect();
    (!rows.is_empty()).then(|| {
        erased(view! {
            <Panel id="checklist" title=text.checklist>
                <ol class="line">{rows}</ol>
            </Panel>
        })
    })
}

fn step_row((step, is_done): (SetupStep, bool)) -> impl IntoView {
    let text = &messages().shell;
    let Explained { title, detail } = (text.setup_step)(step);
    let shape = if is_done { Shape::Ok } else { Shape::Wait };
    let content = if is_done {
        let done = text.step_done;
        erased(view! { <span class="dim">{title}<span class="vh">" "{done}</span></span> })
    } else {
        erased(view! {
            <a href=routes::setup_step(step).to_string()>{title}</a>
            <br />
            <span class="soft">{detail}</span>
        })
    };
    view! {
        <li data-s=shape.into_str()>
            <Mark shape />
            <p>{content}</p>
        </li>
    }
}

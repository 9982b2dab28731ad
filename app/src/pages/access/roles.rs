//! The matrix of roles and verbs that the server uses for authorisation.

use leptos::prelude::*;
use menagerie_model::access::{Verb, role_table};

use crate::{
    i18n::messages,
    ui::{Icon, IconName},
};

#[component]
pub fn RoleMatrix() -> impl IntoView {
    let text = messages();
    let matrix_text = &text.access.role_table;
    let verbs = Verb::ALL.map(|verb| view! { <th scope="col">{(text.access.verb)(verb)}</th> });
    let rows = role_table().map(|(role, verbs)| {
        let cells = verbs.map(|(_, is_granted)| if is_granted { granted_cell().into_any() } else { denied_cell().into_any() });
        view! { <tr><th scope="row">{(text.shell.role)(role)}</th>{cells.into_iter().collect_view()}</tr> }
    });
    view! {
        <section class="panel" aria-labelledby="rules">
            <header><h2 id="rules">{matrix_text.title}</h2><span class="dim">{matrix_text.note}</span></header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="rules">
                <table class="tbl mx">
                    <caption class="vh">{matrix_text.caption}</caption>
                    <thead><tr><th scope="col">{matrix_text.role}</th>{verbs.into_iter().collect_view()}</tr></thead>
                    <tbody>{rows.into_iter().collect_view()}</tbody>
                </table>
            </div>
        </section>
    }
}

fn granted_cell() -> impl IntoView {
    view! { <td><span class="y"><Icon name=IconName::Check/><span class="vh">{messages().access.role_table.yes}</span></span></td> }
}

fn denied_cell() -> impl IntoView {
    view! { <td class="dim"><span aria-hidden="true">"·"</span><span class="vh">{messages().access.role_table.no}</span></td> }
}

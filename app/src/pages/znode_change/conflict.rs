//! An edit conflict: what the other writer changed, what saving would change now, and a merge of both if there is one.

use leptos::prelude::*;
use menagerie_model::{
    plan::DiffLine,
    znode::{
        change::{Conflict, InputFormat},
        page::ZnodeChangePage,
    },
};
use menagerie_routes as routes;

use crate::{
    components::diff_line,
    i18n::messages,
    ui::{Note, Shape},
};

#[component]
pub fn ConflictPanel(conflict: Conflict, page: ZnodeChangePage) -> impl IntoView {
    let text = &messages().znode_change;
    let [heading, detail] = (text.conflict)(conflict.version);
    let their_diff = if conflict.theirs.is_empty() { vec![DiffLine::Same(text.base_unknown.into())] } else { conflict.theirs };
    let diff = |title: &'static str, lines: Vec<DiffLine>| {
        view! {
            <figure>
                <figcaption class="soft">{title}</figcaption>
                <div class="diff" tabindex="0" role="region" aria-label=title>{lines.into_iter().map(diff_line).collect_view()}</div>
            </figure>
        }
    };
    let action = routes::znode_change(&page.ensemble, page.action, &page.path.to_string()).to_string();
    let form = page.form;
    let merge = conflict.merged.map(|merged| {
        // The merged data is submitted unchanged. The server checks that merged JSON is valid, as it does for any other input.
        let encoding = if form.format() == InputFormat::Json { InputFormat::Json } else { InputFormat::Text };
        let hidden = [
            ("path", form.path.clone()),
            ("data", merged),
            ("written", encoding.key().into()),
            ("lines", form.line_endings.clone()),
            ("version", form.version.clone()),
            ("czxid", form.czxid.clone()),
            ("was", form.original.clone()),
            ("typed", form.confirmation.clone()),
            ("reason", form.reason.clone()),
        ];
        let hidden = hidden.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
        view! { <form method="post" enctype="multipart/form-data" action=action>{hidden}<button class="btn primary">{text.merge}</button></form> }
    });
    let discard_url = routes::znode(&page.ensemble, &form.path).to_string();
    view! {
        <Note shape=Shape::Warn title=heading detail/>
        <div class="two">{diff(text.their_change, their_diff)}{diff(text.your_change, conflict.ours)}</div>
        <div class="row">{merge}<a class="btn" href=discard_url>{text.discard}</a></div>
    }
}

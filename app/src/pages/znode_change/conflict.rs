//! An edit conflict: what the other writer changed, what saving would change now, and a merge of both if there is one.

use leptos::prelude::*;
use menagerie_model::{
    plan::DiffLine,
    znode::{
        change::{Conflict, Written},
        page::ZnodeChangePage,
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::diff_line,
    ui::{Note, Shape},
};

#[component]
pub fn ConflictPanel(conflict: Conflict, page: ZnodeChangePage) -> impl IntoView {
    let w = &words().znode_change;
    let [what, so] = (w.conflict)(conflict.version);
    let theirs = if conflict.theirs.is_empty() { vec![DiffLine::Same(w.unknown_before.into())] } else { conflict.theirs };
    let diff = |title: &'static str, lines: Vec<DiffLine>| {
        view! {
            <figure>
                <figcaption class="soft">{title}</figcaption>
                <div class="diff" tabindex="0" role="region" aria-label=title>{lines.into_iter().map(diff_line).collect_view()}</div>
            </figure>
        }
    };
    let action = routes::znode_change(&page.ensemble, page.deed, &page.path.to_string()).to_string();
    let form = page.form;
    let merge = conflict.merged.map(|merged| {
        // The merged data is submitted unchanged. The server checks that merged JSON is valid, as it does for any other input.
        let written = if form.written() == Written::Json { Written::Json } else { Written::Text };
        let unseen = [
            ("path", form.path.clone()),
            ("data", merged),
            ("written", written.key().into()),
            ("lines", form.lines.clone()),
            ("version", form.version.clone()),
            ("czxid", form.czxid.clone()),
            ("was", form.was.clone()),
            ("typed", form.typed.clone()),
            ("reason", form.reason.clone()),
        ];
        let unseen = unseen.into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view();
        view! { <form method="post" enctype="multipart/form-data" action=action>{unseen}<button class="btn primary">{w.merge}</button></form> }
    });
    let back = routes::znode(&page.ensemble, &form.path).to_string();
    view! {
        <Note shape=Shape::Warn what so/>
        <div class="two">{diff(w.theirs, theirs)}{diff(w.own, conflict.own)}</div>
        <div class="row">{merge}<a class="btn" href=back>{w.discard}</a></div>
    }
}

//! The form that changes a znode, with its current content, the affected subtree and any concurrent edit. A rejected change shows the same
//! page with the input preserved.

mod below;
mod conflict;
mod fields;

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use menagerie_model::{
    action::create::{Field, FieldFault},
    error::AppError,
    znode::{
        ZnodePath,
        change::{ZnodeDeed, ZnodeForm},
        page::ZnodeChangePage,
        visible,
    },
};
use menagerie_routes as routes;

use self::{below::BelowPanel, conflict::ConflictPanel, fields::Fields};
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle, counters_behind},
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Loaded, Note, Shape},
};

#[component]
pub fn ZnodeChange() -> impl IntoView {
    let (name, form, params) = (use_ensemble_name(), use_query::<ZnodeForm>(), use_params_map());
    let deed = Memo::new(move |_| params.with(|params| params.get("deed").unwrap_or_default()));
    let page =
        server_fns::ask(move || (name.get(), deed.get(), form.get()), |(name, deed, form)| server_fns::get_znode_change(name, deed, form));
    let title = move || {
        let deed = deed.with(|deed| ZnodeDeed::from_key(deed));
        let titled = |deed| form.with(|form| (words().znode_change.title)(deed, &visible(ZnodePath::asked(&form.path))));
        deed.map_or_else(|| words().shell.not_found.to_owned(), titled)
    };
    view! {
        <PageTitle text=title/>
        <div class="view znode-change">
            <EnsembleHeading title=title name/>
            <Loaded resource=page now=|(page, _): &Answer| Some(page.read_at) view=|(page, problem)| view! { <Body page problem/> }/>
        </div>
    }
}

type Answer = (ZnodeChangePage, Option<AppError>);

/// The form's invalid field and its error, if any.
pub type Wrong = Option<(Field, FieldFault)>;

#[component]
fn Body(page: ZnodeChangePage, problem: Option<AppError>) -> impl IntoView {
    let w = &words().znode_change;
    let wrong: Wrong = match &problem {
        Some(AppError::Invalid { field, fault }) => Some((*field, fault.clone())),
        _ => None,
    };
    // A conflict has its own panel, which shows both changes.
    let refused = problem.filter(|_| page.conflict.is_none()).map(|problem| {
        let said = (words().problem.of)(&problem);
        view! { <Note shape=Shape::Down what=said.what so=said.so/> }
    });
    let conflict = page.conflict.clone().map(|conflict| view! { <ConflictPanel conflict page=page.clone()/> });
    let kept = page.kept_by.map(|keeper| {
        let held = page.below.as_ref().map_or(0, |below| below.ephemeral);
        let [what, so] = if held > 0 { (w.kept_below)(held) } else { (w.kept)(keeper).map(str::to_owned) };
        view! { <Note shape=Shape::Warn what so/> }
    });
    let no_undo = page.no_undo.map(|reason| {
        let [what, so] = (w.no_undo)(reason);
        view! { <Note shape=Shape::Warn what so/> }
    });
    let undoable = (page.no_undo.is_none() && !page.locks_out).then(|| view! { <span class="dim">{w.undoable}</span> });
    let action = routes::znode_change(&page.ensemble, page.deed, &page.path.to_string()).to_string();
    let back = routes::znode(&page.ensemble, page.path.as_str()).to_string();
    let takes = matches!(page.deed, ZnodeDeed::Delete | ZnodeDeed::Clear);
    view! {
        {refused}
        {conflict}
        {kept}
        {no_undo}
        {counters_behind(&page.counters_behind, page.counters_behind.len() as u64)}
        {page.below.clone().map(|below| view! { <BelowPanel below deed=page.deed/> })}
        <form class="panel" method="post" enctype="multipart/form-data" action=action aria-label=(w.title)(page.deed, page.path.as_str())>
            <div class="body stack">
                <Fields page=page.clone() wrong/>
                <div class="row">
                    <button class="btn primary" class:danger=takes>{(w.submit)(page.deed)}</button>
                    <a class="btn plain" data-key="Escape" href=back>{w.cancel}</a>
                    {undoable}
                </div>
            </div>
        </form>
    }
}

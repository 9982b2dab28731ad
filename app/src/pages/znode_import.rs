//! The import of znodes from an exported file. A preview first counts the missing, identical and differing znodes. It uses plain forms, so
//! it works without scripts.

use leptos::prelude::*;
use menagerie_model::znode::import::{ImportFound, ImportPage};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{Differences, EnsembleHeading, PageTitle, ReasonField, counters_behind},
    server_fns,
    state::{use_ensemble_name, use_returned},
    ui::{Field, Loaded, Panel, ReturnedProblem, drawn, textarea_text},
};

#[component]
pub fn ZnodeImport() -> impl IntoView {
    let (name, returned) = (use_ensemble_name(), use_returned());
    let page = server_fns::ask(move || name.get(), server_fns::get_znode_import);
    let title = move || words().znode_import.title;
    view! {
        <PageTitle text=title/>
        <div class="view znode-change">
            <EnsembleHeading title=title name/>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|_: &ImportPage| None view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: ImportPage) -> impl IntoView {
    let w = &words().znode_import;
    let action = routes::import_znodes(&page.ensemble).to_string();
    let back = routes::znode(&page.ensemble, "").to_string();
    let (to, acl, replace) = page.found.as_ref().map(|found| (found.to.clone(), found.acl.clone(), found.replace)).unwrap_or_default();
    view! {
        {page.found.map(|found| view! { <Found found action=action.clone()/> })}
        <section class="panel">
            <form class="body stack" method="post" enctype="multipart/form-data" action=action>
                <div class="field">
                    <label for="file">{w.file}</label>
                    <input class="in" type="file" id="file" name="file" required="" aria-describedby="file-note"/>
                    <p class="hint" id="file-note">{(w.file_hint)(page.most)}</p>
                </div>
                <Field name="to" label=w.to value=to hint=w.to_hint/>
                <Field name="acl" label=words().backups.substitute value=acl hint=words().backups.substitute_hint rows=2/>
                <label class="check"><input type="checkbox" name="replace" value="yes" checked=replace/><span>{w.replace}</span></label>
                <div class="row">
                    <button class="btn primary">{w.check}</button>
                    <a class="btn plain" data-key="Escape" href=back>{words().znode_change.cancel}</a>
                </div>
            </form>
        </section>
    }
}

#[component]
fn Found(found: ImportFound, action: String) -> impl IntoView {
    let w = &words().znode_import;
    let conflicts = (found.conflicts > 0).then(|| view! { <p>{(w.conflicts)(found.conflicts)}</p> });
    let writes = found.created + found.replaced;
    let buttons = (writes + found.conflicts > 0).then(|| {
        view! {
            <ReasonField/>
            <div class="row">
                {(writes > 0).then(|| view! { <button class="btn primary">{(w.import)(writes)}</button> })}
                <button class="btn" name="only" value="chosen">{w.import_chosen}</button>
                <span class="soft">{w.chosen_hint}</span>
            </div>
        }
    });
    let ask = (!found.rows.is_empty()).then(|| {
        view! {
            <form class="stack" method="post" enctype="multipart/form-data" action=action>
                <textarea name="lines" hidden="">{textarea_text(&found.lines)}</textarea>
                <input type="hidden" name="to" value=found.to.clone()/>
                <input type="hidden" name="acl" value=found.acl.clone()/>
                {found.replace.then(|| view! { <input type="hidden" name="replace" value="yes"/> })}
                <Differences rows=found.rows.clone() here=w.in_file there=w.now can_carry=true/>
                {(!found.is_all).then(|| view! { <p class="soft">{w.first_only}</p> })}
                {buttons}
            </form>
        }
    });
    view! {
        <Panel id="found" title=w.found>
            <div class="body stack">
                <p>{(w.counts)([found.created, found.replaced, found.same])}</p>
                {conflicts}
                {(!found.skipped.is_empty()).then(|| view! { <p>{(w.skipped)(&found.skipped.join(", "))}</p> })}
                {counters_behind(&found.counters_behind, found.counters_behind.len() as u64)}
                {ask}
            </div>
        </Panel>
    }
}

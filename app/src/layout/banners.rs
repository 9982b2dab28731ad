//! Banners above every page about problems in Menagerie or its environment, most severe first.

use leptos::prelude::*;
use menagerie_model::{Viewer, fleet::what_if::WhatIfQuery};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    server_fns::{PageResource, RawError},
    state::{use_clock, use_live, use_path},
    ui::{Note, Shape, erased, reactive, suspended},
};

/// Warnings about a lost event stream, an unreachable database, unreadable stored rows and, on the fleet page, cordoned nodes that run
/// members.
#[component]
pub fn Banners(viewer: PageResource<Viewer, RawError>) -> impl IntoView {
    let text = &messages().shell;
    let (live, clock, path) = (use_live(), use_clock(), use_path());
    let stale = reactive(move || {
        live.lost_since().map(|since| {
            let title = (text.stale)(since, clock.now(since));
            view! { <Note shape=Shape::Unknown title detail=text.stale_detail/> }
        })
    });
    let warnings = suspended(move || async move {
        let rendered = viewer.await.ok();
        erased(reactive(move || {
            let viewer = live.viewer().or_else(|| rendered.clone())?;
            let is_fleet = path.try_with(|path| path == "/").unwrap_or_default();
            let read_only = (!viewer.can_record).then(|| read_only(&viewer.database_fault.unwrap_or_default()));
            let unreadable = (!viewer.unreadable_rows.is_empty()).then(|| unreadable(&viewer.unreadable_rows));
            Some((read_only, unreadable, viewer.cordoned.into_iter().filter(|_| is_fleet).map(cordoned).collect_view()))
        }))
    });
    (stale, warnings)
}

fn read_only(reason: &str) -> impl IntoView + use<> {
    let text = &messages().shell;
    let detail = format!("{} {reason}", text.read_only_detail).trim_end().to_owned();
    view! { <Note shape=Shape::Warn title=text.read_only detail/> }
}

fn unreadable(rows: &[(String, u32)]) -> impl IntoView + use<> {
    let text = &messages().shell;
    let tables: Vec<_> = rows.iter().map(|(table, rows)| format!("{table} ({rows})")).collect();
    let detail = (text.unreadable_rows_detail)(&tables.join(", "));
    view! { <Note shape=Shape::Warn title=text.unreadable_rows detail/> }
}

fn cordoned((cluster, nodes): (String, Vec<String>)) -> impl IntoView {
    let text = &messages().what_if;
    let title = (text.cordon_warning)(&cluster, &nodes);
    let href = routes::what_if(&WhatIfQuery { cluster, nodes: nodes.join(","), ..WhatIfQuery::default() }).to_string();
    let action = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{text.show}</a> });
    view! { <Note shape=Shape::Warn title detail=text.cordon_warning_detail action/> }
}

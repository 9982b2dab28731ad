//! Banners above every page about problems in Menagerie or its environment, most severe first.

use leptos::prelude::*;
use menagerie_model::{Viewer, fleet::what_if::WhatIfQuery};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    server_fns::{Asked, UnreadError},
    state::{here, use_clock, use_live},
    ui::{Note, Shape, awaited, drawn, erased},
};

/// Warnings about a lost event stream, an unreachable database, unreadable stored rows and, on the fleet page, cordoned nodes that run
/// members.
#[component]
pub fn Banners(viewer: Asked<Viewer, UnreadError>) -> impl IntoView {
    let w = &words().shell;
    let (live, clock, path) = (use_live(), use_clock(), here());
    let stale = drawn(move || {
        live.lost().map(|since| {
            let what = (w.stale)(since, clock.now(since));
            view! { <Note shape=Shape::Unknown what so=w.stale_why/> }
        })
    });
    let around = awaited(move || async move {
        let rendered = viewer.await.ok();
        erased(drawn(move || {
            let viewer = live.viewer().or_else(|| rendered.clone())?;
            let is_fleet = path.try_with(|path| path == "/").unwrap_or_default();
            let read_only = (!viewer.can_record).then(|| read_only(&viewer.database_fault.unwrap_or_default()));
            let unreadable = (!viewer.unreadable_rows.is_empty()).then(|| unreadable(&viewer.unreadable_rows));
            Some((read_only, unreadable, viewer.cordoned.into_iter().filter(|_| is_fleet).map(cordoned).collect_view()))
        }))
    });
    (stale, around)
}

fn read_only(why: &str) -> impl IntoView + use<> {
    let w = &words().shell;
    let so = format!("{} {why}", w.read_only_why).trim_end().to_owned();
    view! { <Note shape=Shape::Warn what=w.read_only so/> }
}

fn unreadable(rows: &[(String, u32)]) -> impl IntoView + use<> {
    let w = &words().shell;
    let tables: Vec<_> = rows.iter().map(|(table, rows)| format!("{table} ({rows})")).collect();
    let so = (w.unreadable_rows_why)(&tables.join(", "));
    view! { <Note shape=Shape::Warn what=w.unreadable_rows so/> }
}

fn cordoned((cluster, nodes): (String, Vec<String>)) -> impl IntoView {
    let w = &words().what_if;
    let what = (w.is_cordoned)(&cluster, &nodes);
    let href = routes::what_if(&WhatIfQuery { cluster, nodes: nodes.join(","), ..WhatIfQuery::default() }).to_string();
    let act = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{w.show}</a> });
    view! { <Note shape=Shape::Warn what so=w.is_cordoned_so act/> }
}

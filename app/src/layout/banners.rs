//! What is wrong with the panel itself or around it, in the flow above every page, worst first.

use leptos::prelude::*;

use crate::{
    model::{Viewer, what_if::WhatIfQuery},
    routes,
    server_fns::Asked,
    state::{here, use_clock, use_live},
    ui::{Note, Shape, drawn},
    words::words,
};

/// Banners: the stream is lost; the database does not answer; above the fleet, nodes with members are cordoned.
#[component]
pub fn Banners(viewer: Asked<Viewer>) -> impl IntoView {
    let w = &words().shell;
    let (live, clock) = (use_live(), use_clock());
    let stale = move || {
        live.lost().map(|since| {
            let what = (w.stale)(since, clock.now(since));
            view! { <Note shape=Shape::Unknown what so=w.stale_why/> }
        })
    };
    let read_only = move || {
        Suspend::new(async move {
            let fault = |viewer: Viewer| (!viewer.can_record).then(|| viewer.database_fault.unwrap_or_default());
            let rendered = viewer.await.ok().and_then(fault);
            let reads_only = move || live.viewer().map_or_else(|| rendered.clone(), fault);
            move || {
                reads_only().map(|why| {
                    let so = format!("{} {why}", w.read_only_why).trim_end().to_owned();
                    view! { <Note shape=Shape::Warn what=w.read_only so/> }
                })
            }
        })
    };
    let path = here();
    let cordoned = move || {
        Suspend::new(async move {
            let rendered = viewer.await.map(|viewer| viewer.cordoned).unwrap_or_default();
            let nodes = move || live.viewer().map_or_else(|| rendered.clone(), |viewer| viewer.cordoned);
            move || path.try_with(|path| path == "/").unwrap_or_default().then(|| nodes().into_iter().map(cordoned).collect_view())
        })
    };
    view! {
        {stale}
        <Transition>{drawn(read_only)}{drawn(cordoned)}</Transition>
    }
}

fn cordoned((cluster, nodes): (String, Vec<String>)) -> impl IntoView {
    let w = &words().what_if;
    let what = (w.is_cordoned)(&cluster, &nodes);
    let href = routes::what_if(&WhatIfQuery { cluster, nodes: nodes.join(","), ..WhatIfQuery::default() }).to_string();
    let act = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{w.show}</a> });
    view! { <Note shape=Shape::Warn what so=w.is_cordoned_so act/> }
}

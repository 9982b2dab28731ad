//! ZooKeeper objects that the fleet doesn't list: leftover volumes and backups, and hidden
//! StatefulSets.

mod store;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{Timestamp, backups::BackupState, ensemble::driver::DriverKind};
use menagerie_routes as routes;
use menagerie_view::{
    actions::create::CreateForm,
    fleet::{
        object_action::ObjectAction,
        objects::{HiddenRow, ObjectsPage, RetainedRow},
    },
};

use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_form_error},
    ui::{Ago, FormErrorNote, Loaded, Panel},
};

const SCAN_POLL_INTERVAL: Duration = Duration::from_secs(2);

#[component]
pub fn Objects() -> impl IntoView {
    let text = &messages().objects;
    let page = server_fns::page_resource(|| (), |()| server_fns::list_objects());
    let refetch = Callback::new(move |()| page.refetch());
    let form_error = use_form_error();
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page">
            <header class="row">
                <h1>{text.title}</h1>
                <span class="dim">{text.note}</span>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|page: &ObjectsPage| Some(page.now)
                view=move |page| view! { <Body page refetch /> }
            />
        </div>
    }
}

#[component]
fn Body(page: ObjectsPage, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().objects;
    let now = page.now;
    let is_scanning = page
        .store
        .iter()
        .flat_map(|store| store.scans.iter().flatten())
        .any(|scan| scan.state == BackupState::Running);
    Effect::new(move |_| {
        if is_scanning
            && let Ok(timer) = set_timeout_with_handle(move || refetch.run(()), SCAN_POLL_INTERVAL)
        {
            on_cleanup(move || timer.clear());
        }
    });
    let store = page.store.map(|store| store::store_overview(store, now));
    let retained: Vec<_> = page.retained.into_iter().map(|row| retained_row(row, now)).collect();
    let hidden: Vec<_> = page.hidden.into_iter().map(hidden_row).collect();
    let empty = |is_empty: bool, message: &'static str| {
        is_empty.then(|| view! { <p class="body soft">{message}</p> })
    };
    view! {
        <Panel id="kept" title=text.retained note=text.retained_note>
            {empty(retained.is_empty(), text.no_retained)}
            <ul class="others">{retained}</ul>
        </Panel>
        <Panel id="hidden" title=text.hidden note=text.hidden_note>
            {empty(hidden.is_empty(), text.no_hidden)}
            <ul class="others">{hidden}</ul>
        </Panel>
        {store}
    }
}

fn retained_row(row: RetainedRow, now: Timestamp) -> impl IntoView {
    let text = &messages().objects;
    let RetainedRow { retained, last_run, can_reuse, can_remove } = row;
    let mut form = CreateForm {
        driver: if retained.by_operator {
            DriverKind::Pravega.into_str().into()
        } else {
            DriverKind::StatefulSet.into_str().into()
        },
        cluster: retained.ensemble.cluster.clone(),
        namespace: retained.ensemble.namespace.clone(),
        name: retained.ensemble.name.clone(),
        members: retained.members().map(|members| members.to_string()).unwrap_or_default(),
        storage: retained
            .volumes
            .first()
            .and_then(|volume| volume.size.clone())
            .unwrap_or_else(|| CreateForm::default().storage),
        reuse_volumes: true,
        ..CreateForm::default()
    };
    if let Some(last) = last_run {
        form.version = last.version;
        form.cpu = last.cpu.unwrap_or(form.cpu);
        form.memory = last.memory.unwrap_or(form.memory);
        form.heap_mb = last.heap_mb.unwrap_or(form.heap_mb);
    }
    let reuse = can_reuse.then(|| {
        view! {
            <a class="btn s" href=routes::create(&form).to_string()>
                {text.reuse}
            </a>
        }
    });
    let remove = routes::object(&retained.ensemble, ObjectAction::Remove).to_string();
    let remove = can_remove.then(|| {
        view! {
            <a class="btn s" href=remove>
                {(text.action_label)(ObjectAction::Remove)}
            </a>
        }
    });
    let created = retained
        .created_at
        .map(|at| view! { <span class="soft">{text.created} " " <Ago at now /></span> });
    view! {
        <li>
            <div>
                <strong>{retained.ensemble.to_string()}</strong>
                <p class="soft">{(text.volume_summary)(&retained)} " " {created}</p>
            </div>
            <div class="row">{reuse}{remove}</div>
        </li>
    }
}

fn hidden_row(row: HiddenRow) -> impl IntoView {
    let text = &messages().objects;
    let show = routes::object(&row.name, ObjectAction::Show).to_string();
    let show = row.can_show.then(|| {
        view! {
            <a class="btn s" href=show>
                {(text.action_label)(ObjectAction::Show)}
            </a>
        }
    });
    view! {
        <li>
            <div>
                <strong>{row.name.to_string()}</strong>
                <p class="soft">
                    {(text.hidden_reason)(row.is_labelled)} {punctuation().space}
                    <span class="mono">{row.image}</span>
                </p>
            </div>
            <div class="row">{show}</div>
        </li>
    }
}

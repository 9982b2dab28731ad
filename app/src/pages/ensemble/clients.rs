//! The live load of an ensemble's clients: by workload, pod and session, and by top-level path.

pub(super) mod table;

use std::time::Duration;

use leptos::{prelude::*, task::spawn_local};
use menagerie_i18n::number::{bytes, rate, thousands};
use menagerie_model::{EnsembleKind, EnsembleName, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_routes::ListQuery;
use menagerie_view::ensemble::client_load::{ClientLoad, LoadFigures, LoadQuery, PathLoad};

use self::table::client_table;
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, figures, list_filter},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_interval, use_query},
    ui::{Ago, Empty, IconName, Loaded, Note, Panel, Shape},
};

const REFRESH_INTERVAL: Duration = Duration::from_secs(5);

#[component]
pub fn Clients() -> impl IntoView {
    let text = &messages().clients;
    let name = use_ensemble_name();
    let query = use_query::<LoadQuery>();
    // `Live` follows the query, so that the filter keeps the focus.
    let load = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::get_client_load(name, query.get_untracked(), false),
    );
    let list = use_query::<ListQuery>();
    subscribe_layout();
    let body = move |load: ClientLoad| view! { <Body load query list name=name.get_untracked() /> };
    view! {
        <PageTitle text=text.title />
        <div class="view clients-page">
            <h2 class="page-title">{text.title}</h2>
            <Loaded resource=load now=|load: &ClientLoad| Some(load.at) view=body />
        </div>
    }
}

/// The latest load, and the state of its refreshes.
#[derive(Clone, Copy)]
struct Live {
    name: StoredValue<EnsembleName>,
    query: Memo<LoadQuery>,
    load: RwSignal<ClientLoad>,
    is_loading: RwSignal<bool>,
    is_paused: RwSignal<bool>,
    has_failed: RwSignal<bool>,
}

impl Live {
    fn start(name: EnsembleName, query: Memo<LoadQuery>, load: ClientLoad) -> Self {
        let flag = || RwSignal::new(false);
        let live = Self {
            name: StoredValue::new(name),
            query,
            load: RwSignal::new(load),
            is_loading: flag(),
            is_paused: flag(),
            has_failed: flag(),
        };
        Effect::watch(move || query.get(), move |query, _, _| live.fetch(query.clone()), false);
        use_interval(REFRESH_INTERVAL, move || {
            if !live.is_paused.get_untracked() && !live.is_loading.get_untracked() {
                live.fetch(query.get_untracked());
            }
        });
        live
    }

    fn fetch(self, query: LoadQuery) {
        self.is_loading.set(true);
        let name = self.name.get_value();
        spawn_local(async move {
            let result = server_fns::get_client_load(
                name,
                LoadQuery { count_watches: String::new(), ..query.clone() },
                true,
            )
            .await;
            // Otherwise the page is gone, or a newer request is under way.
            if self.query.try_get_untracked() == Some(query) {
                self.is_loading.try_set(false);
                self.has_failed.try_set(result.is_err());
                if let Ok(load) = result {
                    self.load.try_set(load);
                }
            }
        });
    }

    /// Renders a part of the page anew at each refresh.
    fn show(self, render: fn(&EnsembleName, &LoadQuery, &ClientLoad) -> AnyView) -> impl IntoView {
        reactive(move || {
            self.load.with(|load| render(&self.name.get_value(), &self.query.get_untracked(), load))
        })
    }
}

#[component]
fn Body(
    load: ClientLoad,
    query: Memo<LoadQuery>,
    list: Memo<ListQuery>,
    name: EnsembleName,
) -> impl IntoView {
    let text = &messages().clients;
    let filter = list_filter(routes::clients(&name), list, text.filter);
    let writes =
        name.kind().has_pods().then(|| routes::writes(&name, &Default::default()).to_string());
    let writes = move || {
        writes.clone().map(|href| {
            view! {
                <a class="btn s" href=href>
                    {messages().writes.open}
                </a>
            }
        })
    };
    // Members count by top-level path, which tenants share.
    let has_paths = match name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => true,
        EnsembleKind::Tenant => false,
    };
    let live = Live::start(name, query, load);
    let has_scripts = RwSignal::new(false);
    Effect::new(move |_| has_scripts.set(true));
    erased(view! {
        {reactive(move || {
            live.has_failed
                .get()
                .then(|| view! { <Note shape=Shape::Warn title=text.stale detail="" /> })
        })}
        {live.show(notes)}
        {live.show(totals)}
        <section class="panel">
            {filter} {live.show(clients)} <footer class="row">
                <span>{text.figures_note}</span>
                <span class="end">
                    {live.show(|_, _, load| erased(view! { <Ago at=load.at now=load.at /> }))}
                </span>
                <a class="btn s" rel="external" href="" hidden=move || has_scripts.get()>
                    {messages().backups.refresh}
                </a>
                <button
                    class="btn s"
                    type="button"
                    hidden=move || !has_scripts.get()
                    aria-pressed=move || live.is_paused.get().to_string()
                    on:click=move |_| live.is_paused.update(|is_paused| *is_paused = !*is_paused)
                >
                    {text.pause}
                </button>
            </footer>
        </section>
        {has_paths
            .then(|| {
                view! {
                    <Panel id="busiest-paths" title=text.paths end=writes>
                        {live.show(paths)}
                    </Panel>
                }
            })}
    })
}

fn notes(name: &EnsembleName, query: &LoadQuery, load: &ClientLoad) -> AnyView {
    let text = &messages().clients;
    let watches = &load.watches;
    let warning = |title: String| view! { <Note shape=Shape::Warn title detail="" /> };
    let coverage = &load.coverage;
    let unreachable =
        (!coverage.silent.is_empty()).then(|| warning((text.unlisted)(&coverage.silent)));
    let unasked = (!coverage.unasked.is_empty() || !coverage.knows_members)
        .then(|| warning((text.unasked)(&coverage.unasked)));
    let unlisted = (!watches.unlisted.is_empty() && coverage.silent.is_empty())
        .then(|| warning((text.watches_unlisted)(&watches.unlisted)));
    let crowded = (!watches.crowded.is_empty()).then(|| {
        let members: Vec<String> = watches.crowded.iter().map(|(pod, _)| pod.clone()).collect();
        let title = (text.crowded)(&members, watches.crowded.iter().map(|(_, count)| count).sum());
        let detail = match watches.counted {
            Some(count) => (text.counted)(count.at, count.took_ms),
            None if watches.can_count => text.crowded_advice.to_owned(),
            None => text.crowded_forbidden.to_owned(),
        };
        let href = routes::clients_with(
            name,
            &LoadQuery { count_watches: load.at.ms().to_string(), ..query.clone() },
        )
        .to_string();
        let button = (watches.can_count && watches.counted.is_none()).then(|| {
            view! {
                <div class="row">
                    <a class="btn s" rel="external nofollow" href=href>
                        {text.count_watches}
                    </a>
                </div>
            }
        });
        view! {
            <Note shape=Shape::Warn title detail />
            {button}
        }
    });
    erased(view! {
        {unreachable}
        {unasked}
        {unlisted}
        {crowded}
    })
}

fn totals(_: &EnsembleName, _: &LoadQuery, load: &ClientLoad) -> AnyView {
    let text = &messages().clients;
    let columns = &text.columns;
    let or_dash = |value: Option<String>| value.unwrap_or_else(|| "–".to_owned());
    let prefix = if load.coverage.is_complete() { "" } else { "≥ " };
    let sum = |figure: fn(LoadFigures) -> Option<String>| {
        or_dash(load.total.and_then(figure).map(|text| format!("{prefix}{text}")))
    };
    figures(vec![
        (columns.sessions, sum(|total| Some(thousands(total.sessions)))),
        (columns.requests, sum(|total| total.rate.map(rate))),
        (columns.waiting, sum(|total| Some(thousands(total.outstanding)))),
        (text.watches, or_dash(load.watches.total.map(thousands))),
        (columns.ephemerals, sum(|total| total.ephemerals.map(thousands))),
    ])
}

fn clients(name: &EnsembleName, query: &LoadQuery, load: &ClientLoad) -> AnyView {
    let text = &messages().clients;
    if !load.workloads.is_empty() {
        return client_table(name, query, load);
    }
    if !query.q.trim().is_empty() {
        let href = routes::clients(name).to_string();
        return erased(view! {
            <p class="more" role="status">
                {messages().lists.no_match}
                <a href=href>{messages().fleet.clear_filter}</a>
            </p>
        });
    }
    // A member that didn't answer may have clients.
    let connect = routes::connect(name, &Default::default()).to_string();
    erased(load.coverage.is_complete().then(|| {
        view! {
            <Empty icon=IconName::User title=text.none detail=text.none_detail>
                <a class="btn s" href=connect>
                    {text.how_to_connect}
                </a>
            </Empty>
        }
    }))
}

fn paths(name: &EnsembleName, _: &LoadQuery, load: &ClientLoad) -> AnyView {
    let text = &messages().clients;
    let paths = match &load.paths {
        None => return erased(view! { <p class="body soft">{text.paths_unknown}</p> }),
        Some(paths) if paths.is_empty() => {
            return erased(view! { <p class="body soft">{text.paths_idle}</p> });
        }
        Some(paths) => paths,
    };
    let columns = &text.path_columns;
    let headings = [columns.path, columns.reads, columns.writes, columns.written_bytes];
    table::frame(
        text.paths,
        &headings,
        erased(paths.iter().map(|load| path_row(name, load)).collect::<Vec<_>>()),
    )
}

fn path_row(name: &EnsembleName, load: &PathLoad) -> impl IntoView + use<> {
    let href = routes::znode(name, load.path.as_str()).to_string();
    view! {
        <tr>
            <th scope="row">
                <a class="mono" href=href>
                    {escape_invisible(load.path.as_str())}
                </a>
            </th>
            <td class="n">{rate(load.reads)}</td>
            <td class="n">{rate(load.writes)}</td>
            <td class="n">{format!("{}/s", bytes(load.written_bytes.round() as u64))}</td>
        </tr>
    }
}

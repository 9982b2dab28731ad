//! The writes of a period by path, client and kind. Each path leads to the same tables for its
//! subtree.

use std::time::Duration;

use leptos::{prelude::*, task::spawn_local};
use menagerie_i18n::{
    ensemble::writes::TableLabels,
    number::{bytes, thousands},
};
use menagerie_model::{
    IntoEnumIterator,
    ensemble::writes::{WriteCount, WriteKind},
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::ensemble::writes::{WritesPage, WritesQuery};

use super::clients::table::frame;
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, figures},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_interval, use_query},
    ui::{Empty, Field, IconName, Loaded, Note, Panel, Shape, help_step},
};

/// The server holds each request for a few seconds while it reads.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

#[component]
pub fn Writes() -> impl IntoView {
    let text = &messages().writes;
    let name = use_ensemble_name();
    let query = use_query::<WritesQuery>();
    let page = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::get_writes(name, query),
    );
    subscribe_layout();
    // Outside the loaded part, so that it stays when a time or a path is refused.
    let form = reactive(move || {
        let WritesQuery { path, from, to } = query.get();
        view! {
            <form
                class="panel"
                method="get"
                action=routes::writes(&name.get(), &WritesQuery::default()).to_string()
            >
                <div class="body stack tight">
                    <div class="pair">
                        <Field
                            name="path"
                            label=messages().exact_backups.path
                            value=ZnodePath::or_root(&path).to_owned()
                        />
                        <Field name="from" label=text.from value=from hint=text.from_hint />
                        <Field name="to" label=text.to value=to hint=text.to_hint />
                    </div>
                    <div class="row">
                        <button class="btn primary">{messages().exact_backups.show}</button>
                    </div>
                </div>
            </form>
        }
    });
    view! {
        <PageTitle text=text.title />
        <div class="view writes-page">
            <h2 class="page-title">{text.title}</h2>
            {form}
            <Loaded
                resource=page
                now=|page: &WritesPage| Some(page.now)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

/// Shows the figures, and asks for newer ones until the logs are read.
#[component]
fn Body(page: WritesPage) -> impl IntoView {
    let page = RwSignal::new(page);
    let is_loading = RwSignal::new(false);
    use_interval(POLL_INTERVAL, move || {
        let request = page.with_untracked(|page| {
            page.read_until.map(|_| (page.ensemble.clone(), page.query_for(page.path.as_str())))
        });
        if let Some((name, query)) = request
            && !is_loading.get_untracked()
        {
            is_loading.set(true);
            spawn_local(async move {
                if let Ok(newer) = server_fns::get_writes(name, query).await {
                    page.try_set(newer);
                }
                is_loading.try_set(false);
            });
        }
    });
    reactive(move || page.with(body))
}

fn link(page: &WritesPage, path: &str) -> String {
    routes::writes(&page.ensemble, &page.query_for(path)).to_string()
}

fn body(page: &WritesPage) -> AnyView {
    let text = &messages().writes;
    let total = page.total();
    let tables = if total.writes > 0 {
        let columns = &text.columns;
        let totals = figures(vec![
            (columns.writes, thousands(total.writes)),
            (columns.bytes, bytes(total.bytes)),
        ]);
        erased(view! {
            {totals}
            {paths(page)}
            {writers(page)}
            {kinds(page)}
        })
    } else {
        erased(page.read_until.is_none().then(|| {
            view! {
                <Empty icon=IconName::Search title=text.none detail=text.none_detail>
                    {help_step("monitoring/clients.md")}
                </Empty>
            }
        }))
    };
    erased(view! { <div class="stack">{heading(page)}{notes(page)}{tables}</div> })
}

fn heading(page: &WritesPage) -> AnyView {
    let to_link = |path: ZnodePath| {
        let label = if path.depth() == 0 { "/".to_owned() } else { escape_invisible(path.name()) };
        let is_current = path == page.path;
        view! {
            <a
                class="btn s mono"
                href=link(page, path.as_str())
                aria-current=is_current.then_some("page")
            >
                {label}
            </a>
        }
    };
    let links: Vec<_> = page.path.ancestry().into_iter().map(to_link).collect();
    erased(view! {
        <nav class="row" aria-label=messages().exact_backups.path>
            {links}
            <span class="dim end">{(messages().writes.period)(page.from, page.to)}</span>
        </nav>
    })
}

fn notes(page: &WritesPage) -> AnyView {
    let text = &messages().writes;
    let reading = page.read_until.map(|at| {
        let done = (at.ms() - page.from.ms()).to_string();
        view! {
            <div class="row">
                <span id="reading">{(text.reading)(at)}</span>
                <a class="btn s end" rel="external" href=link(page, page.path.as_str())>
                    {messages().backups.refresh}
                </a>
            </div>
            <progress
                aria-labelledby="reading"
                max=(page.to.ms() - page.from.ms()).to_string()
                value=done
            ></progress>
        }
    });
    let gaps = page.gaps.iter().map(|gap| {
        let title = (text.gap)(gap);
        view! { <Note shape=Shape::Warn title detail=(text.gap_advice)(gap) /> }
    });
    let cut = page
        .is_cut
        .then(|| view! { <Note shape=Shape::Warn title=text.cut detail=text.cut_advice /> });
    erased(view! {
        {reading}
        {gaps.collect::<Vec<_>>()}
        {cut}
    })
}

fn paths(page: &WritesPage) -> Option<AnyView> {
    let text = &messages().writes;
    if page.hides_children && page.read_until.is_none() {
        return Some(erased(view! { <p class="soft">{text.hidden}</p> }));
    }
    let rows = page.children.iter().map(|child| {
        let example = child.example.as_deref().map(
            |name| view! { <span class="why">{(text.example)(&escape_invisible(name))}</span> },
        );
        let name = view! {
            <a class="mono" href=link(page, &child.path)>
                {escape_invisible(&child.path)}
            </a>
            {example}
        };
        (erased(name), child.count)
    });
    let failed = page.kinds[WriteKind::Failed as usize];
    let rows = rows
        .chain([
            (erased(text.other_paths), page.other_paths() - failed),
            (erased(text.failed), failed),
        ])
        .collect();
    (!page.children.is_empty()).then(|| table("by-path", &text.by_path, rows, page))
}

fn writers(page: &WritesPage) -> AnyView {
    let text = &messages().writes;
    let rows = page.writers.iter().map(|writer| {
        (
            erased(view! {
                {(text.source)(&writer.source)}
                <span class="why">{(text.sessions)(writer)}</span>
            }),
            writer.count,
        )
    });
    table(
        "by-client",
        &text.by_client,
        rows.chain([(erased(text.other_writers), page.other_writers())]).collect(),
        page,
    )
}

fn kinds(page: &WritesPage) -> AnyView {
    let text = &messages().writes;
    table(
        "by-kind",
        &text.by_kind,
        WriteKind::iter().map(|kind| erased((text.kind)(kind))).zip(page.kinds).collect(),
        page,
    )
}

/// Leaves out the rows without writes.
fn table(
    id: &'static str,
    labels: &TableLabels,
    rows: Vec<(AnyView, WriteCount)>,
    page: &WritesPage,
) -> AnyView {
    let total = page.total();
    let to_row = |(heading, count): (AnyView, WriteCount)| {
        view! {
            <tr>
                <th scope="row">{heading}</th>
                <td class="n">{thousands(count.writes)}{share(count.writes, total.writes)}</td>
                <td class="n">{bytes(count.bytes)}{share(count.bytes, total.bytes)}</td>
            </tr>
        }
    };
    let rows: Vec<_> = rows.into_iter().filter(|(_, count)| count.writes > 0).map(to_row).collect();
    let title = labels.title;
    let columns = &messages().writes.columns;
    let table = frame(title, &[labels.first_column, columns.writes, columns.bytes], erased(rows));
    erased(view! {
        <Panel id title>
            {table}
        </Panel>
    })
}

fn share(part: u64, whole: u64) -> AnyView {
    let percent = (part as f64 * 100.0 / whole.max(1) as f64).round() as u8;
    erased(view! { <span class="why">{format!("{percent}%")}</span> })
}

//! The list of operations, newest first, filtered by the URL. Open operations update live, but rows
//! keep their positions.

use std::{sync::Arc, time::Duration};

use leptos::{either::Either, prelude::*, task::spawn_local};
use menagerie_model::{
    IntoEnumIterator, Timestamp,
    operations::{OperationRow, OperationState, query::OperationQuery},
};
use menagerie_routes as routes;
use menagerie_view::{live::LiveUpdate, operations::OperationsPage};

use crate::{
    adaptations::reactive,
    components::{ChangeKind, OperationBadge, PageTitle, changes_header},
    i18n::messages,
    server_fns,
    state::{Frame, subscribe, use_frame, use_interval, use_query},
    ui::{Ago, Elapsed, Empty, IconName, Loaded, Pager, clear_filters, help_step},
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The list's reactive state, with one signal per row. New rows are only counted until the user
/// refreshes.
#[derive(Clone)]
pub struct PageState {
    /// Rows in the order in which they were first shown.
    rows: Arc<Vec<RwSignal<OperationRow>>>,
    /// The number of rows that a refresh would add or remove.
    changes: RwSignal<u32>,
}

impl PageState {
    fn new(page: &OperationsPage) -> Self {
        Self {
            rows: Arc::new(page.rows.iter().cloned().map(RwSignal::new).collect()),
            changes: RwSignal::new(0),
        }
    }

    /// Applies an update from the event stream. A row that no longer matches the filter keeps its
    /// last state and counts as a change.
    fn apply(&self, update: LiveUpdate<OperationsPage>) {
        let LiveUpdate::Page(page) = update else { return };
        let is_listed = |existing: &RwSignal<OperationRow>| {
            existing.with_untracked(|existing| page.rows.iter().any(|row| row.id == existing.id))
        };
        let mut changes = self.rows.iter().filter(|existing| !is_listed(existing)).count() as u32;
        for row in page.rows.clone() {
            match self
                .rows
                .iter()
                .find(|existing| existing.with_untracked(|existing| existing.id == row.id))
            {
                Some(existing) if existing.with_untracked(|existing| *existing != row) => {
                    existing.set(row)
                }
                Some(_) => {}
                None => changes += 1,
            }
        }
        self.changes.set(changes);
    }
}

#[component]
pub fn Operations() -> impl IntoView {
    let frame = use_frame();
    view! {
        {reactive(move || changes_header(
            frame.and_then(|frame| frame.name.try_get()).as_ref(),
            ChangeKind::Operations,
        ))}
        <OperationList />
    }
}

/// Links to this list, without leaving an ensemble's frame.
fn list_url(query: &OperationQuery) -> String {
    let name = use_frame().and_then(|frame| frame.name.try_get_untracked());
    let href = match name {
        Some(name) => routes::ensemble_operations(&name, query),
        None => routes::operations(query),
    };
    href.to_string()
}

/// Reads the list again whenever the frame's stream reports a change of the ensemble's operations.
/// It doesn't report data operations, so the list is polled too.
fn follow_frame(frame: Frame, query: OperationQuery, state: PageState) {
    let recent = Memo::new(move |_| {
        frame.latest.with(|page| page.as_ref().map(|page| page.operations.clone()))
    });
    let poll = RwSignal::new(());
    use_interval(POLL_INTERVAL, move || poll.set(()));
    Effect::new(move |_| {
        poll.track();
        let Some(seen) = recent.get() else { return };
        let page = server_fns::list_operations(OperationQuery {
            ensemble: untrack(|| frame.filter()),
            ..query.clone()
        });
        let state = state.clone();
        spawn_local(async move {
            // The list may be gone by now, or a newer read under way.
            if let Ok(page) = page.await
                && recent.try_get_untracked().flatten() == Some(seen)
            {
                state.apply(LiveUpdate::Page(Box::new(page)));
            }
        });
    });
}

#[component]
fn OperationList() -> impl IntoView {
    let text = &messages().operation;
    let query = use_query::<OperationQuery>();
    let frame = use_frame();
    let scoped = move || match frame {
        Some(frame) => OperationQuery { ensemble: frame.filter(), ..query.get() },
        None => query.get(),
    };
    let page = server_fns::page_resource(scoped, server_fns::list_operations);
    let refetch = Callback::new(move |()| page.refetch());
    view! {
        <PageTitle text=text.title />
        <Loaded
            resource=page
            now=|page: &OperationsPage| Some(page.now)
            view=move |page| view! { <Body page query=query.get_untracked() refetch /> }
        />
    }
}

#[component]
fn Body(page: OperationsPage, query: OperationQuery, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().operation;
    let state = PageState::new(&page);
    let subscriber = state.clone();
    match use_frame() {
        Some(frame) => follow_frame(frame, query.clone(), subscriber),
        None => subscribe(routes::operations_events(&query), move |event| subscriber.apply(event)),
    }
    let table = if page.rows.is_empty() {
        let is_filtered = query != OperationQuery::default();
        let (title, detail) = if is_filtered {
            (text.no_match, text.no_match_detail)
        } else {
            (text.empty, text.empty_detail)
        };
        let link = if is_filtered { clear_filters() } else { help_step("ensembles/plans.md") };
        let refresh = view! { <RefreshLink state=state.clone() query=query.clone() refetch /> };
        Either::Left(view! {
            <Empty icon=IconName::Ops title detail>
                {link}
                {refresh}
            </Empty>
        })
    } else {
        Either::Right(view! { <Table page state query=query.clone() refetch /> })
    };
    view! {
        <section class="panel" aria-label=text.title>
            <StateFilter query />
            {table}
        </section>
    }
}

#[component]
fn StateFilter(query: OperationQuery) -> impl IntoView {
    let text = &messages().operation;
    let chip = |label: &'static str, state: &str| {
        let href =
            list_url(&OperationQuery { state: state.into(), page: String::new(), ..query.clone() });
        view! {
            <a class="chip" href=href aria-current=(query.state == state).then_some("true")>
                {label}
            </a>
        }
    };
    let states = OperationState::iter().map(|state| chip((text.state)(state), state.into_str()));
    view! {
        <nav class="filters" aria-label=text.filter>
            {chip(text.all, "")}
            {states.collect_view()}
        </nav>
    }
}

/// Must match the server's page size.
const PAGE_SIZE: u32 = 50;

#[component]
fn Table(
    page: OperationsPage,
    state: PageState,
    query: OperationQuery,
    refetch: Callback<()>,
) -> impl IntoView {
    let text = &messages().operation;
    let rows = page.rows.len() as u32;
    let now = page.now;
    let offset = page.page.saturating_sub(1) * PAGE_SIZE;
    let page_url =
        |page: u32| list_url(&OperationQuery { page: page.to_string(), ..query.clone() });
    let previous = (page.page > 1).then(|| page_url(page.page - 1));
    let next = (offset + rows < page.matched).then(|| page_url(page.page + 1));
    let lines = state.rows.iter().map(|row| view! { <Row row=*row now /> }).collect_view();
    let middle = move || view! { <RefreshLink state=state.clone() query=query.clone() refetch /> };
    view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.caption>
            <table class="tbl">
                <caption class="vh">{text.caption}</caption>
                <Columns />
                <tbody>{lines}</tbody>
            </table>
        </div>
        <Pager
            summary=(text.range)((offset + 1).into(), (offset + rows).into(), page.matched.into())
            previous
            next
            middle
        />
    }
}

/// A link that refreshes the list, with the number of operations added or removed since it loaded.
#[component]
fn RefreshLink(state: PageState, query: OperationQuery, refetch: Callback<()>) -> impl IntoView {
    let href = list_url(&query);
    let refresh = move |ev: leptos::ev::MouseEvent| {
        ev.prevent_default();
        refetch.run(());
    };
    move || {
        let n = state.changes.try_get().unwrap_or_default();
        (n > 0).then(|| {
            view! {
                <a href=href.clone() on:click=refresh>
                    {(messages().operation.show_changes)(n.into())}
                </a>
            }
        })
    }
}

/// One operation in the list. Updates replace its text in place.
#[component]
fn Row(row: RwSignal<OperationRow>, now: Timestamp) -> impl IntoView {
    move || cells(row.get(), now)
}

fn cells(row: OperationRow, now: Timestamp) -> impl IntoView {
    let duration = match row.ended_at {
        Some(end) => Either::Left((messages().time.duration)(
            (end.ms() - row.requested_at.ms()).max(0) as u64,
        )),
        None => Either::Right(view! { <Elapsed from=row.requested_at now /> }),
    };
    let name = row.ensemble.clone();
    let href = routes::ensemble(&name).to_string();
    view! {
        <tr>
            <td>
                <OperationBadge state=row.state />
            </td>
            <th scope="row">
                <a class="go" href=routes::operation(&row.id).to_string()>
                    {(messages().operation.action)(&row)}
                </a>
            </th>
            <td>
                <a href=href>
                    <span class="dim">{name.namespace} "/"</span>
                    {name.name}
                </a>
            </td>
            <td class="opt soft">{name.cluster}</td>
            <td class="n">{(messages().fleet.progress)(&row)}</td>
            <td class="opt soft">{row.requested_by}</td>
            <td class="n opt soft">
                <Ago at=row.requested_at now />
            </td>
            <td class="n opt soft">{duration}</td>
        </tr>
    }
}

#[component]
fn Columns() -> impl IntoView {
    let columns = &messages().operation.column;
    view! {
        <thead>
            <tr>
                <th scope="col">{columns.state}</th>
                <th scope="col">{columns.action}</th>
                <th scope="col">{columns.ensemble}</th>
                <th scope="col" class="opt">
                    {columns.cluster}
                </th>
                <th scope="col" class="n">
                    {columns.steps}
                </th>
                <th scope="col" class="opt">
                    {columns.requested_by}
                </th>
                <th scope="col" class="n opt">
                    {columns.requested_at}
                </th>
                <th scope="col" class="n opt">
                    {columns.duration}
                </th>
            </tr>
        </thead>
    }
}

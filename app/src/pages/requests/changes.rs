//! The list of requests, bulk changes and operations. Those that wait for the viewer come first.

use std::time::Duration;

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{EnsembleName, Timestamp};
use menagerie_routes as routes;
use menagerie_view::requests::{
    changes::{Change, ChangesPage, ChangesQuery},
    page::RequestQuery,
};

use crate::{
    adaptations::{erased, reactive},
    components::{ChangeKind, OperationBadge, PageTitle, changes_header, request_state},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_frame, use_interval, use_query},
    ui::{Ago, Badge, Empty, IconName, Loaded, Pager, help_step, next_step},
};

const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// The page of the fleet and, inside a frame, that of its ensemble.
#[component]
pub fn Changes() -> impl IntoView {
    let frame = use_frame();
    let ensemble = move || frame?.name.try_get();
    let query = use_query::<ChangesQuery>();
    let page = server_fns::page_resource(
        move || (ensemble(), query.get()),
        |(name, query)| server_fns::list_changes(name, query),
    );
    subscribe_layout();
    use_interval(POLL_INTERVAL, move || {
        // Rows must not move under the pointer or lose the focus.
        if !matches!(
            document().query_selector(".changes-page :is(tr:hover, :focus-visible)"),
            Ok(Some(_))
        ) {
            page.refetch();
        }
    });
    let body = move |page: ChangesPage| {
        body(
            page,
            untrack(ensemble).as_ref(),
            query.with_untracked(|query| query.before.is_empty()),
        )
    };
    view! {
        <PageTitle text=messages().shell.changes />
        {reactive(move || changes_header(ensemble().as_ref(), ChangeKind::All))}
        <section class="panel changes-page" aria-label=messages().shell.changes>
            <Loaded resource=page now=|page: &ChangesPage| Some(page.now) view=body />
        </section>
    }
}

fn body(page: ChangesPage, ensemble: Option<&EnsembleName>, is_newest: bool) -> AnyView {
    let text = &messages().request;
    let ChangesPage { waiting, has_more_waiting, others, next, now } = page;
    let count = (waiting.len() + others.len()) as u64;
    if count == 0 && next.is_none() && is_newest {
        let Explained { title, detail } = text.no_changes;
        let link = match ensemble {
            Some(_) => help_step("ensembles/plans.md"),
            None => next_step(&routes::fleet(&Default::default()), messages().shell.to_fleet),
        };
        return erased(view! {
            <Empty icon=IconName::Ops title detail>
                {link}
            </Empty>
        });
    }
    let has_waiting = !waiting.is_empty();
    let inbox = routes::requests(&RequestQuery {
        scope: ensemble.map(ToString::to_string).unwrap_or_default(),
        ..RequestQuery::default()
    })
    .to_string();
    let inbox = has_more_waiting.then(|| {
        view! {
            " · "
            <a href=inbox>{text.whole_inbox}</a>
        }
    });
    let waiting = group(
        has_waiting.then(|| erased((messages().shell.waiting, inbox))),
        waiting,
        ensemble.is_none(),
        now,
    );
    let others =
        group(has_waiting.then(|| erased(text.other_changes)), others, ensemble.is_none(), now);
    let url = |before: String| routes::changes(ensemble, &ChangesQuery { before }).to_string();
    let newest = (!is_newest).then(|| url(String::new()));
    let middle = move || newest.clone().map(|href| view! { <a href=href>{text.newest}</a> });
    let next = next.map(url);
    let scope = ensemble.is_none().then(|| view! { <th scope="col">{text.scope}</th> });
    erased(view! {
        <div class="scroll" tabindex="0" role="group" aria-label=messages().shell.changes>
            <table class="tbl request-table">
                <thead>
                    <tr>
                        <th scope="col">{text.status}</th>
                        <th scope="col">{text.change}</th>
                        {scope}
                        <th scope="col" class="n opt">
                            {messages().operation.column.steps}
                        </th>
                        <th scope="col" class="opt">
                            {text.requested_by}
                        </th>
                        <th scope="col" class="n opt">
                            {text.requested_at}
                        </th>
                    </tr>
                </thead>
                {waiting}
                {others}
            </table>
        </div>
        <Pager summary=(text.change_count)(count) previous=None next middle />
    })
}

fn group(
    title: Option<AnyView>,
    changes: Vec<Change>,
    has_scope: bool,
    now: Timestamp,
) -> Option<AnyView> {
    let title = title.map(|title| {
        view! {
            <tr class="group">
                <th scope="rowgroup" colspan="6">
                    {title}
                </th>
            </tr>
        }
    });
    let rows: Vec<_> =
        changes.into_iter().map(|change| Row::from(change).render(has_scope, now)).collect();
    (!rows.is_empty()).then(|| erased(view! { <tbody>{title}{rows}</tbody> }))
}

/// The cells that both kinds of change have.
struct Row {
    state: AnyView,
    href: String,
    title: String,
    scope: String,
    progress: Option<String>,
    requested_by: String,
    requested_at: Timestamp,
}

impl From<Change> for Row {
    fn from(change: Change) -> Self {
        let text = messages();
        match change {
            Change::Request(request) => {
                let (shape, label) = request_state(&request);
                Self {
                    state: erased(view! { <Badge shape label /> }),
                    href: routes::request(&request.id).to_string(),
                    title: (text.request.subject)(&request.subject),
                    scope: (text.request.target)(&request),
                    progress: None,
                    requested_by: request.requested_by,
                    requested_at: request.requested_at,
                }
            }
            Change::Operation(row) => Self {
                state: erased(view! { <OperationBadge state=row.state /> }),
                href: routes::operation(&row.id).to_string(),
                title: (text.operation.action)(&row),
                scope: row.ensemble.to_string(),
                progress: Some((text.fleet.progress)(&row)),
                requested_by: row.requested_by,
                requested_at: row.requested_at,
            },
        }
    }
}

impl Row {
    fn render(self, has_scope: bool, now: Timestamp) -> AnyView {
        let Self { state, href, title, scope, progress, requested_by, requested_at } = self;
        erased(view! {
            <tr>
                <td>{state}</td>
                <th scope="row">
                    <a class="go" href=href>
                        {title}
                    </a>
                </th>
                {has_scope.then(|| view! { <td>{scope}</td> })}
                <td class="n opt soft">{progress}</td>
                <td class="opt soft">{requested_by}</td>
                <td class="n opt soft">
                    <Ago at=requested_at now />
                </td>
            </tr>
        })
    }
}

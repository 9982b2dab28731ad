//! The list of change requests, newest first. It opens on the viewer's inbox if that has any.

use std::time::Duration;

use leptos::prelude::*;
use menagerie_i18n::Explained;
use menagerie_model::{IntoEnumIterator, self_service::request_state::RequestState};
use menagerie_routes as routes;
use menagerie_view::requests::page::{RequestQuery, RequestView, RequestsPage};

use crate::{
    adaptations::erased,
    components::{ChangeKind, PageTitle, RequestTable, changes_header},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_interval, use_query},
    ui::{Empty, Icon, IconName, Loaded, Pager, clear_filters, help_step},
};

const POLL_INTERVAL: Duration = Duration::from_secs(10);

#[component]
pub fn Requests() -> impl IntoView {
    let text = &messages().request;
    let query = use_query::<RequestQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::list_requests);
    subscribe_layout();
    use_interval(POLL_INTERVAL, move || {
        // Rows must not move under the pointer or lose the focus.
        if !matches!(
            document().query_selector(".requests-page :is(tr:hover, :focus-visible)"),
            Ok(Some(_))
        ) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=text.title />
        {changes_header(None, ChangeKind::Requests)}
        <Loaded
            resource=page
            now=|page: &RequestsPage| Some(page.now)
            view=move |page| body(page, query.get_untracked())
        />
    }
}

fn body(page: RequestsPage, query: RequestQuery) -> impl IntoView {
    let text = &messages().request;
    // Links name the view, because the default one depends on the inbox.
    let query = RequestQuery { view: page.view.into_str().to_owned(), ..query };
    let filters = filters(&page, &query);
    let page_url =
        |before: String| routes::requests(&RequestQuery { before, ..query.clone() }).to_string();
    let list = if page.rows.is_empty() && page.next.is_none() {
        let is_filtered = !query.state.is_empty() || !query.scope.is_empty();
        let Explained { title, detail } =
            if is_filtered { text.no_match } else { (text.empty)(page.view) };
        erased(view! {
            <Empty icon=IconName::Check title detail>
                {if is_filtered { clear_filters() } else { help_step("teams/requests.md") }}
            </Empty>
        })
    } else {
        let summary = (text.count)(page.rows.len() as u64);
        let next = page.next.map(|id| page_url(id.0));
        let newest = (!query.before.is_empty()).then(|| page_url(String::new()));
        let middle = move || newest.clone().map(|href| view! { <a href=href>{text.newest}</a> });
        erased(view! {
            <RequestTable rows=page.rows now=page.now />
            <Pager summary previous=None next middle />
        })
    };
    view! {
        <section class="panel requests-page" aria-label=text.title>
            {filters}
            {list}
        </section>
    }
}

fn filters(page: &RequestsPage, query: &RequestQuery) -> AnyView {
    let text = &messages().request;
    let views = RequestView::iter().map(|choice| {
        let count = (choice == RequestView::Inbox && page.inbox > 0).then(|| {
            view! {
                " "
                <b>{page.inbox.to_string()}</b>
            }
        });
        view! {
            <a
                class="chip"
                href=list_url(choice, "", &query.scope)
                aria-current=(choice == page.view).then_some("true")
            >
                {(text.view)(choice)}
                {count}
            </a>
        }
    });
    let scope = (!query.scope.is_empty()).then(|| {
        view! {
            <a class="chip" href=list_url(page.view, &query.state, "") title=text.clear_filter>
                {query.scope.clone()}
                <Icon name=IconName::Cross />
            </a>
        }
    });
    let states = matches!(page.view, RequestView::Mine | RequestView::All).then(|| {
        let chips = RequestState::iter().map(|state| {
            let is_selected = query.state == state.into_str();
            let toggled = if is_selected { "" } else { state.into_str() };
            let href = list_url(page.view, toggled, &query.scope);
            view! {
                <a class="chip" href=href aria-current=is_selected.then_some("true")>
                    {(text.state)(state)}
                </a>
            }
        });
        view! {
            <nav class="filters" aria-label=text.status>
                {chips.collect_view()}
            </nav>
        }
    });
    erased(view! {
        <nav class="filters" aria-label=text.filter>
            {views.collect_view()}
            {scope}
        </nav>
        {states}
    })
}

fn list_url(view: RequestView, state: &str, scope: &str) -> String {
    routes::requests(&RequestQuery {
        view: view.into_str().into(),
        state: state.into(),
        scope: scope.into(),
        before: String::new(),
    })
    .to_string()
}

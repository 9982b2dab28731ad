//! The znode explorer: the tree beside the selected znode's data, children, stat, ACL and past
//! changes.

mod backoff;
mod bookmark;
pub(super) mod change;
mod children;
pub(super) mod compare;
mod data;
mod detail;
mod dom;
mod edit;
mod explorer;
pub(super) mod import;
mod label;
mod link_tree;
mod panels;
pub(super) mod search;
mod tree;
pub(super) mod usage;

use leptos::{either::Either, ev::SubmitEvent, html, prelude::*};
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::{
    backups::past::PastQuery,
    znodes::{
        ZnodeQuery,
        explorer::{ExplorerOptions, ExplorerPage},
        pasted::extract_path,
        usage::UsageQuery,
    },
};

use self::{
    bookmark::Bookmarks, detail::Detail, explorer::Explorer, link_tree::LinkTree, tree::Tree,
};
use super::znodes::edit::{Changed, Editing, EditingOverlays};
use crate::{
    adaptations::{erased, reactive},
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{FormErrorNote, Icon, IconName, Loaded},
};

#[component]
pub fn Znodes() -> impl IntoView {
    let text = &messages().znodes;
    let name = use_ensemble_name();
    let query = use_query::<ZnodeQuery>();
    let form_error = use_form_error();
    // Only the first read is a resource. The explorer then follows the URL itself, so that the tree
    // and the editor stay mounted.
    let first: server_fns::PageResource<ExplorerPage> = server_fns::page_resource(
        move || name.get(),
        move |name| read_first(name, query.try_get_untracked().unwrap_or_default()),
    );
    let mounted = StoredValue::new(None::<Explorer>);
    let explorer =
        move || mounted.try_get_value().flatten().filter(|explorer| explorer.is_mounted());
    Effect::new(move |previous: Option<()>| {
        query.track();
        if previous.is_some() && explorer().is_none() {
            first.refetch();
        }
    });
    let on_changed = Callback::new(move |changed: Changed| {
        if let Some(explorer) = explorer() {
            explorer.show_change(&changed.select, &changed.paths);
        }
    });
    let editing = Editing::provide(name.into(), on_changed);
    let title = move || {
        format!(
            "{} {}",
            text.title,
            query.with(|query| escape_invisible(ZnodePath::or_root(&query.path)))
        )
    };
    let body = move |page: ExplorerPage| {
        name.try_get_untracked().map(|name| view! { <Body name page query editing mounted /> })
    };
    view! {
        <PageTitle text=title />
        <div class="view znodes-page">
            <PathBar name query />
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded resource=first now=|page: &ExplorerPage| Some(page.read_at) view=body />
            <EditingOverlays />
        </div>
    }
}

async fn read_first(name: EnsembleName, query: ZnodeQuery) -> Result<ExplorerPage, AppError> {
    let page = server_fns::get_znode(name, query, ExplorerOptions::default()).await?;
    #[cfg(feature = "ssr")]
    crate::response::set_status(explorer::Failure::of(&page).map(|failure| failure.error.status()));
    Ok(page)
}

#[component]
fn Body(
    name: EnsembleName,
    page: ExplorerPage,
    query: Memo<ZnodeQuery>,
    editing: Editing,
    mounted: StoredValue<Option<Explorer>>,
) -> impl IntoView {
    let explorer = Explorer::new(name.clone(), &page, query, editing);
    let has_scripts = RwSignal::new(false);
    Effect::new(move |_| {
        mounted.set_value(Some(explorer));
        has_scripts.set(true);
    });
    let tree = reactive(move || match has_scripts.get() {
        true => erased(view! { <Tree explorer /> }),
        false => erased(view! { <LinkTree name=name.clone() page=page.clone() /> }),
    });
    let bookmarks = reactive(move || {
        let paths = explorer.bookmarks.get()?;
        let name = explorer.name.get_value();
        Some(view! { <Bookmarks name current=explorer.path.get() paths /> })
    });
    let post_bookmark = bookmark::submit_handler(explorer);
    view! {
        <div class="zn">
            <nav class="panel tree" on:submit=post_bookmark aria-label=messages().znodes.tree>
                {tree}
                {bookmarks}
            </nav>
            <Detail explorer />
        </div>
    }
}

/// The path bar: a link to each ancestor, and a field that opens any path.
#[component]
fn PathBar(name: Memo<EnsembleName>, query: Memo<ZnodeQuery>) -> impl IntoView {
    let text = &messages().znodes;
    let current = move || query.with(|query| ZnodePath::parse_input(&query.path).ok());
    let segments = reactive(move || {
        let current = current().unwrap_or_else(ZnodePath::root);
        current
            .ancestry()
            .iter()
            .map(|path| segment(&name.get(), path, *path == current))
            .collect_view()
    });
    let tools = reactive(move || {
        let query = UsageQuery {
            path: current().unwrap_or_else(ZnodePath::root).to_string(),
            ..UsageQuery::default()
        };
        let href = routes::znode_usage(&name.get(), &query).to_string();
        let history = routes::past_znode(
            &name.get(),
            &PastQuery { path: query.path, ..PastQuery::default() },
        )
        .to_string();
        view! {
            <a class="btn" href=history>
                <Icon name=IconName::Restart />
                {text.history}
            </a>
            <a class="btn" href=href>
                <Icon name=IconName::Fleet />
                {messages().znode_usage.open}
            </a>
        }
    });
    // A malformed path stays in the field, to be corrected.
    let malformed = untrack(current).is_none().then(|| query.get_untracked().path);
    let field = NodeRef::<html::Input>::new();
    let navigate = use_navigate();
    let open = move |event: SubmitEvent| {
        let Some(field) = field.get_untracked() else { return };
        // The server turns any other text into a search.
        let Some(path) = extract_path(&field.value()) else { return };
        event.prevent_default();
        field.set_value("");
        navigate(
            &routes::znode(&name.get_untracked(), path.as_str()).to_string(),
            NavigateOptions { scroll: false, ..NavigateOptions::default() },
        );
    };
    view! {
        <div class="bar">
            <nav class="path" aria-label=text.path>
                <ol>{segments}</ol>
            </nav>
            <form class="find" role="search" method="get" on:submit=open>
                <label>
                    <Icon name=IconName::Search />
                    <span class="vh">{text.open_path}</span>
                    <input
                        class="in mono"
                        type="search"
                        name="path"
                        value=malformed
                        placeholder=text.open_path
                        spellcheck="false"
                        autocomplete="off"
                        node_ref=field
                    />
                </label>
                <button class="vh" tabindex="-1">
                    {text.submit}
                </button>
            </form>
            {tools}
        </div>
    }
}

fn segment(name: &EnsembleName, path: &ZnodePath, is_last: bool) -> impl IntoView + use<> {
    let text = if path.name().is_empty() { "/".to_owned() } else { escape_invisible(path.name()) };
    if is_last {
        return Either::Left(view! { <li aria-current="page">{text}</li> });
    }
    let href = routes::znode(name, path.as_str());
    Either::Right(view! {
        <li>
            <a href=href.to_string() data-noscroll="">
                {text}
            </a>
        </li>
    })
}

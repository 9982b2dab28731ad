//! The side of the explorer that shows the selected znode.

use leptos::{ev::SubmitEvent, prelude::*};
use menagerie_model::{error::AppError, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_view::{backups::past::PastQuery, znodes::page::ZnodePage};

use super::{
    children::ChildrenTable,
    data::Data,
    dom::closest,
    explorer::{Explorer, Failure},
    panels::{AclTable, Changes, EphemeralOwner, QueuePanel, QuotaPanel, StatPanel},
};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    pages::znodes::edit::UnsavedDraft,
    ui::{Note, Shape},
};

#[component]
pub fn Detail(explorer: Explorer) -> impl IntoView {
    let has_znode = Memo::new(move |_| explorer.znode.with(Option::is_some));
    let progress = reactive(move || {
        explorer
            .is_loading
            .get()
            .then(|| view! { <progress aria-label=messages().znodes.loading></progress> })
    });
    let note = reactive(move || {
        explorer.failure.get().map(|failure| failure_note(explorer, failure, has_znode.get()))
    });
    let draft = reactive(move || {
        (!has_znode.get()).then(|| view! { <UnsavedDraft path=explorer.path.get() /> })
    });
    // The key mounts the panels once per path. The note follows them, so that it pushes nothing
    // down.
    let each = move || Vec::from_iter(explorer.znode.try_get().flatten());
    let key = |znode: &ZnodePage| znode.path.to_string();
    view! {
        <div class="detail">
            {progress} <For each key let:first>
                <Panes explorer first />
            </For> {note} {draft}
        </div>
    }
}

#[component]
fn Panes(explorer: Explorer, first: ZnodePage) -> impl IntoView {
    let now = first.read_at;
    let path = first.path.clone();
    let page = Memo::new(move |previous: Option<&ZnodePage>| {
        explorer
            .znode
            .get()
            .filter(|znode| znode.path == first.path)
            .unwrap_or_else(|| previous.unwrap_or(&first).clone())
    });
    let clients = reactive(move || {
        let page = page.get();
        let queue = page
            .queue
            .clone()
            .map(|queue| view! { <QueuePanel name=page.ensemble.clone() queue now /> });
        view! {
            <EphemeralOwner page />
            {queue}
        }
    });
    let changes = reactive(move || {
        page.with(|page| page.changes.clone())
            .map(|changes| view! { <Changes name=explorer.name.get_value() changes now /> })
    });
    let facts = reactive(move || {
        let page = page.get();
        let source = page
            .member
            .as_ref()
            .map(|member| (messages().znodes.read_via)(member, &page.identities));
        view! {
            <StatPanel stat=page.stat.clone() now=page.read_at />
            {page
                .quota
                .map(|quota| view! { <QuotaPanel name=page.ensemble path=page.path quota /> })}
            <AclTable acl=page.acl version=page.stat.aversion skipped=page.acl_skipped />
            <p class="dim">{source}</p>
        }
    });
    let undo = move |event: SubmitEvent| {
        if let Some(number) = closest(&event, "form")
            .and_then(|form| form.get_attribute("data-undo")?.parse::<i64>().ok())
        {
            event.prevent_default();
            explorer.editing.undo(number);
        }
    };
    view! {
        <div class="panes">
            <div class="stack mid" on:submit=undo>
                <Data page query=explorer.query />
                {clients}
                <ChildrenTable explorer path now />
                {changes}
            </div>
            <aside class="stack">{facts}</aside>
        </div>
    }
}

fn failure_note(
    explorer: Explorer,
    Failure { error, ancestor }: Failure,
    has_znode: bool,
) -> AnyView {
    let text = &messages().znodes;
    let description = (messages().problem.describe)(&error);
    let is_missing = matches!(error, AppError::NoZnode { .. });
    let (title, detail) = match has_znode {
        true if is_missing => (text.deleted.to_owned(), String::new()),
        true => (text.stalled.to_owned(), description.message),
        false => (description.message, description.advice),
    };
    let way_on = move || match &ancestor {
        Some(ancestor) => {
            let label = match explorer.path.get_untracked().parent().as_ref() == Some(ancestor) {
                true => messages().problem.open_parent.to_owned(),
                false => (text.open_ancestor)(&escape_invisible(ancestor.as_str())),
            };
            erased(view! {
                <a class="btn s" href=explorer.url_of(ancestor) data-noscroll="">
                    {label}
                </a>
            })
        }
        // In another tab, so that an unsaved draft survives.
        None if error == AppError::SignedOut => erased(view! {
            <a class="btn s" href=routes::login("").to_string() target="_blank">
                {messages().problem.sign_in}
            </a>
        }),
        None => erased(view! {
            <button class="btn s" on:click=move |_| explorer.load()>
                {messages().shell.retry}
            </button>
        }),
    };
    let history = move || {
        let query =
            PastQuery { path: explorer.path.get_untracked().to_string(), ..PastQuery::default() };
        view! {
            <a
                class="btn s"
                href=routes::past_znode(&explorer.name.get_value(), &query).to_string()
            >
                {text.show_history}
            </a>
        }
    };
    let action = ViewFn::from(move || (is_missing.then(history), way_on()));
    let shape = if is_missing { Shape::Warn } else { Shape::Down };
    erased(view! { <Note shape title detail action /> })
}

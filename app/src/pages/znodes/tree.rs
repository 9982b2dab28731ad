//! The interactive tree. It exists only in the browser, and renders only the rows around the
//! viewport.
//!
//! The focus stays on the tree itself, which names the cursor's row with `aria-activedescendant`.
//! So it survives rows that scroll away or are deleted.

mod controls;
mod menu;
mod outline;
mod state;

use std::hash::{DefaultHasher, Hash, Hasher};

use leptos::{attr::custom::custom_attribute, ev::MouseEvent, prelude::*};
use menagerie_model::znodes::escape_invisible;

use self::{
    controls::{Controls, MAX_MARKED},
    menu::ContextMenu,
    outline::{Content, Line},
};
use super::{
    dom::closest,
    explorer::Explorer,
    label::{MAX_INDENT, label},
};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{Icon, IconName},
};

pub use self::state::TreeState;

#[derive(Clone, PartialEq)]
struct Row {
    /// The element's ID, which a znode keeps when its line changes.
    id: String,
    line: Line,
    has_cursor: bool,
    is_current: bool,
    is_selected: bool,
}

#[component]
pub fn Tree(explorer: Explorer) -> impl IntoView {
    let text = &messages().znodes;
    let tree = explorer.tree;
    let controls = Controls::new(explorer);
    let rows = Memo::new(move |_| rendered_rows(tree));
    // By the next frame the tree is in the document, and has a height.
    request_animation_frame(move || {
        if let Some(cursor) = tree.cursor.try_get_untracked() {
            tree.move_to(cursor.line);
        }
    });
    Effect::new(move |_| {
        if rows.with(|rows| rows.iter().any(|row| row.line.content == Content::Pending)) {
            tree.fill();
        }
    });
    let ids = move || rows.with(|rows| rows.iter().map(|row| row.id.clone()).collect::<Vec<_>>());
    let row = move |id: String| {
        let row =
            Memo::new(move |_| rows.with(|rows| rows.iter().find(|row| row.id == id).cloned()));
        reactive(move || row.try_get().flatten().map(|row| row_view(explorer, row)))
    };
    let active =
        move || rows.with(|rows| rows.iter().find(|row| row.has_cursor).map(|row| row.id.clone()));
    let is_displaced = Memo::new(move |_| tree.cursor.with(|cursor| cursor.is_displaced));
    let status = reactive(move || match tree.marked.with(Vec::len) {
        _ if tree.is_stalled.get() => text.stalled.to_owned(),
        _ if is_displaced.get() => text.row_gone.to_owned(),
        _ if controls.is_over_limit.get() => (text.selection_limit)(MAX_MARKED.into()),
        0 => String::new(),
        count => (text.selected)(count as u64),
    });
    // Leaving the page takes the focus from an open menu, which runs this once more after the
    // signal is disposed.
    let menu = reactive(move || {
        controls.menu.try_get().flatten().map(|content| view! { <ContextMenu controls content /> })
    });
    let keep_focus = move |event: MouseEvent| {
        if closest(&event, "a").is_some() {
            event.prevent_default();
            tree.focus();
        }
    };
    view! {
        <div
            class="rows"
            role="tree"
            tabindex="0"
            aria-label=text.title
            aria-multiselectable="true"
            aria-activedescendant=active
            node_ref=tree.scroller
            on:scroll=move |_| tree.follow_scroll()
            on:keydown=move |event| controls.on_key(&event)
            on:mousedown=keep_focus
            on:click=move |event| controls.on_click(&event)
            on:contextmenu=move |event| controls.on_context_menu(&event)
        >
            <div role="none" node_ref=tree.content>
                <For each=ids key=String::clone children=row />
            </div>
        </div>
        <div class="row tools">
            <span class="soft" aria-live="polite">
                {status}
            </span>
            <button class="btn plain s" on:click=move |_| controls.collapse_all()>
                {text.collapse_all}
            </button>
            <button
                class="btn plain icon s"
                aria-haspopup="menu"
                aria-label=text.menu
                title=text.menu
                on:click=move |_| controls.open_menu(None)
            >
                <Icon name=IconName::Menu />
            </button>
        </div>
        {menu}
    }
}

fn rendered_rows(tree: TreeState) -> Vec<Row> {
    let range = tree.rendered.get();
    let cursor = tree.cursor.get().line;
    let current = tree.current.get();
    let marked = tree.marked.get();
    let lines = tree.outline.with(|outline| outline.lines(range.clone()));
    let row = |(number, line): (u32, Line)| {
        let path = line.path();
        let mut hasher = DefaultHasher::new();
        path.as_ref().ok_or((&line.parent, line.index)).hash(&mut hasher);
        let is_current = path.as_ref() == Some(&current);
        let is_selected = if marked.is_empty() {
            is_current
        } else {
            path.is_some_and(|path| marked.contains(&path))
        };
        Row {
            id: format!("row-{}", hasher.finish()),
            line,
            has_cursor: number == cursor,
            is_current,
            is_selected,
        }
    };
    range.zip(lines).map(row).collect()
}

fn row_view(
    explorer: Explorer,
    Row { id, line, has_cursor, is_current, is_selected }: Row,
) -> AnyView {
    let text = &messages().znodes;
    let depth = line.parent.as_ref().map_or(0, |parent| parent.depth() + 1);
    let node = line.node();
    let note = if line.content == Content::Pending { text.loading } else { text.unlisted };
    let content = match node {
        Some(node) => label(
            &node.path,
            node.children,
            node.is_ephemeral,
            node.is_open,
            node.is_changed && !is_current,
        ),
        None => erased(view! {
            <span class="ch"></span>
            <span class="cut dim">{note}</span>
        }),
    };
    let href = node.map(|node| explorer.url_of(&node.path));
    let path = node.map(|node| node.path.to_string());
    let title = path.as_deref().map_or_else(|| note.to_owned(), escape_invisible);
    let expanded = node.filter(|node| node.is_parent()).map(|node| node.is_open.to_string());
    // Leptos has no method for this attribute.
    let level = custom_attribute("aria-level", (depth + 1).to_string());
    let position = (line.index + 1).to_string();
    let class = if has_cursor { "cursor" } else { "" };
    erased(view! {
        <a
            {..level}
            id=id
            class=class
            role="treeitem"
            tabindex="-1"
            href=href
            title=title
            data-path=path
            data-d=depth.min(MAX_INDENT).to_string()
            aria-posinset=position
            aria-setsize=line.siblings.to_string()
            aria-expanded=expanded
            aria-selected=is_selected.to_string()
            aria-current=is_current.then_some("page")
        >
            {content}
        </a>
    })
}

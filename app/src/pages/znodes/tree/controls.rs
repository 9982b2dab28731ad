//! The tree's keys and clicks. The keys are those of the ARIA tree pattern, in which the selection
//! doesn't follow the focus.

use leptos::{
    ev::{KeyboardEvent, MouseEvent},
    prelude::*,
    task::spawn_local,
};
use menagerie_model::{VariantArray, znodes::ZnodePath};
use menagerie_view::znodes::{CHILDREN_PAGE_SIZE, change::action::ZnodeAction};

use super::{
    TreeState,
    menu::MenuContent,
    outline::{Content, Line, Node},
};
use crate::{
    pages::znodes::{dom::closest, explorer::Explorer},
    server_fns,
};

pub const MAX_MARKED: u32 = CHILDREN_PAGE_SIZE;
/// After this pause, a letter starts a new search.
const TYPING_PAUSE_MS: f64 = 800.0;

#[derive(Clone, Default, PartialEq)]
struct Typed {
    text: String,
    at_ms: f64,
}

#[derive(Clone, Copy)]
pub struct Controls {
    pub explorer: Explorer,
    pub menu: RwSignal<Option<MenuContent>>,
    /// Whether the last attempt to mark rows was refused.
    pub is_over_limit: RwSignal<bool>,
    tree: TreeState,
    /// The row at which a range starts.
    pivot: StoredValue<Option<ZnodePath>>,
    typed: StoredValue<Typed>,
}

impl Controls {
    pub fn new(explorer: Explorer) -> Self {
        Self {
            explorer,
            menu: RwSignal::new(None),
            is_over_limit: RwSignal::new(false),
            tree: explorer.tree,
            pivot: StoredValue::new(None),
            typed: StoredValue::new(Typed::default()),
        }
    }

    pub fn on_key(self, event: &KeyboardEvent) {
        let key = event.key();
        // AltGr reports both Ctrl and Alt on Windows.
        let is_plain = !event.meta_key() && event.ctrl_key() == event.alt_key();
        let is_typing = self.typed.with_value(|typed| {
            !typed.text.is_empty() && event.time_stamp() - typed.at_ms < TYPING_PAUSE_MS
        });
        let is_text = match key.as_str() {
            "/" => false,
            " " | "*" | "?" => is_typing,
            key => key.chars().count() == 1,
        };
        if is_plain && is_text {
            let earlier = if is_typing { self.typed.get_value().text } else { String::new() };
            self.type_ahead(Typed { text: earlier + &key, at_ms: event.time_stamp() });
        } else if !event.alt_key() && self.run_key(&key, event) {
            self.typed.set_value(Typed::default());
        } else {
            return;
        }
        event.prevent_default();
        // Letters are also the page's shortcuts.
        event.stop_propagation();
    }

    /// Returns false if the key means nothing here.
    fn run_key(self, key: &str, event: &KeyboardEvent) -> bool {
        let tree = self.tree;
        let number = tree.cursor.get_untracked().line;
        let Some(line) = tree.cursor_line() else { return false };
        let go = |number: u32| self.go(number, event.shift_key());
        match (key, line.node()) {
            ("ArrowDown", _) => go(number + 1),
            ("ArrowUp", _) => go(number.saturating_sub(1)),
            ("PageDown", _) => go(number + tree.page_rows()),
            ("PageUp", _) => go(number.saturating_sub(tree.page_rows())),
            ("Home", _) => go(0),
            ("End", _) => go(u32::MAX),
            ("ArrowRight", Some(node)) if node.is_parent() && node.is_open => go(number + 1),
            ("ArrowRight", Some(node)) if node.is_parent() => self.toggle(node),
            ("ArrowLeft", Some(node)) if node.is_parent() && node.is_open && number > 0 => {
                self.toggle(node)
            }
            ("ArrowLeft", _) => {
                go(line.parent.as_ref().and_then(|parent| tree.line_of(parent)).unwrap_or(0))
            }
            ("Enter", Some(node)) => self.activate(node),
            (" ", Some(node)) => self.toggle_mark(&node.path),
            ("*", _) => {
                let siblings = self.siblings(&line);
                tree.edit(&|outline| siblings.iter().for_each(|path| outline.expand(path)));
                go(tree.cursor.get_untracked().line);
            }
            ("a", _) => self.mark((line.siblings <= MAX_MARKED).then(|| self.siblings(&line))),
            ("Escape", _) => self.clear_marks(),
            ("F2" | "Delete" | "Backspace", _) if tree.cursor.get_untracked().is_displaced => {}
            ("F2", Some(node)) => {
                self.explorer.editing.open(ZnodeAction::Move, vec![node.path.clone()])
            }
            ("Delete" | "Backspace", Some(node)) if key == "Delete" || event.meta_key() => {
                self.explorer.editing.open(ZnodeAction::Delete, self.targets(&node.path));
            }
            ("ContextMenu" | "F10", _) if key != "F10" || event.shift_key() => self.open_menu(None),
            _ => return false,
        }
        true
    }

    pub fn on_click(self, event: &MouseEvent) {
        let Some((number, node)) = self.row_of(event) else { return };
        event.prevent_default();
        self.tree.focus();
        self.typed.set_value(Typed::default());
        self.go(number, event.shift_key());
        if event.shift_key() {
            return;
        }
        if event.ctrl_key() || event.meta_key() {
            let current = self.tree.current.get_untracked();
            // A parent that was clicked only to open it must not end up among the znodes to delete.
            if self.tree.marked.with_untracked(Vec::is_empty)
                && !current.contains(&node.path)
                && self.tree.line_of(&current).is_some()
            {
                self.toggle_mark(&current);
            }
            self.toggle_mark(&node.path);
        } else if node.is_parent() && closest(event, ".ch").is_some() {
            self.toggle(&node);
        } else {
            self.activate(&node);
        }
    }

    pub fn on_context_menu(self, event: &MouseEvent) {
        event.prevent_default();
        if let Some((number, _)) = self.row_of(event) {
            self.go(number, false);
            self.open_menu(Some((event.client_x(), event.client_y())));
        } else if event.button() != 2 {
            // Screen readers send this event to the focused element.
            self.open_menu(None);
        }
    }

    /// Opens the menu of the cursor's row, at a point of the window or else below the row.
    pub fn open_menu(self, point: Option<(i32, i32)>) {
        self.tree.move_to(self.tree.cursor.get_untracked().line);
        let Some(Content::Znode(node)) = self.tree.cursor_line().map(|line| line.content) else {
            return;
        };
        let paths = self.targets(&node.path);
        let is_single = paths.len() == 1;
        let request =
            server_fns::list_znode_actions(self.explorer.name.get_value(), node.path.to_string());
        spawn_local(async move {
            // Without an answer everything is offered, and the dialog reports what is wrong.
            let mut actions = request.await.unwrap_or_else(|_| ZnodeAction::VARIANTS.to_vec());
            actions.retain(|action| match action {
                ZnodeAction::Delete => true,
                ZnodeAction::Clear => is_single && node.is_parent(),
                ZnodeAction::Create => is_single && !node.is_ephemeral,
                _ => is_single,
            });
            let is_wanted = self
                .tree
                .cursor
                .try_get_untracked()
                .is_some_and(|cursor| cursor.path.as_ref() == Some(&node.path));
            if is_wanted && self.menu.with_untracked(Option::is_none) {
                self.menu.set(Some(MenuContent { paths, actions, point }));
            }
        });
    }

    pub fn collapse_all(self) {
        self.go(0, false);
        self.tree.edit(&|outline| outline.collapse(&ZnodePath::root()));
    }

    fn row_of(self, event: &MouseEvent) -> Option<(u32, Node)> {
        let path =
            ZnodePath::parse(&closest(event, "[data-path]")?.get_attribute("data-path")?).ok()?;
        let number = self.tree.line_of(&path)?;
        Some((
            number,
            self.tree.outline.with_untracked(|outline| outline.line(number))?.node()?.clone(),
        ))
    }

    fn siblings(self, line: &Line) -> Vec<ZnodePath> {
        line.parent
            .as_ref()
            .map(|parent| self.tree.outline.with_untracked(|outline| outline.children(parent)))
            .unwrap_or_default()
    }

    fn activate(self, node: &Node) {
        self.clear_marks();
        // The response to a selection brings the children along.
        if !self.explorer.select(&node.path) && !node.is_open {
            self.toggle(node);
        }
    }

    fn toggle(self, node: &Node) {
        self.tree.edit(&|outline| {
            if node.is_open { outline.collapse(&node.path) } else { outline.expand(&node.path) }
        });
        self.tree.move_to_path(&node.path);
    }

    /// Moves the cursor. With `is_range`, also marks the rows from the pivot to it.
    fn go(self, number: u32, is_range: bool) {
        let tree = self.tree;
        let earlier_pivot =
            if tree.marked.with_untracked(Vec::is_empty) { None } else { self.pivot.get_value() };
        let pivot = earlier_pivot.or(tree.cursor.get_untracked().path);
        self.pivot.set_value(if is_range { pivot.clone() } else { None });
        tree.move_to(number);
        if is_range {
            let to = tree.cursor.get_untracked().line;
            let from = pivot
                .and_then(|path| tree.line_of(&path))
                .filter(|from| from.abs_diff(to) < MAX_MARKED);
            let lines = from.map(|from| {
                tree.outline.with_untracked(|outline| outline.lines(from.min(to)..from.max(to) + 1))
            });
            let loaded =
                lines.filter(|lines| lines.iter().all(|line| line.content != Content::Pending));
            self.mark(loaded.map(|lines| lines.iter().filter_map(Line::path).collect()));
        }
    }

    fn toggle_mark(self, path: &ZnodePath) {
        let mut marked = self.tree.marked.get_untracked();
        if marked.contains(path) {
            marked.retain(|other| other != path);
        } else {
            marked.push(path.clone());
        }
        self.mark((marked.len() <= MAX_MARKED as usize).then_some(marked));
    }

    fn clear_marks(self) {
        self.mark(Some(Vec::new()));
    }

    /// Replaces the marked rows. `None` keeps them, and says that there would be too many.
    fn mark(self, paths: Option<Vec<ZnodePath>>) {
        self.is_over_limit.set(paths.is_none());
        if let Some(paths) = paths {
            self.tree.marked.set(paths);
        }
    }

    /// Returns what an action on a row applies to: all marked rows if it is one of them, or else
    /// the row alone.
    fn targets(self, row: &ZnodePath) -> Vec<ZnodePath> {
        let marked = self.tree.marked.get_untracked();
        if marked.contains(row) { marked } else { vec![row.clone()] }
    }

    fn type_ahead(self, typed: Typed) {
        let tree = self.tree;
        self.typed.set_value(typed.clone());
        let Some(line) = tree.cursor_line() else { return };
        let number = tree.cursor.get_untracked().line;
        let letter: String = typed.text.chars().take(1).collect();
        let search = |prefix: &str, from: u32| {
            tree.outline.with_untracked(|outline| outline.search(prefix, from))
        };
        let start = if typed.text == letter { number + 1 } else { number };
        let found = search(&typed.text, start);
        let large = line
            .path()
            .into_iter()
            .chain(line.parent.clone())
            .find(|path| tree.outline.with_untracked(|outline| outline.is_partial(path)));
        let large = large.filter(|parent| found.as_ref().is_none_or(|path| !parent.contains(path)));
        // Repeating a letter steps through the names that start with it.
        let is_repeated = typed.text.chars().all(|c| letter.starts_with(c));
        let found =
            if found.is_none() && is_repeated { search(&letter, number + 1) } else { found };
        if let Some(parent) = large {
            tree.seek(parent, typed.text.clone(), found, move || {
                self.typed.try_get_value().as_ref() == Some(&typed)
            });
        } else if let Some(path) = found {
            tree.move_to_path(&path);
        }
    }
}

//! The explorer's state. It follows the URL, and refreshes what is on screen.
//!
//! # Invariants
//!
//! - Only the response to the latest selection is shown.
//! - A refresh never removes the selected znode's panels, even if it fails or the znode is gone.

use std::time::Duration;

use leptos::{prelude::*, task::spawn_local};
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{AclPermission, ZnodePath},
};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    ChildrenPage, ZnodeQuery,
    explorer::{ChildTable, ExplorerOptions, ExplorerPage, ZnodeDetail, revision},
    page::ZnodePage,
};

use super::{
    backoff::Backoff,
    children,
    dom::{find, keep_link_focused},
    tree::TreeState,
};
use crate::{
    pages::znodes::edit::Editing,
    server_fns,
    state::{use_interval, use_path},
};

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);

/// The reason why the selected znode isn't shown, or isn't current.
#[derive(Clone, PartialEq)]
pub struct Failure {
    pub error: AppError,
    /// A znode to offer instead.
    pub ancestor: Option<ZnodePath>,
}

impl Failure {
    pub fn of(page: &ExplorerPage) -> Option<Self> {
        let path = page.path.clone();
        match &page.detail {
            ZnodeDetail::Found(_) | ZnodeDetail::Unchanged => None,
            ZnodeDetail::Missing(ancestor) => {
                Some(Self { error: AppError::NoZnode { path }, ancestor: ancestor.clone() })
            }
            ZnodeDetail::Denied => Some(Self {
                error: AppError::ZnodeDenied { path, permission: AclPermission::Read },
                ancestor: page.path.parent(),
            }),
        }
    }
}

#[derive(Default)]
struct Reads {
    /// Counts the selections, so that late responses are recognized.
    generation: u32,
    backoff: Backoff,
    /// Whether the user has changed znodes since the last selection was read.
    has_change: bool,
    /// Whether newer past changes were held back, and must be read again.
    has_held_changes: bool,
}

#[derive(Clone, Copy)]
pub struct Explorer {
    pub name: StoredValue<EnsembleName>,
    pub editing: Editing,
    pub tree: TreeState,
    /// The path and the query of what is shown. They lag behind the URL during a read.
    pub path: RwSignal<ZnodePath>,
    pub query: RwSignal<ZnodeQuery>,
    pub znode: RwSignal<Option<ZnodePage>>,
    pub table: RwSignal<Option<ChildTable>>,
    pub bookmarks: RwSignal<Option<Vec<ZnodePath>>>,
    pub failure: RwSignal<Option<Failure>>,
    pub is_loading: RwSignal<bool>,
    url_query: Memo<ZnodeQuery>,
    /// Takes a URL, and whether it replaces the current one in the history.
    navigate: Callback<(String, bool)>,
    reads: StoredValue<Reads>,
}

impl Explorer {
    pub fn new(
        name: EnsembleName,
        page: &ExplorerPage,
        url_query: Memo<ZnodeQuery>,
        editing: Editing,
    ) -> Self {
        let name = StoredValue::new(name);
        let znode = if let ZnodeDetail::Found(znode) = &page.detail {
            Some(ZnodePage::clone(znode))
        } else {
            None
        };
        let navigate = use_navigate();
        let explorer = Self {
            name,
            editing,
            tree: TreeState::new(name, unfiltered_levels(page), &page.path),
            path: RwSignal::new(page.path.clone()),
            query: RwSignal::new(page.query.clone()),
            bookmarks: RwSignal::new(znode.as_ref().and_then(|znode| znode.bookmarks.clone())),
            znode: RwSignal::new(znode),
            table: RwSignal::new(page.table.clone()),
            failure: RwSignal::new(Failure::of(page)),
            is_loading: RwSignal::new(false),
            url_query,
            navigate: Callback::new(move |(url, replace): (String, bool)| {
                navigate(
                    &url,
                    NavigateOptions { replace, scroll: false, ..NavigateOptions::default() },
                );
            }),
            reads: StoredValue::new(Reads::default()),
        };
        let route = use_path();
        let own_route = route.try_get_untracked();
        Effect::new(move |previous: Option<()>| {
            let is_shown = url_query.get() == explorer.query.get_untracked() && previous.is_none();
            // The query also changes on the way to another page.
            if !is_shown && route.try_get_untracked() == own_route {
                explorer.load();
            }
        });
        use_interval(REFRESH_INTERVAL, move || explorer.refresh());
        explorer
    }

    pub fn is_mounted(self) -> bool {
        self.reads.try_with_value(|_| ()).is_some()
    }

    pub fn url(self, query: &ZnodeQuery) -> String {
        self.name.with_value(|name| routes::znodes(name, query).to_string())
    }

    pub fn url_of(self, path: &ZnodePath) -> String {
        self.name.with_value(|name| routes::znode(name, path.as_str()).to_string())
    }

    pub fn go_to(self, query: &ZnodeQuery) {
        self.navigate.run((self.url(query), false));
    }

    /// Selects a znode. Returns false if the URL already names it.
    pub fn select(self, path: &ZnodePath) -> bool {
        let is_other =
            self.url_query.with_untracked(|query| ZnodePath::or_root(&query.path) != path.as_str());
        if is_other {
            self.navigate.run((self.url_of(path), false));
        }
        is_other
    }

    /// Shows the result of the user's own change to the znodes at `changed`.
    pub fn show_change(self, select: &ZnodePath, changed: &[ZnodePath]) {
        self.reads.update_value(|reads| reads.has_change |= !changed.is_empty());
        if !self.select(select) && !changed.is_empty() {
            self.load();
        }
    }

    /// Reads what the URL names.
    pub fn load(self) {
        let name = self.name.get_value();
        let query = self.url_query.get_untracked();
        let requested = ZnodePath::parse(ZnodePath::or_root(&query.path)).ok();
        let has_change = self.reads.with_value(|reads| reads.has_change);
        // A deletion selects the parent, which must not cost the user their place in a long branch.
        let stays = has_change
            && requested.as_ref().is_some_and(|path| self.tree.set_current_in_place(path));
        let has_tree = stays
            || (requested.as_ref().is_some_and(|path| self.tree.set_current(path)) && !has_change);
        self.reads.update_value(|reads| reads.generation += 1);
        let generation = self.generation();
        self.is_loading.set(true);
        spawn_local(async move {
            let result = server_fns::get_znode(
                name,
                query.clone(),
                ExplorerOptions { has_tree, ..ExplorerOptions::default() },
            )
            .await;
            if self.generation() != generation {
                return;
            }
            self.reads.update_value(|reads| reads.has_change = false);
            self.is_loading.set(false);
            let path = result
                .as_ref()
                .map(|page| page.path.clone())
                .ok()
                .or_else(|| requested.clone())
                .unwrap_or_else(ZnodePath::root);
            let is_other = path != self.path.get_untracked();
            if is_other {
                // The link that has the focus is about to be removed.
                if find(".zn .detail:focus-within").is_some() {
                    self.tree.focus();
                }
                self.path.set(path.clone());
                self.znode.set(None);
            }
            self.query.set(query);
            self.table.set(None);
            if let Ok(page) = &result {
                self.reads.update_value(|reads| reads.backoff.resume());
                if !has_tree {
                    self.tree.reveal(unfiltered_levels(page), &path);
                } else if is_other && let Some(level) = page.levels.last() {
                    self.tree.expand_with(level);
                }
                if requested.as_ref() != Some(&path) {
                    self.navigate.run((self.url_of(&path), true));
                }
            }
            self.show(result);
            if has_change {
                self.tree.refresh_after_change();
            }
        });
    }

    fn refresh(self) {
        if self.reads.try_update_value(|reads| reads.backoff.tick()) != Some(true) {
            return;
        }
        self.tree.refresh();
        if self.is_loading.get_untracked() {
            return;
        }
        self.reads.update_value(|reads| reads.backoff.start());
        let generation = self.generation();
        let is_outdated =
            self.reads.with_value(|reads| reads.has_held_changes) && !is_undo_in_use();
        let shown =
            self.znode.with_untracked(|znode| znode.as_ref().map(|znode| revision(&znode.stat)));
        let revision = if is_outdated { String::new() } else { shown.unwrap_or_default() };
        let options = ExplorerOptions {
            has_tree: true,
            is_refresh: self.table.with_untracked(Option::is_some),
            revision,
        };
        let request =
            server_fns::get_znode(self.name.get_value(), self.query.get_untracked(), options);
        spawn_local(async move {
            let result = request.await;
            let has_failed =
                result.as_ref().is_err_and(|error| matches!(error.status(), 429 | 500..));
            self.reads.try_update_value(|reads| reads.backoff.finish(has_failed));
            if self.generation() == generation {
                self.show(result.map(|page| self.hold_changes(page)));
            }
        });
    }

    /// Keeps the list of past changes while it is in use. Undo doesn't ask, so its button must not
    /// pass to another change.
    fn hold_changes(self, mut page: ExplorerPage) -> ExplorerPage {
        if let ZnodeDetail::Found(znode) = &mut page.detail {
            let is_held = is_undo_in_use();
            self.reads.update_value(|reads| reads.has_held_changes = is_held);
            if is_held {
                znode.changes = self.znode.with_untracked(|shown| shown.as_ref()?.changes.clone());
            }
        }
        page
    }

    /// Returns `None` once the page is closed.
    fn generation(self) -> Option<u32> {
        self.reads.try_with_value(|reads| reads.generation)
    }

    fn show(self, result: Result<ExplorerPage, AppError>) {
        keep_link_focused();
        let failure = match &result {
            Ok(page) => Failure::of(page),
            Err(error) => Some(Failure { error: error.clone(), ancestor: None }),
        };
        set_if_changed(self.failure, failure);
        let Ok(page) = result else { return };
        if let ZnodeDetail::Found(znode) = page.detail {
            set_if_changed(self.bookmarks, znode.bookmarks.clone());
            self.znode.set(Some(*znode));
        }
        if let Some(mut table) = page.table {
            if children::is_in_use()
                && let Some(shown) = self.table.get_untracked()
            {
                table = children::hold_rows(shown, table);
            }
            set_if_changed(self.table, Some(table));
        }
    }
}

fn is_undo_in_use() -> bool {
    find(".zn ul.changes:is(:hover, :focus-within)").is_some()
}

/// Leaves out a level that holds only the children with the table's prefix.
fn unfiltered_levels(page: &ExplorerPage) -> &[ChildrenPage] {
    match page.levels.split_last() {
        Some((last, ancestors)) if last.path == page.path && !page.query.prefix.is_empty() => {
            ancestors
        }
        _ => &page.levels,
    }
}

pub fn set_if_changed<T: PartialEq + Send + Sync + 'static>(signal: RwSignal<T>, value: T) {
    if signal.with_untracked(|current| *current != value) {
        signal.set(value);
    }
}

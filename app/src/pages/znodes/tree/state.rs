//! The tree's scroll position, cursor and marked rows, and the requests that fill and refresh its
//! windows.

use std::{ops::Range, time::Duration};

use leptos::{html, prelude::*, task::spawn_local};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_view::znodes::{
    ChildrenPage,
    explorer::{FIRST_WINDOW_ROWS, MAX_WINDOWS, WindowQuery},
};

use super::outline::{Line, Outline};
use crate::{
    pages::znodes::{
        dom::{find, focus_in_place, set_px},
        explorer::set_if_changed,
    },
    server_fns,
};

/// The height of a row, as in the style sheet.
const ROW_PX: i64 = 28;
/// The rows that are rendered above the first visible one, and from that one on. The style sheet
/// shows at most 60.
const ROWS_ABOVE: u32 = 16;
const ROWS_BELOW: u32 = 72;
const _: () = assert!(
    ROWS_ABOVE + ROWS_BELOW <= FIRST_WINDOW_ROWS,
    "opening a branch would take a second request"
);
/// The rendered rows move in steps of this many, so that most frames of a scroll render nothing.
const ROWS_STEP: u32 = 8;
/// How long the rows below the viewport wait after a long branch opens. They would triple the time
/// until the visible ones show.
const ROWS_BELOW_DELAY: Duration = Duration::from_millis(300);
/// Browsers limit an element's height. In a taller tree, the scroll bar covers this much around the
/// position.
const MAX_SCROLL_PX: i64 = 320_000 * ROW_PX;
/// The distance from the end of the scroll bar at which it moves on to the next part of such a
/// tree.
const SCROLL_MARGIN_PX: i64 = 200 * ROW_PX;
/// The names and paths in one request. Encoded, they stay within the 8 kB that proxies allow for a
/// URL.
const MAX_QUERY_BYTES: usize = 2_000;

/// The row that has the keyboard's focus.
#[derive(Clone, PartialEq)]
pub(super) struct Cursor {
    pub line: u32,
    /// `None` until the line is loaded.
    pub path: Option<ZnodePath>,
    /// Whether the row that the user chose has gone, so that the cursor is on its neighbour.
    pub is_displaced: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Fetch {
    /// Loads pending lines.
    Fill,
    Refresh,
    /// Refreshes without the delay that very large parents otherwise have.
    Exact,
}

#[derive(Default)]
struct Requests {
    running: Vec<Fetch>,
    /// Counts the moves of windows. A response from before a move would take the window back.
    generation: u32,
}

#[derive(Clone, Copy)]
pub struct TreeState {
    name: StoredValue<EnsembleName>,
    pub(super) outline: RwSignal<Outline>,
    pub(super) rendered: RwSignal<Range<u32>>,
    pub(super) cursor: RwSignal<Cursor>,
    /// The znode that the URL names.
    pub(super) current: RwSignal<ZnodePath>,
    /// The rows of a multiple selection.
    pub(super) marked: RwSignal<Vec<ZnodePath>>,
    pub(super) is_stalled: RwSignal<bool>,
    pub(super) scroller: NodeRef<html::Div>,
    pub(super) content: NodeRef<html::Div>,
    /// The height of the lines above the part that the scroll bar covers.
    skipped_px: StoredValue<i64>,
    /// The lines that were wholly in view after the last scroll.
    visible: StoredValue<Range<u32>>,
    defers_rows_below: StoredValue<bool>,
    requests: StoredValue<Requests>,
}

impl TreeState {
    pub fn new(
        name: StoredValue<EnsembleName>,
        levels: &[ChildrenPage],
        current: &ZnodePath,
    ) -> Self {
        let outline = Outline::new(levels);
        let line = nearest_line(&outline, current);
        Self {
            name,
            cursor: RwSignal::new(Cursor { line, path: None, is_displaced: false }),
            outline: RwSignal::new(outline),
            rendered: RwSignal::new(line.saturating_sub(ROWS_ABOVE)..line + ROWS_BELOW),
            current: RwSignal::new(current.clone()),
            marked: RwSignal::new(Vec::new()),
            is_stalled: RwSignal::new(false),
            scroller: NodeRef::new(),
            content: NodeRef::new(),
            skipped_px: StoredValue::new(0),
            visible: StoredValue::new(0..0),
            defers_rows_below: StoredValue::new(false),
            requests: StoredValue::new(Requests::default()),
        }
    }

    pub fn focus(self) {
        if let Some(scroller) = self.scroller.get_untracked() {
            focus_in_place(&scroller);
        }
    }

    /// Follows the URL. Returns false if the znode's ancestors must be read to show it.
    pub fn set_current(self, path: &ZnodePath) -> bool {
        let previous = self.current.get_untracked();
        if previous == *path {
            return self.outline.with_untracked(|outline| outline.may_show(path));
        }
        self.outline.update(|outline| outline.mark_seen(&previous));
        self.current.set(path.clone());
        self.marked.set(Vec::new());
        self.move_to_path(path);
        self.cursor.with_untracked(|cursor| cursor.path.as_ref() == Some(path))
            && self.line_of(path).is_some()
    }

    /// Follows the URL without scrolling, if it names the cursor's parent and that is above the
    /// viewport. Returns whether it does.
    pub fn set_current_in_place(self, path: &ZnodePath) -> bool {
        let is_parent = self.cursor_line().is_some_and(|line| line.parent.as_ref() == Some(path));
        let stays = is_parent
            && self.line_of(path).is_some_and(|line| i64::from(line) * ROW_PX < self.top_px());
        if stays {
            self.current.set(path.clone());
        }
        stays
    }

    /// Opens the levels that lead to a znode, and moves to it or to the nearest ancestor that
    /// exists.
    pub fn reveal(self, levels: &[ChildrenPage], path: &ZnodePath) {
        self.discard_responses();
        self.edit(&|outline| outline.reveal(levels));
        self.move_to(self.outline.with_untracked(|outline| nearest_line(outline, path)));
    }

    pub fn expand_with(self, level: &ChildrenPage) {
        self.edit(&|outline| outline.expand_with(level));
    }

    pub fn refresh(self) {
        self.fetch(Fetch::Refresh);
    }

    pub fn refresh_after_change(self) {
        self.marked.set(Vec::new());
        self.fetch(Fetch::Exact);
    }

    /// Loads the pending lines. After a failure that is left to the next refresh.
    pub(super) fn fill(self) {
        if !self.is_stalled.get_untracked() {
            self.fetch(Fetch::Fill);
        }
    }

    pub(super) fn line_of(self, path: &ZnodePath) -> Option<u32> {
        self.outline.with_untracked(|outline| outline.line_of(path))
    }

    pub(super) fn cursor_line(self) -> Option<Line> {
        self.outline.with_untracked(|outline| outline.line(self.cursor.get_untracked().line))
    }

    pub(super) fn page_rows(self) -> u32 {
        (self.viewport_px() / ROW_PX).max(1) as u32
    }

    pub(super) fn move_to_path(self, path: &ZnodePath) {
        if let Some(line) = self.line_of(path) {
            self.move_to(line);
        }
    }

    /// Moves the cursor, and scrolls it into view.
    pub(super) fn move_to(self, line: u32) {
        let line = line.min(self.outline.with_untracked(Outline::height) - 1);
        self.cursor.set(Cursor {
            line,
            path: self.outline.with_untracked(|outline| outline.line(line)?.path()),
            is_displaced: false,
        });
        // Reading the scroll position would make the browser lay out the page, before the request
        // for the znode is sent.
        if self.visible.with_value(|visible| visible.contains(&line)) {
            return;
        }
        let row_px = i64::from(line) * ROW_PX;
        let nearest_px = self.top_px().max(row_px + ROW_PX - self.viewport_px()).min(row_px);
        let is_jump = (nearest_px - self.top_px()).abs() > self.viewport_px();
        self.scroll_to(if is_jump {
            (row_px - self.viewport_px() / 2).min(self.height_px() - self.viewport_px())
        } else {
            nearest_px
        });
    }

    /// Moves to the first child with a prefix, which only the server can find in a large branch, or
    /// else to `fallback`.
    pub(super) fn seek(
        self,
        parent: ZnodePath,
        prefix: String,
        fallback: Option<ZnodePath>,
        is_wanted: impl Fn() -> bool + 'static,
    ) {
        let window = WindowQuery { path: parent.to_string(), name: prefix.clone(), index: 0 };
        let request = server_fns::list_znode_branches(self.name.get_value(), vec![window], false);
        spawn_local(async move {
            let levels = request.await.unwrap_or_default();
            if self.generation().is_none() || !is_wanted() {
                return;
            }
            if let Some(child) = levels.first().and_then(|level| {
                level.children.iter().find(|child| child.name.starts_with(&prefix))
            }) {
                self.reveal(&levels, &parent.child(&child.name));
            } else if let Some(path) = fallback {
                self.move_to_path(&path);
            }
        });
    }

    /// Changes the outline, and keeps the first visible row in its place.
    pub(super) fn edit(self, change: &dyn Fn(&mut Outline)) {
        self.edit_around(Vec::new(), change);
    }

    /// Changes the outline, and keeps the first of `anchors` or of the visible rows that remains in
    /// its place.
    fn edit_around(self, mut anchors: Vec<ZnodePath>, change: &dyn Fn(&mut Outline)) {
        let top_px = self.top_px();
        let first = (top_px / ROW_PX) as u32;
        let visible = first..first + self.page_rows() + 2;
        anchors.extend(
            self.outline
                .with_untracked(|outline| outline.lines(visible.clone()))
                .iter()
                .filter_map(Line::path),
        );
        let before: Vec<_> = anchors
            .iter()
            .map(|path| self.line_of(path).filter(|line| visible.contains(line)))
            .collect();
        let old_height_px = self.height_px();
        self.outline.update(change);
        if self.height_px() - old_height_px > self.viewport_px() {
            self.defers_rows_below.set_value(true);
            set_timeout(move || self.follow_scroll(), ROWS_BELOW_DELAY);
        }
        let shift = anchors
            .iter()
            .zip(before)
            .find_map(|(path, before)| Some(i64::from(self.line_of(path)?) - i64::from(before?)));
        let top_px = match shift {
            Some(shift) => top_px + shift * ROW_PX,
            None => top_px.min(self.height_px() - self.viewport_px()),
        };
        self.scroll_to(top_px);

        let mut cursor = self.cursor.get_untracked();
        let mut marked = self.marked.get_untracked();
        self.outline.with_untracked(|outline| {
            marked.retain(|path| outline.may_show(path));
            let estimate = cursor
                .line
                .saturating_add_signed(shift.unwrap_or(0) as i32)
                .min(outline.height() - 1);
            let chosen = cursor.path.take();
            let kept = chosen.clone().filter(|path| outline.may_show(path));
            cursor.line = kept.as_ref().and_then(|path| outline.line_of(path)).unwrap_or(estimate);
            cursor.path = outline.line(cursor.line).and_then(|line| line.path()).or(kept);
            cursor.is_displaced |= chosen.is_some() && cursor.path != chosen;
        });
        set_if_changed(self.cursor, cursor);
        set_if_changed(self.marked, marked);
    }

    /// Returns the rows that the user is likely to read: the one under the pointer, then the
    /// cursor's unless the root is in view.
    fn rows_in_use(self) -> Vec<ZnodePath> {
        let hovered = find(".tree [data-path]:hover")
            .and_then(|row| ZnodePath::parse(&row.get_attribute("data-path")?).ok());
        let cursor = if self.top_px() > 0 { self.cursor.get_untracked().path } else { None };
        hovered.into_iter().chain(cursor).collect()
    }

    pub(super) fn follow_scroll(self) {
        // A scroll event or a timer may still be queued when the page closes.
        if self.generation().is_some() {
            self.defers_rows_below.set_value(false);
            self.scroll_to(self.top_px());
        }
    }

    fn scroll_to(self, top_px: i64) {
        let (Some(scroller), Some(content)) =
            (self.scroller.get_untracked(), self.content.get_untracked())
        else {
            return;
        };
        let top_px = top_px.clamp(0, self.height_px() - ROW_PX);
        // Empty space below the last line keeps the others in place when the tree shrinks.
        let bottom_px = top_px + self.viewport_px();
        let height_px = self.height_px().max(if top_px > 0 { bottom_px } else { 0 });
        let visible = ((top_px + ROW_PX - 1) / ROW_PX) as u32..(bottom_px / ROW_PX) as u32;
        let skipped_px = skipped_px(self.skipped_px.get_value(), top_px, height_px);
        self.skipped_px.set_value(skipped_px);
        let first = (top_px / ROW_PX) as u32 / ROWS_STEP * ROWS_STEP;
        let end =
            if self.defers_rows_below.get_value() { visible.end + 2 } else { first + ROWS_BELOW };
        let rendered = first.saturating_sub(ROWS_ABOVE)..end;
        set_px(&content, "height", height_px.min(MAX_SCROLL_PX));
        set_px(&content, "padding-top", i64::from(rendered.start) * ROW_PX - skipped_px);
        // Setting the position would end the momentum of a swipe.
        if self.top_px() != top_px {
            scroller.set_scroll_top((top_px - skipped_px) as i32);
        }
        self.visible.set_value(visible);
        set_if_changed(self.rendered, rendered);
    }

    fn top_px(self) -> i64 {
        self.skipped_px.get_value()
            + self
                .scroller
                .get_untracked()
                .map_or(0, |scroller| i64::from(scroller.scroll_top().max(0)))
    }

    fn viewport_px(self) -> i64 {
        self.scroller.get_untracked().map_or(0, |scroller| i64::from(scroller.client_height()))
    }

    fn height_px(self) -> i64 {
        i64::from(self.outline.with_untracked(Outline::height)) * ROW_PX
    }

    /// Returns `None` once the page is closed.
    fn generation(self) -> Option<u32> {
        self.requests.try_with_value(|requests| requests.generation)
    }

    fn discard_responses(self) {
        self.requests.update_value(|requests| requests.generation += 1);
    }

    fn fetch(self, kind: Fetch) {
        let mut windows = self.outline.with_untracked(|outline| {
            outline.windows(self.rendered.get_untracked(), kind == Fetch::Fill)
        });
        if windows.is_empty()
            || (kind != Fetch::Exact
                && self.requests.with_value(|requests| requests.running.contains(&kind)))
        {
            return;
        }
        self.requests.update_value(|requests| requests.running.push(kind));
        let name = self.name.get_value();
        let generation = self.generation();
        spawn_local(async move {
            let mut levels = Vec::new();
            let mut has_failed = false;
            while !windows.is_empty() {
                match server_fns::list_znode_branches(
                    name.clone(),
                    take_batch(&mut windows),
                    kind == Fetch::Exact,
                )
                .await
                {
                    Ok(batch) => levels.extend(batch),
                    Err(_) => has_failed = true,
                }
            }
            let Some(()) = self
                .requests
                .try_update_value(|requests| requests.running.retain(|other| *other != kind))
            else {
                return;
            };
            set_if_changed(self.is_stalled, has_failed);
            if self.generation() == generation {
                if kind != Fetch::Refresh {
                    self.discard_responses();
                }
                let anchors = if kind == Fetch::Refresh { self.rows_in_use() } else { Vec::new() };
                self.edit_around(anchors, &|outline| {
                    levels.iter().for_each(|level| outline.update(level))
                });
            }
            self.fill();
        });
    }
}

fn nearest_line(outline: &Outline, path: &ZnodePath) -> u32 {
    path.ancestry().iter().rev().find_map(|path| outline.line_of(path)).unwrap_or(0)
}

/// Removes the windows for one request, at least one.
fn take_batch(windows: &mut Vec<WindowQuery>) -> Vec<WindowQuery> {
    let mut bytes = 0;
    let fits = |window: &&WindowQuery| {
        bytes += window.path.len() + window.name.len();
        bytes <= MAX_QUERY_BYTES
    };
    let count = windows.iter().take_while(fits).count().clamp(1, MAX_WINDOWS);
    windows.drain(..count).collect()
}

/// Returns where the scroll bar starts. That changes only if the position is near one of its ends.
fn skipped_px(previous_px: i64, top_px: i64, height_px: i64) -> i64 {
    let is_inside =
        (SCROLL_MARGIN_PX..MAX_SCROLL_PX - SCROLL_MARGIN_PX).contains(&(top_px - previous_px));
    let wanted_px = if is_inside { previous_px } else { top_px - MAX_SCROLL_PX / 2 };
    wanted_px.clamp(0, (height_px - MAX_SCROLL_PX).max(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scroll_bar_reaches_every_line_of_a_very_tall_tree() {
        let height_px = 1_500_000 * ROW_PX;
        let mut skipped = 0;
        for top_px in (0..height_px).step_by(1_000).chain([0, height_px - ROW_PX]) {
            skipped = skipped_px(skipped, top_px, height_px);
            assert!((0..MAX_SCROLL_PX).contains(&(top_px - skipped)), "{top_px}");
        }
        assert_eq!(skipped_px(skipped, 299_990 * ROW_PX, 300_000 * ROW_PX), 0);
    }
}

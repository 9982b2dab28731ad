//! Messages about deleting a znode's children: the filter, its preview and the progress.

use menagerie_view::znodes::change::clear::ClearPreview;

pub struct ZnodeClearMessages {
    pub children_left: fn(u64) -> String,
    pub filter: &'static str,
    pub older_than_hint: &'static str,
    pub name_pattern_hint: &'static str,
    pub keep_newest_hint: &'static str,
    pub no_children: &'static str,
    pub no_data: &'static str,
    pub batch_hint: &'static str,
    pub preview: &'static str,
    /// Says what would be deleted, and what stays.
    pub summary: fn(&ClearPreview) -> String,
    pub samples: &'static str,
    /// Replaces the preview once the filter has been edited.
    pub outdated: &'static str,
    /// The button that deletes one batch after another.
    pub delete_all: fn(&ClearPreview) -> String,
    pub stop: &'static str,
    /// Takes the number of children that are deleted.
    pub running: fn(u64) -> String,
    pub stopping: &'static str,
    pub stopped: fn(u64) -> String,
    pub done: fn(u64) -> String,
    pub back: &'static str,
}

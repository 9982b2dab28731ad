//! Messages about deleting a znode's children: the filter and its preview.

use menagerie_view::znodes::change::clear::ClearPreview;

pub struct ZnodeClearMessages {
    pub children_left: fn(u64) -> String,
    pub filter: &'static str,
    pub older_than_hint: &'static str,
    pub name_pattern_hint: &'static str,
    pub keep_newest_hint: &'static str,
    pub no_children: &'static str,
    pub no_data: &'static str,
    pub hint: &'static str,
    pub preview: &'static str,
    /// Says what would be deleted, and what stays.
    pub summary: fn(&ClearPreview) -> String,
    pub samples: &'static str,
    /// Replaces the preview once the filter has been edited.
    pub outdated: &'static str,
    pub delete_all: fn(&ClearPreview) -> String,
    pub back: &'static str,
}

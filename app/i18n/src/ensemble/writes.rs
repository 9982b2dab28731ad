//! Messages about the writes of a period.

use menagerie_model::{
    Timestamp,
    ensemble::writes::{LogGap, WriteKind},
};
use menagerie_view::ensemble::writes::{WriteSource, Writer};

pub struct WriteMessages {
    pub title: &'static str,
    /// The link to the page.
    pub open: &'static str,
    pub from: &'static str,
    pub to: &'static str,
    pub from_hint: &'static str,
    pub to_hint: &'static str,
    pub period: fn(Timestamp, Timestamp) -> String,
    /// Takes the time that the figures have reached.
    pub reading: fn(Timestamp) -> String,
    pub gap: fn(&LogGap) -> String,
    pub gap_advice: fn(&LogGap) -> &'static str,
    pub cut: &'static str,
    pub cut_advice: &'static str,
    pub none: &'static str,
    pub none_detail: &'static str,
    pub by_path: TableLabels,
    pub by_client: TableLabels,
    pub by_kind: TableLabels,
    pub columns: CountColumns,
    /// Takes one of a pattern's names.
    pub example: fn(&str) -> String,
    pub other_paths: &'static str,
    pub failed: &'static str,
    pub hidden: &'static str,
    pub other_writers: &'static str,
    pub source: fn(&WriteSource) -> String,
    /// Says how many sessions a writer had, and which wrote most.
    pub sessions: fn(&Writer) -> String,
    pub kind: fn(WriteKind) -> &'static str,
}

pub struct TableLabels {
    pub title: &'static str,
    pub first_column: &'static str,
}

pub struct CountColumns {
    pub writes: &'static str,
    pub bytes: &'static str,
}

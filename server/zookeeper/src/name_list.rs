//! The names of a znode's children, in bounded memory.
//!
//! ZooKeeper can only list all children at once, and a parent may have millions. A [`Selection`]
//! sees them one by one and keeps the first that fit.

use std::ops::Range;

/// From this size on, a selection's buffer grows to its limit in one step. Doubling would leave
/// copies behind that take twice the limit.
const GROW_AT_ONCE_BYTES: usize = 1 << 20;

/// Sorted names, packed into one buffer. Short names take a third of the memory of as many
/// `String`s.
#[derive(Clone, Debug, Default)]
pub struct NameList {
    bytes: Vec<u8>,
    spans: Vec<Span>,
    rest: Option<NameRange>,
}

/// The range of names to list. The default covers all names.
#[derive(Clone, Debug, Default)]
pub struct NameRange {
    first: String,
    /// The highest name of the first listing. Later ones leave out what was appended since, such as
    /// the newest items of a queue: their numbers are above the sequence counter that an export has
    /// recorded for the parent by then.
    last: Option<String>,
}

impl NameRange {
    pub fn after(name: &str) -> Self {
        // Appending NUL gives the lowest string above `name`.
        Self { first: format!("{name}\0"), last: None }
    }

    fn contains(&self, name: &str) -> bool {
        name >= self.first.as_str() && self.last.as_deref().is_none_or(|last| name <= last)
    }
}

/// The position of one name in the buffer.
#[derive(Clone, Copy, Debug)]
struct Span {
    start: u32,
    end: u32,
}

impl Span {
    const fn range(self) -> Range<usize> {
        self.start as usize..self.end as usize
    }

    fn slice(self, bytes: &[u8]) -> &[u8] {
        &bytes[self.range()]
    }
}

impl NameList {
    pub const fn len(&self) -> usize {
        self.spans.len()
    }

    pub const fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    /// Returns the range of the names that didn't fit, if there are any.
    pub const fn rest(&self) -> Option<&NameRange> {
        self.rest.as_ref()
    }

    /// Returns the range that lists the names from this index on again, if there are any.
    pub fn range_from(&self, index: usize) -> Option<NameRange> {
        let first = self.spans.get(index)?;
        let last = self.spans.last()?;
        Some(NameRange {
            first: self.name(*first).to_owned(),
            last: Some(self.name(*last).to_owned()),
        })
    }

    pub const fn memory_bytes(&self) -> usize {
        self.bytes.len() + self.spans.len() * size_of::<Span>()
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.range(0..self.len())
    }

    /// Returns the names at these indexes, ignoring indexes past the end.
    pub fn range(&self, indexes: Range<usize>) -> impl Iterator<Item = &str> {
        self.spans.iter().take(indexes.end).skip(indexes.start).map(|span| self.name(*span))
    }

    /// Returns the index of the first name that doesn't meet a condition, like
    /// [`slice::partition_point`].
    pub fn partition_point(&self, is_before: impl Fn(&str) -> bool) -> usize {
        self.spans.partition_point(|span| is_before(self.name(*span)))
    }

    fn name(&self, span: Span) -> &str {
        // Spans hold whole strings, so this never fails.
        str::from_utf8(span.slice(&self.bytes)).unwrap_or_default()
    }

    fn push(&mut self, name: &str) {
        let start = self.bytes.len() as u32;
        self.bytes.extend_from_slice(name.as_bytes());
        self.spans.push(Span { start, end: self.bytes.len() as u32 });
    }

    fn sorted(mut self) -> Self {
        self.spans.sort_unstable_by_key(|span| span.slice(&self.bytes));
        self
    }
}

impl<S: AsRef<str>> FromIterator<S> for NameList {
    fn from_iter<I: IntoIterator<Item = S>>(names: I) -> Self {
        let mut list = Self::default();
        names.into_iter().for_each(|name| list.push(name.as_ref()));
        list.sorted()
    }
}

/// Receives the names of a znode's children, in arbitrary order.
pub trait NameSink: Send + 'static {
    fn add(&mut self, name: &str);
}

/// Collects the first names of a range, as many as fit into a number of bytes, and at least one.
pub struct Selection {
    range: NameRange,
    max_bytes: usize,
    selected: NameList,
    /// The lowest name that didn't fit.
    first_dropped: Option<String>,
    highest: String,
}

impl Selection {
    pub fn new(range: NameRange, max_bytes: usize) -> Self {
        Self {
            range,
            max_bytes,
            selected: NameList::default(),
            first_dropped: None,
            highest: String::new(),
        }
    }

    pub fn finish(self) -> NameList {
        let mut list = self.selected.sorted();
        if list.bytes.len() < list.bytes.capacity() / 2 {
            list.bytes.shrink_to_fit();
        }
        if let (Some(_), Some(last_selected)) = (self.first_dropped, list.spans.last()) {
            list.rest = Some(NameRange {
                last: Some(self.highest),
                ..NameRange::after(list.name(*last_selected))
            });
        }
        list
    }

    /// Drops the highest quarter of the names, in place. Dropping that many keeps the cost per name
    /// constant.
    fn shrink(&mut self) {
        let retain_count = self.selected.len() * 3 / 4;
        let NameList { bytes, spans, .. } = &mut self.selected;
        let (_, first_dropped, _) =
            spans.select_nth_unstable_by_key(retain_count, |span| span.slice(bytes));
        self.first_dropped = Some(String::from_utf8_lossy(first_dropped.slice(bytes)).into_owned());
        spans.truncate(retain_count);
        spans.sort_unstable_by_key(|span| span.start);
        let mut start = 0;
        for span in spans {
            bytes.copy_within(span.range(), start as usize);
            *span = Span { start, end: start + (span.end - span.start) };
            start = span.end;
        }
        bytes.truncate(start as usize);
    }
}

impl NameSink for Selection {
    fn add(&mut self, name: &str) {
        if !self.range.contains(name) {
            return;
        }
        if name > self.highest.as_str() {
            name.clone_into(&mut self.highest);
        }
        if self.first_dropped.as_deref().is_some_and(|dropped| name >= dropped) {
            return;
        }
        let bytes = &mut self.selected.bytes;
        if bytes.len() >= GROW_AT_ONCE_BYTES && bytes.len() + name.len() > bytes.capacity() {
            bytes.reserve_exact((self.max_bytes + GROW_AT_ONCE_BYTES).saturating_sub(bytes.len()));
        }
        self.selected.push(name);
        while self.selected.memory_bytes() > self.max_bytes && self.selected.len() > 1 {
            self.shrink();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::{
        collection::hash_set,
        prelude::*,
        test_runner::{Config, RngSeed},
    };

    use super::*;

    #[test]
    fn later_pages_omit_newly_appended_names() {
        let select = |range: NameRange, names: &[&str], max_bytes| {
            let mut selection = Selection::new(range, max_bytes);
            names.iter().for_each(|name| selection.add(name));
            selection.finish()
        };
        let first = select(NameRange::default(), &["n-3", "n-1", "n-2"], 12);
        let second = select(first.rest().cloned().unwrap(), &["n-4", "n-3", "n-1", "n-2"], 1_000);
        assert_eq!(Vec::from_iter(first.iter().chain(second.iter())), ["n-1", "n-2", "n-3"]);
    }

    proptest! {
        #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), cases: 64, failure_persistence: None, ..Config::default() })]

        #[test]
        fn selections_return_every_name_once_and_in_order(names in hash_set("[ab ü名]{1,12}", 0..150), max_bytes in 1_usize..900) {
            let mut listed = Vec::new();
            let mut rest = Some(NameRange::default());
            while let Some(range) = rest {
                let mut selection = Selection::new(range, max_bytes);
                names.iter().for_each(|name| selection.add(name));
                let list = selection.finish();
                prop_assert!(list.memory_bytes() <= max_bytes || list.len() == 1);
                listed.extend(list.iter().map(str::to_owned));
                rest = list.rest().cloned();
            }
            prop_assert_eq!(listed, Vec::from_iter(BTreeSet::from_iter(names)));
        }
    }
}

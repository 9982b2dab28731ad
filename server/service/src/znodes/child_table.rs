//! The table of a znode's children.
//!
//! # Invariants
//!
//! - An order covers all matching children, never only a page or a sample. If that takes too long,
//!   the table says that it is unsorted.

use std::{ops::Range, time::Duration};

use menagerie_model::{
    Timestamp,
    ensemble::client::parse_session_id,
    znodes::{Stat, ZnodePath},
};
use menagerie_view::znodes::{
    ZnodeQuery,
    explorer::{ChildColumn, ChildOrder, ChildRow, ChildTable, TABLE_PAGE_SIZE, TableState},
};
use menagerie_zookeeper::{
    name_list::NameList,
    session::Session,
    znodes::{ReadError, StatResult},
};
use tokio::time::timeout;

const PAGE_SIZE: usize = TABLE_PAGE_SIZE as usize;
/// Up to this many children are sorted again at each refresh. Each costs the ensemble one request.
const MAX_LIVE_SORTED: usize = 200;
const SORT_TIMEOUT: Duration = Duration::from_secs(15);
/// The number of children after which a sort gives way to the ensemble's own clients.
const BATCH_SIZE: usize = 2_048;

/// Reads the page that the query selects. Returns `None` for a refresh that would have to sort too
/// many children.
///
/// `known` are rows that the same request has already read, sorted by name.
pub(super) async fn read(
    session: &Session,
    parent: &ZnodePath,
    names: &NameList,
    known: &[ChildRow],
    query: &ZnodeQuery,
    is_refresh: bool,
    now: Timestamp,
) -> Result<Option<ChildTable>, ReadError> {
    let matching = super::levels::with_prefix(names, &query.prefix);
    let total = matching.len();
    let offset = query.offset.parse::<usize>().ok().filter(|offset| *offset < total).unwrap_or(0);
    let order = ChildOrder::from_key(&query.sort);
    let is_large = total > MAX_LIVE_SORTED;
    let (indexes, state) = match order.column {
        ChildColumn::Name if order.is_descending => {
            (page(matching.rev(), offset), TableState::Live)
        }
        ChildColumn::Name => (page(matching, offset), TableState::Live),
        _ if is_large && is_refresh => return Ok(None),
        _ => match timeout(SORT_TIMEOUT, sort(session, parent, names, matching.clone(), order))
            .await
        {
            Ok(sorted) => (
                page(sorted?.into_iter(), offset),
                if is_large { TableState::SortedAt(now) } else { TableState::Live },
            ),
            Err(_) => (page(matching, offset), TableState::Unsorted),
        },
    };
    let shown: Vec<&str> =
        indexes.into_iter().flat_map(|index| names.range(index..index + 1)).collect();
    let rows = read_rows(session, parent, &shown, known).await?;
    Ok(Some(ChildTable { rows, total: total as u32, offset: offset as u32, state }))
}

/// Returns a row for each name. Each costs the ensemble one request, unless it is in `known`, which
/// is sorted by name.
pub(super) async fn read_rows(
    session: &Session,
    parent: &ZnodePath,
    names: &[&str],
    known: &[ChildRow],
) -> Result<Vec<ChildRow>, ReadError> {
    let find = |name: &str| {
        known.binary_search_by(|row| row.name.as_str().cmp(name)).ok().map(|index| &known[index])
    };
    let missing: Vec<ZnodePath> =
        names.iter().filter(|name| find(name).is_none()).map(|name| parent.child(name)).collect();
    let mut stats = session.stats(&missing).await?.into_iter();
    let mut rows = Vec::with_capacity(names.len());
    for &name in names {
        rows.push(match find(name) {
            Some(row) => row.clone(),
            None => ChildRow { name: name.to_owned(), stat: stats.next().and_then(StatResult::ok) },
        });
    }
    Ok(rows)
}

pub(super) const fn unlisted(parent: &Stat) -> ChildTable {
    ChildTable {
        rows: Vec::new(),
        total: parent.num_children.unsigned_abs(),
        offset: 0,
        state: TableState::Unlisted,
    }
}

fn page(indexes: impl Iterator<Item = usize>, offset: usize) -> Vec<usize> {
    indexes.skip(offset).take(PAGE_SIZE).collect()
}

/// Returns the indexes of the names in order. Ties keep the order of names, and children without a
/// value come last.
async fn sort(
    session: &Session,
    parent: &ZnodePath,
    names: &NameList,
    matching: Range<usize>,
    order: ChildOrder,
) -> Result<Vec<usize>, ReadError> {
    let mut keys = Vec::with_capacity(matching.len());
    for start in matching.clone().step_by(BATCH_SIZE) {
        if start > matching.start {
            session.pause_if_busy().await?;
        }
        let paths: Vec<ZnodePath> = names
            .range(start..matching.end.min(start + BATCH_SIZE))
            .map(|name| parent.child(name))
            .collect();
        for (index, result) in (start as u32..).zip(session.stats_in_bulk(&paths).await?) {
            let value = result.ok().and_then(|stat| sort_value(&stat, order.column));
            let rank = match value {
                Some(value) if order.is_descending => !value,
                Some(value) => value,
                None => 0,
            };
            keys.push((value.is_none(), rank, index));
        }
    }
    keys.sort_unstable();
    Ok(keys.into_iter().map(|(_, _, index)| index as usize).collect())
}

fn sort_value(stat: &Stat, column: ChildColumn) -> Option<u64> {
    match column {
        ChildColumn::Name => None,
        ChildColumn::Size => Some(stat.data_length.unsigned_abs().into()),
        // A version that has overflowed is negative, and has had the most writes.
        ChildColumn::Version => Some(stat.version.cast_unsigned().into()),
        ChildColumn::Modified => u64::try_from(stat.mtime.ms()).ok().filter(|ms| *ms > 0),
        ChildColumn::Owner => {
            parse_session_id(stat.ephemeral_owner.as_ref()?).map(i64::cast_unsigned)
        }
    }
}

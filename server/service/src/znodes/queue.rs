//! Recognises locks and leader elections.
//!
//! Clients queue with ephemeral children whose names end in ZooKeeper's ten-digit sequence number,
//! and the lowest number is first. The common recipes are recognised by those names, and others are
//! ignored.

use std::collections::BTreeSet;

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_view::znodes::page::{Queue, QueueEntry, QueueKind, ZnodePage};
use menagerie_zookeeper::{name_list::NameList, znodes::StatResult};

use super::ZnodeService;

/// The text before the sequence number in: Curator's locks (also used by its LeaderSelector),
/// Curator's LeaderLatch, kazoo's locks and elections, and Solr's elections.
const RECIPES: [(&str, QueueKind); 4] = [
    ("-lock-", QueueKind::Lock),
    ("-latch-", QueueKind::Election),
    ("__lock__", QueueKind::Lock),
    ("-n_", QueueKind::Election),
];
const SEQUENCE_DIGITS: usize = 10;
const MAX_SHOWN_ENTRIES: usize = 10;

impl ZnodeService {
    /// Returns the holder and the waiters of a lock or election, or `None` if the znode is neither.
    /// `children` may be some seconds old, so they only decide whether to look.
    pub(super) async fn queue(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        page: &ZnodePage,
        children: Option<&NameList>,
        is_refresh: bool,
    ) -> Option<Queue> {
        parse_entry(children?.iter().next()?)?;
        let session = self
            .sessions
            .session(cx, name, &page.path)
            .await
            .ok_or_debug("could not open a session to read a queue")?;
        let names = self
            .child_names(name, &session, &page.path, &page.stat, !is_refresh)
            .await
            .ok_or_debug("could not list a queue")??;
        let (kind, order) = first_in_order(names.iter())?;
        let first: Vec<ZnodePath> = order.iter().map(|name| page.path.child(name)).collect();
        let stats =
            session.stats(&first).await.ok_or_debug("could not read the head of a queue")?;
        let mut entries = Vec::with_capacity(first.len());
        for (path, result) in first.into_iter().zip(stats) {
            // Skip clients that have left since the children were listed.
            let StatResult::Stat(stat) = result else { continue };
            entries.push(QueueEntry {
                path,
                since: stat.ctime,
                session: stat.ephemeral_owner?,
                client: None,
                is_unseen: false,
            });
        }
        self.clients.resolve_queue_clients(cx, name, &mut entries, is_refresh).await;
        Some(Queue { kind, entries, total: names.len() as u64 })
    }
}

/// Returns the names with the lowest numbers, if all names belong to one kind of queue.
fn first_in_order<'a>(names: impl Iterator<Item = &'a str>) -> Option<(QueueKind, Vec<&'a str>)> {
    let mut queue_kind = None;
    let mut first = BTreeSet::new();
    for name in names {
        let (kind, number) = parse_entry(name)?;
        if *queue_kind.get_or_insert(kind) != kind {
            return None;
        }
        first.insert((number, name));
        if first.len() > MAX_SHOWN_ENTRIES {
            first.pop_last();
        }
    }
    Some((queue_kind?, first.into_iter().map(|(_, name)| name).collect()))
}

fn parse_entry(name: &str) -> Option<(QueueKind, u32)> {
    let (prefix, digits) = name.split_at_checked(name.len().checked_sub(SEQUENCE_DIGITS)?)?;
    if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let number = digits.parse().ok()?;
    RECIPES.into_iter().find(|(recipe, _)| prefix.ends_with(recipe)).map(|(_, kind)| (kind, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ordered(names: &[&str]) -> Option<(QueueKind, Vec<String>)> {
        first_in_order(names.iter().copied())
            .map(|(kind, order)| (kind, order.into_iter().map(str::to_owned).collect()))
    }

    #[test]
    fn orders_by_sequence_number_not_prefix() {
        let curator = ["_c_1f-latch-0000000012", "_c_9a-latch-0000000003"];
        assert_eq!(
            ordered(&curator),
            Some((QueueKind::Election, vec![curator[1].into(), curator[0].into()]))
        );
        assert_eq!(ordered(&["f00d__lock__0000000000"]).unwrap().0, QueueKind::Lock);
        assert_eq!(
            ordered(&["72057594-10.0.0.1:8983_solr-n_0000000001"]).unwrap().0,
            QueueKind::Election
        );
    }

    #[test]
    fn other_children_are_not_a_queue() {
        let others: [&[&str]; 6] = [
            &[],
            &["orders"],
            &["isr_change_notification_0000000001"],
            &["_c_1-lock-0000000001", "config"],
            // Readers share a lock.
            &["a__lock__0000000001", "b__rlock__0000000002"],
            &["größe-lock-00000000ü"],
        ];
        others.iter().for_each(|names| assert_eq!(ordered(names), None, "{names:?}"));
    }
}

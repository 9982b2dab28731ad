//! A bounded, coalescing set of the StatefulSets that changed since the last read.
//!
//! It stores names rather than events, so a slow reader causes delay but no memory growth.

use std::collections::BTreeSet;

use parking_lot::Mutex;
use tokio::sync::Notify;

/// Above this many names a full pass costs less than looking each of them up.
const MAX_NAMES: usize = 2_000;

/// The StatefulSets to observe again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Changed {
    /// All of them: a watch relisted, the cluster became unreachable or recovered, or too many
    /// changed at once.
    Everything,
    /// These, by namespace and name. Some may no longer exist.
    Only(BTreeSet<(String, String)>),
}

impl Default for Changed {
    fn default() -> Self {
        Self::Only(BTreeSet::new())
    }
}

#[derive(Default)]
pub(super) struct Changes {
    pending: Mutex<Changed>,
    wake: Notify,
}

impl Changes {
    pub(super) fn touch(&self, namespace: &str, name: &str) {
        self.update(|pending| match pending {
            Changed::Everything => {}
            Changed::Only(names) if names.len() >= MAX_NAMES => *pending = Changed::Everything,
            Changed::Only(names) => {
                names.insert((namespace.to_owned(), name.to_owned()));
            }
        });
    }

    pub(super) fn touch_everything(&self) {
        self.update(|pending| *pending = Changed::Everything);
    }

    /// Waits for changes and takes them. Supports only one reader: two would each get a part.
    pub(super) async fn take(&self) -> Changed {
        loop {
            let changed = std::mem::take(&mut *self.pending.lock());
            if changed != Changed::default() {
                return changed;
            }
            self.wake.notified().await;
        }
    }

    fn update(&self, change: impl FnOnce(&mut Changed)) {
        change(&mut self.pending.lock());
        self.wake.notify_one();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(name: &str) -> (String, String) {
        ("prod".into(), name.into())
    }

    #[tokio::test]
    async fn changes_are_coalesced_and_taken_once() {
        let changes = Changes::default();
        changes.touch("prod", "zk-a");
        changes.touch("prod", "zk-b");
        changes.touch("prod", "zk-a");
        assert_eq!(changes.take().await, Changed::Only([name("zk-a"), name("zk-b")].into()));
        changes.touch("prod", "zk-c");
        assert_eq!(changes.take().await, Changed::Only([name("zk-c")].into()));
    }

    #[tokio::test]
    async fn too_many_names_become_one_full_pass() {
        let changes = Changes::default();
        for i in 0..=MAX_NAMES {
            changes.touch("prod", &format!("zk-{i}"));
        }
        assert_eq!(changes.take().await, Changed::Everything);
    }
}

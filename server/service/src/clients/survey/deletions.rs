//! Reports that a large part of the tree was deleted within minutes.
//!
//! The polls show when the number of znodes falls. Outlines of the tree from before and after then
//! tell an accident from a queue that has drained, and say where it happened.

use std::collections::VecDeque;

use menagerie_core::error::{LogError, Result};
use menagerie_model::{
    Timestamp, Zxid,
    ensemble::{
        client_problem::{ClientProblem, ClientReport},
        explanation::{Clue, ClueSource},
    },
    timestamp::{DAY, MINUTE},
    znodes::{ZnodePath, usage::Outline},
};

use super::{MIN_INTERVAL_MS, Scene};

/// A slower decline is no accident.
const WINDOW_MS: i64 = 10 * MINUTE;
/// The count must be unchanged or rising for this long, unless it has fallen for a whole minute.
const SETTLE_MS: i64 = 10_000;
const REPORTED_FOR_MS: i64 = DAY;
/// How long the logs may take to be shipped.
const CLIENT_SEARCH_MS: i64 = 30 * MINUTE;

#[derive(Clone, Copy)]
struct Count {
    at: Timestamp,
    znodes: u64,
}

/// A fall of the polled count that hasn't been looked into.
#[derive(Clone, Copy)]
struct Fall {
    from: Count,
    lowest: Count,
    noticed_at: Timestamp,
}

struct Measured {
    outline: Outline,
    count: Count,
}

/// A deletion, as far as the polls and the outlines show it.
#[derive(Clone)]
pub struct Deletion {
    pub znodes: u64,
    of: u64,
    /// The deepest branch that had most of them.
    pub path: ZnodePath,
    pub whole_at: Timestamp,
    pub noticed_at: Timestamp,
}

impl Deletion {
    /// Joins it with the earlier one that it continues, so that it leads to the time before both.
    fn after(self, earlier: Option<Self>) -> Self {
        let is_continued = |earlier: &Self| earlier.noticed_at.plus_ms(WINDOW_MS) > self.whole_at;
        let Some(earlier) = earlier.filter(is_continued) else { return self };
        let mut path = earlier.path;
        while !path.contains(&self.path)
            && let Some(parent) = path.parent()
        {
            path = parent;
        }
        let znodes = (earlier.znodes + self.znodes).min(earlier.of);
        Self { znodes, path, noticed_at: self.noticed_at, ..earlier }
    }
}

struct Found {
    deletion: Deletion,
    clues: Vec<Clue>,
    /// When to look for its client in the shipped logs. `None` once that is settled.
    search_at: Option<Timestamp>,
}

#[derive(Default)]
pub struct DeletionCheck {
    zxid: Option<Zxid>,
    /// The counts of the window that no later one reaches, so the highest is first.
    peaks: VecDeque<Count>,
    fall: Option<Fall>,
    measured: Option<Measured>,
    tried_at: Option<Timestamp>,
    /// It doubles while measurements find only churn.
    pause_ms: i64,
    found: Option<Found>,
}

impl DeletionCheck {
    pub fn report(&self, now: Timestamp) -> Option<ClientReport> {
        let Found { deletion, clues, .. } = self.found.as_ref()?;
        let Deletion { znodes, of, whole_at, noticed_at, .. } = *deletion;
        let problem = ClientProblem::Deleted { znodes, of, whole_at };
        (now < noticed_at.plus_ms(REPORTED_FOR_MS))
            .then(|| ClientReport { problem, clues: clues.clone() })
    }

    pub fn update(&mut self, scene: &Scene<'_>) {
        let Some(sample) = scene.leader.tree_sample() else { return };
        // What an election, a restart or a restore takes away is no client's deletion.
        let last = self.zxid.replace(sample.zxid);
        if last.is_none_or(|last| last.epoch() != sample.zxid.epoch() || last > sample.zxid) {
            self.peaks.clear();
            self.fall = None;
        }
        let Some(count) = read_count(scene) else { return };
        self.peaks
            .retain(|peak| peak.znodes > count.znodes && peak.at.plus_ms(WINDOW_MS) > count.at);
        self.peaks.push_back(count);
        match (&mut self.fall, self.peaks[0]) {
            (Some(fall), _) if count.znodes < fall.lowest.znodes => fall.lowest = count,
            (None, peak) if is_large(peak.znodes - count.znodes, peak.znodes) => {
                self.fall = Some(Fall { from: peak, lowest: count, noticed_at: scene.now });
            }
            _ => {}
        }
    }

    /// Returns whether the tree has changed enough to be measured again.
    pub fn needs_outline(&self, scene: &Scene<'_>) -> bool {
        let Some(count) = read_count(scene) else { return false };
        if !scene.service.config.znodes.measure_daily {
            return false;
        }
        let has_reason = match (&self.fall, &self.measured) {
            (Some(fall), _) => {
                scene.has_waited(Some(fall.lowest.at), SETTLE_MS)
                    || fall.noticed_at.plus_ms(MINUTE) <= scene.now
            }
            // During a decline, the earlier outline is needed until it is known how far that goes.
            (None, Some(_)) if self.peaks.front().is_some_and(is_well_above(count)) => false,
            (None, Some(last)) => {
                count.znodes.abs_diff(last.count.znodes) * 5 > last.count.znodes + 20
            }
            (None, None) => count.znodes > 0,
        };
        has_reason && scene.has_waited(self.tried_at, self.pause_ms.max(MIN_INTERVAL_MS))
    }

    /// Takes the result of a measurement, which is `None` if that has failed.
    pub async fn compare(&mut self, scene: &Scene<'_>, outline: Option<Outline>) {
        self.tried_at = Some(scene.now);
        self.pause_ms = (self.pause_ms.max(MIN_INTERVAL_MS) * 2).min(scene.interval_ms);
        let Some((outline, count)) = outline.zip(read_count(scene)) else { return };
        let after = Measured { outline, count };
        let root = ZnodePath::root();
        let has = after.outline.znodes(&root);
        self.found.take_if(|found| has + found.deletion.znodes / 4 >= found.deletion.of);
        if let Some(before) = &self.measured {
            let had = before.outline.znodes(&root);
            if had.abs_diff(has) * 10 > had {
                self.pause_ms = 0;
            }
            // A branch that has become unreadable isn't deleted.
            let is_comparable = before.outline.is_partial || !after.outline.is_partial;
            // The deletion may have kept the members too busy for a whole measurement.
            let is_recent = |fall: Fall| fall.noticed_at.plus_ms(WINDOW_MS) > scene.now;
            if !is_comparable && self.fall.is_some_and(is_recent) {
                return;
            }
            if let Some(fall) = self.fall.filter(|_| is_comparable) {
                let own = own_deletes(scene, before.count.at.min(fall.from.at)).await;
                // The next measurement tries again.
                let Some(own) = own.ok_or_debug("could not read Menagerie's deletes") else {
                    return;
                };
                if let Some(deletion) = find_deletion(&before.outline, &after.outline, fall, &own) {
                    let deletion = deletion.after(self.found.take().map(|found| found.deletion));
                    let clues = vec![scene.znode_clue(&deletion.path)];
                    self.found = Some(Found { deletion, clues, search_at: Some(scene.now) });
                }
            }
        }
        if self.fall.take().is_some() {
            self.peaks.clear();
        }
        self.measured = Some(after);
    }

    /// Returns the deletion whose client should be looked for now.
    pub fn unattributed(&self, now: Timestamp) -> Option<&Deletion> {
        let found = self.found.as_ref()?;
        found.search_at.is_some_and(|at| at <= now).then_some(&found.deletion)
    }

    /// Looks for the client again in a while, unless the logs are overdue.
    pub fn postpone_search(&mut self, now: Timestamp) {
        if let Some(found) = &mut self.found {
            let is_overdue = found.deletion.noticed_at.plus_ms(CLIENT_SEARCH_MS) < now;
            found.search_at = (!is_overdue).then(|| now.plus_ms(MIN_INTERVAL_MS));
        }
    }

    /// Ends the search for the client.
    pub fn attribute(&mut self, client: Option<String>) {
        let Some(found) = &mut self.found else { return };
        found.search_at = None;
        let first = found.clues[0].clone();
        found.clues.extend(client.map(|text| Clue { source: ClueSource::Client, text, ..first }));
    }
}

/// Returns the leader's count, at the time of the poll that it is from. A leader that answers `mntr`
/// is judged by that alone.
fn read_count(scene: &Scene<'_>) -> Option<Count> {
    let sample = scene.leader.tree_sample()?;
    let at = match &scene.leader.mntr {
        Some(mntr) => sample.persistent.and(Some(mntr.at.min(sample.at)))?,
        None => sample.at,
    };
    Some(Count { at, znodes: sample.client_znodes() })
}

fn is_well_above(count: Count) -> impl Fn(&Count) -> bool {
    move |peak| peak.znodes * 9 > count.znodes * 10
}

/// A small tree must lose most of its znodes.
const fn is_large(deleted: u64, of: u64) -> bool {
    (deleted >= 20 && deleted * 4 >= of) || (deleted >= 5 && deleted * 4 >= of * 3)
}

/// Returns the subtrees from which Menagerie may have deleted since then. Its users have confirmed
/// that, and have an undo.
async fn own_deletes(scene: &Scene<'_>, since: Timestamp) -> Result<Vec<ZnodePath>> {
    let tenants = scene.service.lookup.tenants_on(&scene.status.uid);
    let tenants: Vec<_> = tenants.iter().filter_map(|status| status.tenant.as_deref()).collect();
    let mut uids = vec![scene.status.uid.clone()];
    uids.extend(tenants.iter().map(|tenant| tenant.uid.clone()));
    let deletes = scene.service.store.deletes_since(scene.name(), &uids, since).await?;
    let paths = deletes.into_iter().filter_map(|(uid, path)| {
        match tenants.iter().find(|tenant| Some(&tenant.uid) == uid.as_ref()) {
            Some(tenant) => path.rebase(&ZnodePath::root(), &tenant.chroot),
            None => Some(path),
        }
    });
    Ok(paths.collect())
}

fn find_deletion(
    before: &Outline,
    after: &Outline,
    fall: Fall,
    own: &[ZnodePath],
) -> Option<Deletion> {
    let mut explained: Vec<ZnodePath> = own.iter().map(outlined_branch).collect();
    explained.sort_by_key(ZnodePath::depth);
    let mut tops: Vec<ZnodePath> = Vec::new();
    for path in explained {
        if !tops.iter().any(|top| top.contains(&path)) {
            tops.push(path);
        }
    }
    let lost = |path: &ZnodePath| before.znodes(path).saturating_sub(after.znodes(path));
    let unexplained = |path: &ZnodePath| {
        if tops.iter().any(|top| top.contains(path)) {
            return 0;
        }
        lost(path).saturating_sub(tops.iter().filter(|top| path.contains(top)).map(lost).sum())
    };
    let root = ZnodePath::root();
    let (total, of) = (unexplained(&root), before.znodes(&root));
    // The outlines of a large tree are estimates, but the polls are exact.
    let znodes = total.min(fall.from.znodes - fall.lowest.znodes);
    let branches = before.branches.keys().filter(|path| unexplained(path) * 10 >= total * 9);
    // If a parent is gone too, that is what was deleted.
    let is_top =
        |path: &&ZnodePath| path.parent().is_none_or(|up| up == root || after.znodes(&up) > 0);
    let path = branches.filter(is_top).max_by_key(|path| path.depth())?.clone();
    let (whole_at, noticed_at) = (fall.from.at, fall.lowest.at.max(fall.noticed_at));
    is_large(znodes, of).then_some(Deletion { znodes, of, path, whole_at, noticed_at })
}

/// Returns the path, or its deepest ancestor that an outline can have.
fn outlined_branch(path: &ZnodePath) -> ZnodePath {
    let mut branch = path.clone();
    while branch.depth() > Outline::MAX_DEPTH
        && let Some(parent) = branch.parent()
    {
        branch = parent;
    }
    branch
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn long_deletion_leads_to_the_time_before_its_start() {
        let deletion = |text, minute: i64| Deletion {
            znodes: 400,
            of: 1_000,
            path: path(text),
            whole_at: Timestamp::from_ms(minute * MINUTE),
            noticed_at: Timestamp::from_ms((minute + 1) * MINUTE),
        };
        for (minute, expected) in [(1, ("/app", 800, 0)), (60, ("/app/b", 400, 60 * MINUTE))] {
            let found = deletion("/app/b", minute).after(Some(deletion("/app/a", 0)));
            assert_eq!((found.path.as_str(), found.znodes, found.whole_at.ms()), expected);
        }
    }

    #[test]
    fn deletion_is_placed_in_its_branch_unless_menagerie_made_it() {
        let outline = |[topics, ids, config]: [u64; 3]| {
            let branches = [
                ("/", topics + ids + config),
                ("/brokers", topics + ids),
                ("/brokers/topics", topics),
                ("/brokers/ids", ids),
                ("/config", config),
            ];
            Outline {
                branches: branches.map(|(text, znodes)| (path(text), znodes)).into(),
                is_partial: false,
            }
        };
        let count = |znodes| Count { at: Timestamp::from_ms(0), znodes };
        let fall = Fall { from: count(9_000), lowest: count(0), noticed_at: Timestamp::from_ms(0) };
        for (after, own, expected) in [
            ([0, 4, 100], None, Some(("/brokers/topics", 400))),
            ([0, 0, 100], None, Some(("/brokers", 404))),
            ([200, 4, 0], None, Some(("/", 300))),
            ([400, 4, 100], None, None),
            ([400, 4, 0], None, None),
            ([0, 4, 100], Some("/brokers"), None),
            ([0, 4, 0], Some("/config"), Some(("/brokers/topics", 400))),
            ([0, 4, 100], Some("/brokers/topics/small"), Some(("/brokers/topics", 400))),
        ] {
            let own = Vec::from_iter(own.map(path));
            let found = find_deletion(&outline([400, 4, 100]), &outline(after), fall, &own);
            let found = found.as_ref().map(|found| (found.path.as_str(), found.znodes));
            assert_eq!(found, expected, "{after:?} {own:?}");
        }
    }
}

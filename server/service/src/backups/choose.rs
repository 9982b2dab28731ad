//! Finds the backup and the way that fit a time, a path and a target, so that users needn't know
//! the kinds of backups.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    access::Scope,
    backups::{
        BackupBlocker, BackupState,
        exact::{ExactBackup, Ownership},
    },
    form_field::{Field, FieldError},
    timestamp::MINUTE,
    znodes::{ZnodePath, change::ZnodeInputError},
};
use menagerie_planner::restore::MAX_ZNODES_WHEN_EMPTY;
use menagerie_view::{
    actions::restore::RestorePointForm,
    backups::restore::{BringBackQuery, RestoreChoice, RestorePreview},
};

use super::{BackupService, blocked};
use crate::{
    boxed,
    input::{invalid, time::parse_time},
};

/// Both kinds of backups are due at the same time. Within this margin, the kind that suits the
/// restore wins over the later one.
const SAME_ROUND_MS: i64 = 10 * MINUTE;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Moment {
    Exact(Timestamp),
    Portable {
        at: Timestamp,
        /// Whether ACLs kept branches out of it.
        is_partial: bool,
    },
}

impl BackupService {
    /// Returns where a restore is previewed. It changes nothing, and each preview authorizes its
    /// own target again.
    #[boxed]
    pub async fn choose_restore(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        choice: &RestoreChoice,
    ) -> Result<RestorePreview> {
        self.authorize_reading(cx, name)?;
        let target = match choice.target.trim().parse() {
            _ if choice.target.trim().is_empty() => name.clone(),
            Ok(Scope::Ensemble(target)) => target,
            _ => return Err(blocked(BackupBlocker::NoTarget)),
        };
        cx.authorize(Verb::View, &target)?;
        let status = self
            .lookup
            .status_of(&target)
            .map_err(|error| blocked(BackupBlocker::NoTarget).with_source(error))?;
        let path = if choice.one_path { Some(parse_chosen_path(&choice.path)?) } else { None };
        let mut subtree = BringBackQuery {
            path: path.clone().unwrap_or_else(ZnodePath::root).to_string(),
            from: if target == *name { String::new() } else { name.to_string() },
            replace: true,
            ..BringBackQuery::default()
        };
        if let Some(path) = &path
            && path.depth() > 0
            && choice.point.trim().is_empty()
        {
            let subtree = Box::pin(self.at_last_moment_with(cx, name, path, subtree)).await?;
            return Ok(RestorePreview::BringBack(target, subtree));
        }
        // A tenant's count has none of ZooKeeper's own znodes.
        let is_empty = status.tenant.is_none()
            && status.znodes.is_some_and(|znodes| znodes <= MAX_ZNODES_WHEN_EMPTY);
        let can_fill = path.is_none() && (target != *name || is_empty);
        if let Some(zxid) = self.find_chosen_zxid(cx, name, choice).await? {
            subtree.at = zxid.to_string();
            subtree.backup.clone_from(&choice.backup);
        } else {
            let wanted = parse_time("point", &choice.point)
                .map_err(|error| blocked(BackupBlocker::NotATime).with_source(error))?;
            let wanted = wanted.map_or_else(|| self.clock.now(), Timestamp::from);
            let moment =
                self.find_moment(cx, name, wanted, status.is_native() || !can_fill).await?;
            match moment.ok_or_else(|| blocked(BackupBlocker::NothingBefore))? {
                Moment::Portable { at, .. } if can_fill => {
                    return Ok(RestorePreview::FillEmpty(target, at));
                }
                Moment::Portable { at, is_partial } => {
                    subtree = BringBackQuery {
                        at: at.rfc3339(),
                        portable: true,
                        partial: is_partial,
                        ..subtree
                    }
                }
                Moment::Exact(at) => subtree.at = at.rfc3339(),
            }
        }
        if path.is_none() && status.is_native() && !subtree.portable {
            let form = RestorePointForm {
                source: name.to_string(),
                time: subtree.at,
                backup: subtree.backup,
                review: true,
            };
            return Ok(RestorePreview::ReplaceFiles(target, form));
        }
        Ok(RestorePreview::BringBack(target, subtree))
    }

    /// Returns the zxid that a choice names: as such, or by a time within an upload.
    async fn find_chosen_zxid(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        choice: &RestoreChoice,
    ) -> Result<Option<Zxid>> {
        if let Some(zxid) = Zxid::parse_hex(&choice.point.to_ascii_lowercase()) {
            return Ok(Some(zxid));
        }
        // What is no time is refused where the time is looked up.
        let (Ok(Some(at)), Ok(Some(of))) =
            (parse_time("point", &choice.point), parse_time("backup", &choice.backup))
        else {
            return Ok(None);
        };
        self.find_zxid_in_upload(cx, name, of.into(), at.into()).await
    }

    /// Finds the last moment up to `wanted` that can be restored.
    ///
    /// While the ensemble exists, a deleted one's data counts only if its very time is asked for.
    /// So does what a restore has set aside. Assigned and uploaded backups also count if nothing
    /// else is that old.
    pub(super) async fn find_moment(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        wanted: Timestamp,
        prefers_exact: bool,
    ) -> Result<Option<Moment>> {
        let (portable, exact) =
            tokio::try_join!(self.visible_backups(cx, name), self.get_exact_backups(cx, name))?;
        let is_gone = self.state.observed(name).is_none();
        let portable = portable
            .iter()
            .filter(|backup| backup.state == BackupState::Done && backup.at <= wanted);
        let portable = portable.filter(|backup| {
            backup.at == wanted || is_gone || self.is_backup_of_current(name, backup)
        });
        let portable = portable.map(|backup| (backup.at, backup.denied > 0)).max();
        let backups = exact.backups.iter().filter(|backup| backup.is_done() && backup.at <= wanted);
        let is_own = |backup: &ExactBackup| {
            backup.is_committed() && (is_gone || backup.ownership == Ownership::Own)
        };
        let own = backups
            .clone()
            .filter(|backup| backup.at == wanted || is_own(backup))
            .map(|backup| backup.at);
        let own_since = self.lookup.lifetime_start(name);
        let ranges = exact.ranges.iter().filter(|range| {
            range.from <= wanted && (wanted <= range.until || own_since <= range.from)
        });
        let latest = own.chain(ranges.map(|range| range.until.min(wanted))).max();
        if let Some(moment) = choose_moment(latest, portable, wanted, prefers_exact) {
            return Ok(Some(moment));
        }
        let assigned = backups.filter(|backup| backup.ownership == Ownership::Assigned);
        let newest = assigned.map(|backup| backup.at).max();
        Ok(newest.map(Moment::Exact))
    }
}

/// Chooses between the latest of each kind. `portable` also says whether that backup is partial.
fn choose_moment(
    exact: Option<Timestamp>,
    portable: Option<(Timestamp, bool)>,
    wanted: Timestamp,
    prefers_exact: bool,
) -> Option<Moment> {
    let Some((at, is_partial)) = portable else { return exact.map(Moment::Exact) };
    let portable = Moment::Portable { at, is_partial };
    let Some(exact) = exact else { return Some(portable) };
    let is_exact_better = match (exact == wanted, at == wanted) {
        (true, true) => prefers_exact,
        (true, false) => true,
        (false, true) => false,
        (false, false) if is_partial => true,
        (false, false) if (exact.ms() - at.ms()).abs() <= SAME_ROUND_MS => prefers_exact,
        (false, false) => exact > at,
    };
    Some(if is_exact_better { Moment::Exact(exact) } else { portable })
}

fn parse_chosen_path(text: &str) -> Result<ZnodePath> {
    if text.trim().is_empty() {
        return Err(invalid(Field::Path, FieldError::Missing));
    }
    ZnodePath::parse_input(text)
        .map_err(|error| invalid(Field::Path, FieldError::Znode(ZnodeInputError::Path(error))))
}

#[cfg(test)]
mod tests {
    use super::{Moment::*, *};

    #[test]
    fn asked_time_wins_then_the_later_round_then_the_suitable_kind() {
        let at = |minute: i64| Timestamp::from_ms(minute * MINUTE);
        let whole = |at| Portable { at, is_partial: false };
        assert_eq!(
            choose_moment(Some(at(10)), Some((at(50), true)), at(100), false),
            Some(Exact(at(10))),
            "a partial backup loses"
        );
        for (exact, portable, prefers_exact, expected) in [
            (None, None, true, None),
            (None, Some(5), true, Some(whole(at(5)))),
            (Some(99), Some(100), true, Some(whole(at(100)))),
            (Some(100), Some(99), false, Some(Exact(at(100)))),
            (Some(100), Some(100), false, Some(whole(at(100)))),
            (Some(50), Some(51), true, Some(Exact(at(50)))),
            (Some(51), Some(50), false, Some(whole(at(50)))),
            (Some(10), Some(50), true, Some(whole(at(50)))),
            (Some(50), Some(10), false, Some(Exact(at(50)))),
        ] {
            assert_eq!(
                choose_moment(
                    exact.map(at),
                    portable.map(|minute| (at(minute), false)),
                    at(100),
                    prefers_exact
                ),
                expected,
                "{exact:?} {portable:?}"
            );
        }
    }
}

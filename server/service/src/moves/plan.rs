//! Decides whether an ensemble can be a move's target, and how the move would copy.

use std::{sync::Arc, time::Duration};

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Uid, Verb,
    access::Scope,
    moves::{InexactReason, MoveBlocker, MoveMethod, check_counters, check_target},
    name::is_temporary,
};
use menagerie_planner::restore::MAX_ZNODES_WHEN_EMPTY;
use menagerie_store::{StoredMove, TargetMark};
use menagerie_view::moves::{MoveForm, MovePlan};
use tokio::time::timeout;

use super::{MoveService, blocked, to_target_mark};
use crate::boxed;

/// How long a plan reads the source's counters. The rehearsal reads them all before it writes.
const COUNTERS_TIMEOUT: Duration = Duration::from_secs(10);

/// A move whose target is empty, and whose caller administers both ensembles.
pub(crate) struct CheckedMove {
    pub(super) source: Arc<EnsembleStatus>,
    pub(super) target: Arc<EnsembleStatus>,
    pub(super) plan: MovePlan,
    pub(super) target_mark: TargetMark,
    /// The sources of the open moves that are in the way, but have lost one of their ensembles.
    pub(super) abandoned: Vec<Uid>,
}

impl MoveService {
    #[boxed]
    pub async fn plan_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        form: &MoveForm,
    ) -> Result<MovePlan> {
        cx.authorize(Verb::Admin, source)?;
        Ok(self.inspect_move(cx, source, &parse_target(form)?, form.counters).await?.plan)
    }

    /// Fails unless the caller could begin this move now, as far as the two ensembles are
    /// concerned.
    pub(crate) async fn check_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        target: &EnsembleName,
        with_counters: bool,
    ) -> Result<CheckedMove> {
        let checked = self.inspect_move(cx, source, target, with_counters).await?;
        if checked.plan.is_blocked() {
            return Err(blocked(MoveBlocker::TargetTooSmall));
        }
        if checked.plan.method != MoveMethod::Exact && !with_counters {
            return Err(blocked(MoveBlocker::NotExact));
        }
        Ok(checked)
    }

    async fn inspect_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        target: &EnsembleName,
        with_counters: bool,
    ) -> Result<CheckedMove> {
        cx.authorize(Verb::Admin, source)?;
        cx.authorize(Verb::Admin, target)?;
        let (source, target) = (self.lookup.status_of(source)?, self.lookup.status_of(target)?);
        // No role may read the znodes of a rehearsal's ensemble.
        if !is_suitable(&target, &source.name)
            || is_temporary(&source.name)
            || source.tenant.is_some()
        {
            return Err(blocked(MoveBlocker::UnsuitableTarget));
        }
        let open = self.store.open_moves([&source.uid, &target.uid]).await?;
        if !open.iter().all(|open| self.is_abandoned(open)) {
            return Err(blocked(MoveBlocker::AlreadyMoving));
        }
        // The mark of a large tree would take long.
        if target.znodes.is_some_and(|znodes| znodes > MAX_ZNODES_WHEN_EMPTY)
            && !self.znodes.is_empty(cx, &target.name).await?
        {
            return Err(blocked(MoveBlocker::TargetNotEmpty));
        }
        let mark = self.znodes.open_tree(&target.name).await?.mark().await?;
        if mark.znodes > 0 {
            return Err(blocked(MoveBlocker::TargetNotEmpty));
        }
        let policy = self.admission.restore_decision(&target.name).await?;
        let obstacle = if with_counters {
            Some(InexactReason::Chosen)
        } else {
            self.backups.exact_move_obstacle(&source.name, &target.name).await?
        };
        let method = obstacle.map_or(MoveMethod::Exact, MoveMethod::Counters);
        let mut checks = check_target(&source, &target);
        if method != MoveMethod::Exact {
            checks.push(check_counters(
                &source,
                &target,
                Box::pin(self.read_counter_log_bytes(&source.name)).await,
            ));
            checks.sort_by_key(|check| check.outcome);
        }
        let plan = MovePlan { target: target.name.clone(), method, checks, policy };
        let abandoned = open.into_iter().map(|open| open.source_uid).collect();
        Ok(CheckedMove {
            source,
            target,
            plan,
            target_mark: to_target_mark(&mark, method),
            abandoned,
        })
    }

    async fn read_counter_log_bytes(&self, source: &EnsembleName) -> Option<u64> {
        let read = async { self.znodes.open_tree(source).await?.mark().await };
        let mark = timeout(COUNTERS_TIMEOUT, read)
            .await
            .ok_or_debug("could not read the counters of a move's source in time")?;
        Some(mark.ok_or_debug("could not read the counters of a move's source")?.counter_log_bytes)
    }

    pub(super) fn is_abandoned(&self, stored: &StoredMove) -> bool {
        [(&stored.state.source, &stored.source_uid), (&stored.state.target, &stored.target_uid)]
            .into_iter()
            .any(|(name, uid)| {
                let is_cluster_removed =
                    self.clusters.is_complete() && !self.lookup.watches(&name.cluster);
                is_cluster_removed
                    || (self.lookup.is_listing_current(&name.cluster)
                        && !self.lookup.status_of(name).is_ok_and(|status| status.uid == *uid))
            })
    }

    /// Lists the caller's ensembles that look empty.
    pub(super) fn likely_targets(&self, cx: &RequestContext, source: &EnsembleName) -> Vec<String> {
        let targets = self.backups.exact_restore_targets(&cx.rights(), source).into_iter();
        targets
            .filter(|target| target != source && !is_temporary(target))
            .map(|target| target.to_string())
            .collect()
    }
}

pub(super) fn parse_target(form: &MoveForm) -> Result<EnsembleName> {
    match form.into.trim().parse() {
        Ok(Scope::Ensemble(target)) => Ok(target),
        _ => Err(blocked(MoveBlocker::UnsuitableTarget)),
    }
}

fn is_suitable(target: &EnsembleStatus, source: &EnsembleName) -> bool {
    target.is_native() && target.name != *source && !is_temporary(&target.name)
}

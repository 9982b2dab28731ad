//! Recreates a StatefulSet to change immutable fields, while its pods keep running.
//!
//! # Invariants
//!
//! - The manifest is in Postgres before the StatefulSet is deleted, so any engine can finish.
//! - Without the StatefulSet, nothing replaces a lost pod. So the step then can't time out, pause
//!   or be aborted.
//! - The controller stops owning the claims first. With a stale cache it could otherwise add the
//!   owner back to an orphaned claim, which would be garbage-collected with its data.

use std::time::Duration;

use menagerie_core::recreation::{self, Recreation};
use menagerie_kubernetes::{FullStatefulSet, WriteError};
use menagerie_model::{
    Uid,
    actions::adoption::PodManagement,
    operations::{Condition, FailureReason},
};
use tracing::warn;
use uuid::Uuid;

use super::{
    conditions::check,
    halt::Halt,
    run::{RETRY_DELAY, Run},
};

/// The time in which the other replicas read a record that this one has read.
const REPLICA_DELAY: Duration = recreation::REFRESH_INTERVAL.saturating_mul(2);
const GONE: Halt = Halt::Failed(FailureReason::EnsembleGone);

/// The change to the StatefulSet.
#[derive(Clone, Copy)]
pub(super) enum Change<'a> {
    TemplateSize { template: &'a str, storage: &'a str },
    PodManagement(&'a PodManagement),
}

impl Change<'_> {
    fn apply(self, set: FullStatefulSet) -> FullStatefulSet {
        match self {
            Self::TemplateSize { template, storage } => set.with_template_size(template, storage),
            Self::PodManagement(to) => set.with_pod_management(to),
        }
    }
}

pub(super) async fn recreate(run: &mut Run<'_>, change: Change<'_>) -> Result<(), Halt> {
    let store = run.store;
    let saved = with_postgres(run, || store.recreations())
        .await?
        .into_iter()
        .find(|record| record.operation == run.id);
    let mut record = match saved {
        Some(record) => record,
        None => begin(run, change).await?,
    };
    let uid = match record.new_uid.clone() {
        Some(uid) => uid,
        None => replace(run, &mut record, change).await?,
    };
    record.new_uid = Some(uid.clone());
    save(run, &record).await?;

    let cluster = run.cluster()?;
    run.renew_deadline();
    while !cluster.has_adopted_pods(&run.name.namespace, &run.name.name, &uid) {
        run.check_deadline(Condition::PodsAdopted)?;
        run.tick().await?;
    }
    save(run, &Recreation { manifest: None, ..record }).await?;
    // The next plan must see the new object.
    await_stand_in(run, false).await?;
    report(run, true, uid.into()).await
}

/// Checks that the recreation would be accepted, and announces it to all replicas.
async fn begin(run: &mut Run<'_>, change: Change<'_>) -> Result<Recreation, Halt> {
    let created_at = run.await_snapshot().await?.observed.created_at.ok_or(GONE)?;
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let live = run.with_retry(|| cluster.fetch_stateful_set(&name.namespace, &name.name)).await?;
    let set = change.apply(
        live.filter(|live| {
            cluster.ensemble_uid(&live.uid()) == run.plan.uid && !live.is_terminating()
        })
        .ok_or(GONE)?,
    );
    run.with_retry(|| cluster.check_recreation(&set)).await?;
    let record = Recreation {
        operation: run.id.clone(),
        ensemble: name,
        ensemble_uid: run.plan.uid.clone(),
        created_at,
        manifest: Some(set.with_token(Uuid::now_v7().to_string()).to_json()),
        is_deleting: false,
        new_uid: None,
    };
    save(run, &record).await?;
    await_stand_in(run, true).await?;
    run.sleep(REPLICA_DELAY).await?;
    Ok(record)
}

/// Drives the StatefulSet from any state to its successor, and returns the successor's UID.
async fn replace(
    run: &mut Run<'_>,
    record: &mut Recreation,
    change: Change<'_>,
) -> Result<Uid, Halt> {
    let cluster = run.cluster()?;
    let mut saved = record.manifest.as_ref().and_then(FullStatefulSet::from_json).ok_or(GONE)?;
    let token = saved.token().cloned().ok_or(GONE)?;
    loop {
        let result = match cluster.fetch_stateful_set(&run.name.namespace, &run.name.name).await {
            Ok(Some(live)) if live.token() == Some(&token) => return Ok(live.uid()),
            Ok(Some(live)) if live.uid() != saved.uid() => return Err(GONE),
            // Someone else has deleted it.
            Ok(live)
                if !record.is_deleting
                    && live.as_ref().is_none_or(FullStatefulSet::is_terminating) =>
            {
                return Err(GONE);
            }
            Ok(Some(live)) if live.is_terminating() => {
                report(
                    run,
                    false,
                    format!("terminating, finalizers: {}", live.finalizers().join(", ")),
                )
                .await?;
                Ok(())
            }
            Ok(Some(live)) => {
                // Edits by others are kept. The retention policy is the one field that this step
                // has changed.
                saved =
                    change.apply(live.clone()).with_retention_of(&saved).with_token(token.clone());
                record.manifest = Some(saved.to_json());
                record.is_deleting |= !live.owns_claims() && live.is_observed();
                save(run, record).await?;
                if let Err(halt) = advance_deletion(run, &live, record.is_deleting).await {
                    restore_retention(run, &saved).await?;
                    return Err(halt);
                }
                Ok(())
            }
            Ok(None) => match cluster.create_successor(&saved, false).await {
                Ok(uid) => return Ok(uid),
                // The namespace was deleted.
                Err(WriteError::NotFound { .. }) => return Err(GONE),
                Err(error) => Err(error),
            },
            Err(error) => Err(error),
        };
        if let Err(error) = result {
            report(run, false, error.to_string()).await?;
            run.sleep(RETRY_DELAY).await?;
        }
        run.tick().await?;
    }
}

/// Makes the next write on the way to the deletion. Fails only if that is known not to have
/// happened.
async fn advance_deletion(
    run: &Run<'_>,
    live: &FullStatefulSet,
    is_deleting: bool,
) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    // A deletion that got no response may still be applied.
    if !is_deleting {
        run.check_deadline(Condition::PodsAdopted)?;
    }
    let result = if live.owns_claims() {
        cluster.set_owns_claims(live, false).await
    } else if live.is_observed() {
        cluster.orphan_pods(live, false).await
    } else {
        Ok(())
    };
    match result {
        Err(error) if !error.is_unreachable() => Err(error.into()),
        _ => Ok(()),
    }
}

async fn restore_retention(run: &mut Run<'_>, saved: &FullStatefulSet) -> Result<(), Halt> {
    if !saved.owns_claims() {
        return Ok(());
    }
    let cluster = run.cluster()?;
    run.renew_deadline();
    match run.with_retry(|| cluster.set_owns_claims(saved, true)).await {
        Err(Halt::Failed(_)) => report(run, false, "whenDeleted: Delete not restored".into()).await,
        result => result,
    }
}

/// Waits until this replica has read the record.
async fn await_stand_in(run: &Run<'_>, is_expected: bool) -> Result<(), Halt> {
    while run.cluster()?.is_recreating(&run.name.namespace, &run.name.name) != is_expected {
        run.tick().await?;
    }
    Ok(())
}

async fn report(run: &mut Run<'_>, is_done: bool, evidence: String) -> Result<(), Halt> {
    run.save_checks(vec![check(Condition::PodsAdopted, is_done, evidence, run.clock.now())]).await
}

async fn save(run: &Run<'_>, record: &Recreation) -> Result<(), Halt> {
    with_postgres(run, || run.store.save_recreation(record)).await
}

/// Retries a query. The heartbeat decides when the outage has lasted too long.
async fn with_postgres<T, F: Future<Output = menagerie_store::Result<T>>>(
    run: &Run<'_>,
    query: impl Fn() -> F,
) -> Result<T, Halt> {
    loop {
        match query().await {
            Ok(value) => return Ok(value),
            Err(error) => warn!(operation.id = %run.id, %error, "will retry the query"),
        }
        run.sleep(RETRY_DELAY).await?;
    }
}

//! A Lease per StatefulSet. It coordinates Menagerie servers that don't share a database, and a server that knows one cluster under two
//! names.
//!
//! Callers detect a dead holder by reading the Lease twice. A takeover never compares the clocks of two machines.

use std::time::Duration;

use k8s_openapi::{
    api::coordination::v1::{Lease, LeaseSpec},
    apimachinery::pkg::apis::meta::v1::{MicroTime, OwnerReference},
    jiff,
};
use kube::{
    Api,
    api::{ObjectMeta, PostParams},
};
use menagerie_model::Timestamp;

use super::{WriteError, within};
use crate::{Cluster, HOLD, mark};

/// The state of an ensemble's Lease, from the caller's point of view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hand {
    /// The caller holds the Lease.
    Ours,
    /// The Lease has no holder, or has expired.
    Free,
    /// Another holder has the Lease, as of this resource version.
    Others { holder: String, version: String },
    /// Menagerie lacks permission to write Leases in the namespace, as with a role from an earlier release.
    Unknown,
}

/// The identity that requests a Lease, and how long the Lease lasts without renewal.
#[derive(Clone, Copy, Debug)]
pub struct Holder<'a> {
    pub id: &'a str,
    pub span: Duration,
    pub now: Timestamp,
}

impl Cluster {
    /// Fetches the state for planning. A Lease that has expired according to its own timestamps counts as free.
    pub async fn hand(&self, namespace: &str, set: &str, now: Timestamp) -> Result<Hand, WriteError> {
        let Some(lease) = self.lease(namespace, set).await? else { return Ok(Hand::Free) };
        let spec = lease.spec.clone().unwrap_or_default();
        let span = i64::from(spec.lease_duration_seconds.unwrap_or_default()) * 1_000;
        let renewed = spec.renew_time.map_or(0, |MicroTime(at)| at.as_millisecond());
        Ok(if renewed + span < now.ms() { Hand::Free } else { hand_of(&lease, "") })
    }

    /// Acquires or renews the Lease. Takes it over if it is still at `stale_version`, a version that has gone unrenewed for too long.
    pub async fn take_hold(&self, namespace: &str, set: &str, by: Holder<'_>, dead: Option<&str>) -> Result<Hand, WriteError> {
        if !self.lacks(HOLD, namespace).is_empty() {
            return Ok(Hand::Unknown);
        }
        let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
        let name = lease_of(set);
        let object = || format!("Lease {name}");
        let written = match self.lease(namespace, set).await? {
            None => within(object(), api.create(&params(), &self.new_lease(namespace, set, by))).await,
            Some(lease) => match hand_of(&lease, by.id) {
                Hand::Others { holder, version } if dead != Some(&version) => return Ok(Hand::Others { holder, version }),
                _ => within(object(), api.replace(&name, &params(), &held(lease, Some(by)))).await,
            },
        };
        match written {
            Ok(_) => Ok(Hand::Ours),
            Err(WriteError::Refused { .. }) => Ok(Hand::Unknown),
            // Another writer won the race.
            Err(WriteError::Conflict { .. } | WriteError::Gone { .. }) => Ok(Hand::Free),
            Err(error) => Err(error),
        }
    }

    /// Renews the Lease if `holder` still has it, and returns its state.
    pub async fn keep_hold(&self, namespace: &str, set: &str, by: Holder<'_>) -> Result<Hand, WriteError> {
        self.rewrite(namespace, set, by.id, Some(by)).await
    }

    /// Releases the Lease if `id` still holds it.
    pub async fn leave_hold(&self, namespace: &str, set: &str, id: &str) -> Result<Hand, WriteError> {
        self.rewrite(namespace, set, id, None).await
    }

    async fn rewrite(&self, namespace: &str, set: &str, id: &str, by: Option<Holder<'_>>) -> Result<Hand, WriteError> {
        let Some(lease) = self.lease(namespace, set).await? else { return Ok(Hand::Free) };
        let hand = hand_of(&lease, id);
        if hand == Hand::Ours {
            let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
            let name = lease_of(set);
            within(format!("Lease {name}"), api.replace(&name, &params(), &held(lease, by))).await?;
        }
        Ok(hand)
    }

    async fn lease(&self, namespace: &str, set: &str) -> Result<Option<Lease>, WriteError> {
        if !self.lacks(HOLD, namespace).is_empty() {
            return Ok(None);
        }
        let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
        let name = lease_of(set);
        match within(format!("Lease {name}"), api.get_opt(&name)).await {
            Err(WriteError::Refused { .. }) => Ok(None),
            answer => answer,
        }
    }

    /// Builds a Lease that is garbage-collected with its StatefulSet.
    fn new_lease(&self, namespace: &str, set: &str, by: Holder<'_>) -> Lease {
        let uid = self.objects.stateful_sets.find(namespace, set).and_then(|set| set.metadata.uid.clone());
        let owner =
            |uid| OwnerReference { api_version: "apps/v1".into(), kind: "StatefulSet".into(), name: set.into(), uid, ..Default::default() };
        let metadata = ObjectMeta { name: Some(lease_of(set)), owner_references: uid.map(|uid| vec![owner(uid)]), ..ObjectMeta::default() };
        held(Lease { metadata, spec: None }, Some(by))
    }
}

pub fn lease_of(set: &str) -> String {
    format!("menagerie-{set}")
}

fn params() -> PostParams {
    PostParams { field_manager: Some(mark::MANAGER.into()), ..PostParams::default() }
}

/// Returns the Lease's state from the point of view of `id`.
fn hand_of(lease: &Lease, id: &str) -> Hand {
    match lease.spec.as_ref().and_then(|spec| spec.holder_identity.as_deref()).unwrap_or_default() {
        "" => Hand::Free,
        holder if holder == id => Hand::Ours,
        holder => Hand::Others { holder: holder.into(), version: lease.metadata.resource_version.clone().unwrap_or_default() },
    }
}

/// Assigns the Lease to `holder`, or releases it for `None`.
fn held(lease: Lease, by: Option<Holder<'_>>) -> Lease {
    let before = lease.spec.unwrap_or_default();
    let Some(by) = by else { return Lease { spec: Some(LeaseSpec { holder_identity: None, ..before }), ..lease } };
    let now = jiff::Timestamp::from_millisecond(by.now.ms()).ok().map(MicroTime);
    let is_same = before.holder_identity.as_deref() == Some(by.id);
    let changes = before.lease_transitions.unwrap_or_default();
    let spec = LeaseSpec {
        holder_identity: Some(by.id.into()),
        lease_duration_seconds: i32::try_from(by.span.as_secs()).ok(),
        acquire_time: if is_same { before.acquire_time } else { now.clone() },
        renew_time: now,
        lease_transitions: Some(if is_same { changes } else { changes.saturating_add(1) }),
        ..LeaseSpec::default()
    };
    Lease { spec: Some(spec), ..lease }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn by(id: &str, ms: i64) -> Holder<'_> {
        Holder { id, span: Duration::from_secs(15), now: Timestamp::from_ms(ms) }
    }

    #[test]
    fn lease_is_acquired_renewed_and_released() {
        let taken = held(Lease::default(), Some(by("a", 1_000)));
        assert_eq!((hand_of(&taken, "a"), hand_of(&taken, "")), (Hand::Ours, Hand::Others { holder: "a".into(), version: String::new() }));
        let renewed = held(taken.clone(), Some(by("a", 6_000))).spec.unwrap();
        let before = taken.spec.clone().unwrap();
        assert_eq!((renewed.acquire_time, renewed.lease_transitions), (before.acquire_time, Some(1)));
        assert_ne!(renewed.renew_time, before.renew_time);
        let left = held(taken, None);
        assert_eq!(hand_of(&left, "a"), Hand::Free);
        assert_eq!(held(left, Some(by("b", 9_000))).spec.unwrap().lease_transitions, Some(2));
    }
}

//! The Lease beside a StatefulSet at which panels meet that share no Postgres, and one panel that knows a cluster by two names. Whether its holder still
//! lives is for whoever looks twice: clocks of two machines are never compared to take it from somebody.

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

/// Who has an ensemble in hand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hand {
    /// Whoever asked.
    Ours,
    /// Nobody, or somebody whose time was over long ago.
    Free,
    /// Somebody else, as written in this version of the Lease.
    Others { holder: String, version: String },
    /// This panel may not write Leases there: a role of an earlier release does not give it.
    Unknown,
}

/// Who wants to hold an ensemble, and for how long without a sign of life.
#[derive(Clone, Copy, Debug)]
pub struct Holder<'a> {
    pub id: &'a str,
    pub span: Duration,
    pub now: Timestamp,
}

impl Cluster {
    /// Who has it in hand, for a plan: a Lease that was not renewed in time, by its own clock, is nobody's.
    pub async fn hand(&self, namespace: &str, set: &str, now: Timestamp) -> Result<Hand, WriteError> {
        let Some(lease) = self.lease(namespace, set).await? else { return Ok(Hand::Free) };
        let spec = lease.spec.clone().unwrap_or_default();
        let span = i64::from(spec.lease_duration_seconds.unwrap_or_default()) * 1_000;
        let renewed = spec.renew_time.map_or(0, |MicroTime(at)| at.as_millisecond());
        Ok(if renewed + span < now.ms() { Hand::Free } else { hand_of(&lease, "") })
    }

    /// Takes it, or renews it. `dead` is a version of the Lease that has stood for longer than its holder may be silent.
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
            // Somebody was quicker.
            Err(WriteError::Conflict { .. } | WriteError::Gone { .. }) => Ok(Hand::Free),
            Err(error) => Err(error),
        }
    }

    /// Renews it where it is still held by this one, and says whose it is.
    pub async fn keep_hold(&self, namespace: &str, set: &str, by: Holder<'_>) -> Result<Hand, WriteError> {
        self.rewrite(namespace, set, by.id, Some(by)).await
    }

    /// Leaves it to others.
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

    /// It goes with its StatefulSet.
    fn new_lease(&self, namespace: &str, set: &str, by: Holder<'_>) -> Lease {
        let uid = self.objects.stateful_sets.find(namespace, set).and_then(|set| set.metadata.uid.clone());
        let owner =
            |uid| OwnerReference { api_version: "apps/v1".into(), kind: "StatefulSet".into(), name: set.into(), uid, ..Default::default() };
        let metadata = ObjectMeta { name: Some(lease_of(set)), owner_references: uid.map(|uid| vec![owner(uid)]), ..ObjectMeta::default() };
        held(Lease { metadata, spec: None }, Some(by))
    }
}

/// What the Lease beside a StatefulSet is called.
pub fn lease_of(set: &str) -> String {
    format!("menagerie-{set}")
}

fn params() -> PostParams {
    PostParams { field_manager: Some(mark::MANAGER.into()), ..PostParams::default() }
}

/// Whose the Lease is, in the eyes of this one.
fn hand_of(lease: &Lease, id: &str) -> Hand {
    match lease.spec.as_ref().and_then(|spec| spec.holder_identity.as_deref()).unwrap_or_default() {
        "" => Hand::Free,
        holder if holder == id => Hand::Ours,
        holder => Hand::Others { holder: holder.into(), version: lease.metadata.resource_version.clone().unwrap_or_default() },
    }
}

/// The same Lease, held from now on by this one, or by nobody.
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
    fn a_lease_is_taken_renewed_and_left() {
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

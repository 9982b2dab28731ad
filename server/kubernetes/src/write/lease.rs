//! A Lease per StatefulSet. It coordinates Menagerie servers that don't share a database, and a
//! server that knows one cluster under two names.
//!
//! Callers detect a dead holder by reading the Lease twice. A takeover never compares the clocks of
//! two machines.

use std::time::Duration;

use k8s_openapi::{
    api::coordination::v1::{Lease, LeaseSpec},
    apimachinery::pkg::apis::meta::v1::{MicroTime, OwnerReference},
    jiff,
};
use kube::{Api, api::ObjectMeta};
use menagerie_model::Timestamp;

use super::{WriteError, post_params, with_timeout};
use crate::{Cluster, MANAGE_LEASE};

/// The state of an ensemble's Lease, from the caller's point of view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaseState {
    /// The caller holds the Lease.
    Acquired,
    /// The Lease has no holder, or has expired.
    Free,
    /// Another holder has the Lease, as of this resource version.
    HeldByOther { holder: String, version: String },
    /// Menagerie lacks permission to write Leases in the namespace, as with a role from an earlier
    /// release.
    Unknown,
}

/// The identity that requests a Lease, and how long the Lease lasts without renewal.
#[derive(Clone, Copy, Debug)]
pub struct LeaseHolder<'a> {
    pub id: &'a str,
    pub duration: Duration,
    pub now: Timestamp,
}

impl Cluster {
    /// Fetches the state for planning. A Lease that has expired according to its own timestamps
    /// counts as free.
    pub async fn lease_state(
        &self,
        namespace: &str,
        set: &str,
        now: Timestamp,
    ) -> Result<LeaseState, WriteError> {
        let Some(lease) = self.fetch_lease(namespace, set).await? else {
            return Ok(LeaseState::Free);
        };
        let spec = lease.spec.clone().unwrap_or_default();
        let duration_ms = i64::from(spec.lease_duration_seconds.unwrap_or_default()) * 1_000;
        let renewed_ms = spec.renew_time.map_or(0, |MicroTime(at)| at.as_millisecond());
        Ok(if renewed_ms + duration_ms < now.ms() {
            LeaseState::Free
        } else {
            state_for(&lease, "")
        })
    }

    /// Acquires or renews the Lease. Takes it over if it is still at `stale_version`, a version
    /// that has gone unrenewed for too long.
    pub async fn acquire_lease(
        &self,
        namespace: &str,
        set: &str,
        requester: LeaseHolder<'_>,
        stale_version: Option<&str>,
    ) -> Result<LeaseState, WriteError> {
        if !self.missing_permissions(MANAGE_LEASE, namespace).is_empty() {
            return Ok(LeaseState::Unknown);
        }
        let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
        let name = lease_name(set);
        let object = || format!("Lease {name}");
        let result = match self.fetch_lease(namespace, set).await? {
            None => {
                with_timeout(
                    object(),
                    api.create(&post_params(false), &self.new_lease(namespace, set, requester)),
                )
                .await
            }
            Some(lease) => match state_for(&lease, requester.id) {
                LeaseState::HeldByOther { holder, version } if stale_version != Some(&version) => {
                    return Ok(LeaseState::HeldByOther { holder, version });
                }
                _ => {
                    with_timeout(
                        object(),
                        api.replace(
                            &name,
                            &post_params(false),
                            &with_holder(lease, Some(requester)),
                        ),
                    )
                    .await
                }
            },
        };
        match result {
            Ok(_) => Ok(LeaseState::Acquired),
            Err(WriteError::Refused { .. }) => Ok(LeaseState::Unknown),
            // Another writer won the race.
            Err(WriteError::Conflict { .. } | WriteError::NotFound { .. }) => Ok(LeaseState::Free),
            Err(error) => Err(error),
        }
    }

    /// Renews the Lease if `holder` still has it, and returns its state.
    pub async fn renew_lease(
        &self,
        namespace: &str,
        set: &str,
        holder: LeaseHolder<'_>,
    ) -> Result<LeaseState, WriteError> {
        self.update_lease(namespace, set, holder.id, Some(holder)).await
    }

    /// Releases the Lease if `id` still holds it.
    pub async fn release_lease(
        &self,
        namespace: &str,
        set: &str,
        id: &str,
    ) -> Result<LeaseState, WriteError> {
        self.update_lease(namespace, set, id, None).await
    }

    async fn update_lease(
        &self,
        namespace: &str,
        set: &str,
        id: &str,
        holder: Option<LeaseHolder<'_>>,
    ) -> Result<LeaseState, WriteError> {
        let Some(mut lease) = self.fetch_lease(namespace, set).await? else {
            return Ok(LeaseState::Free);
        };
        // Recreating the StatefulSet orphans the Lease.
        if holder.is_none() && lease.metadata.owner_references.is_none() {
            lease.metadata.owner_references = self.lease_owners(namespace, set);
        }
        let state = state_for(&lease, id);
        if state == LeaseState::Acquired {
            let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
            let name = lease_name(set);
            with_timeout(
                format!("Lease {name}"),
                api.replace(&name, &post_params(false), &with_holder(lease, holder)),
            )
            .await?;
        }
        Ok(state)
    }

    async fn fetch_lease(&self, namespace: &str, set: &str) -> Result<Option<Lease>, WriteError> {
        if !self.missing_permissions(MANAGE_LEASE, namespace).is_empty() {
            return Ok(None);
        }
        let api: Api<Lease> = Api::namespaced(self.client.clone(), namespace);
        let name = lease_name(set);
        match with_timeout(format!("Lease {name}"), api.get_opt(&name)).await {
            Err(WriteError::Refused { .. }) => Ok(None),
            result => result,
        }
    }

    /// Builds a Lease that is garbage-collected with its StatefulSet.
    fn new_lease(&self, namespace: &str, set: &str, holder: LeaseHolder<'_>) -> Lease {
        let metadata = ObjectMeta {
            name: Some(lease_name(set)),
            owner_references: self.lease_owners(namespace, set),
            ..ObjectMeta::default()
        };
        with_holder(Lease { metadata, spec: None }, Some(holder))
    }

    fn lease_owners(&self, namespace: &str, set: &str) -> Option<Vec<OwnerReference>> {
        let uid = self.objects.stateful_sets.find(namespace, set)?.metadata.uid.clone()?;
        Some(vec![OwnerReference {
            api_version: "apps/v1".into(),
            kind: "StatefulSet".into(),
            name: set.into(),
            uid,
            ..Default::default()
        }])
    }
}

pub fn lease_name(set: &str) -> String {
    format!("menagerie-{set}")
}

/// Returns the Lease's state from the point of view of `id`.
fn state_for(lease: &Lease, id: &str) -> LeaseState {
    match lease.spec.as_ref().and_then(|spec| spec.holder_identity.as_deref()).unwrap_or_default() {
        "" => LeaseState::Free,
        holder if holder == id => LeaseState::Acquired,
        holder => LeaseState::HeldByOther {
            holder: holder.into(),
            version: lease.metadata.resource_version.clone().unwrap_or_default(),
        },
    }
}

/// Assigns the Lease to `holder`, or releases it for `None`.
fn with_holder(lease: Lease, holder: Option<LeaseHolder<'_>>) -> Lease {
    let previous = lease.spec.unwrap_or_default();
    let Some(holder) = holder else {
        return Lease { spec: Some(LeaseSpec { holder_identity: None, ..previous }), ..lease };
    };
    let now = jiff::Timestamp::from_millisecond(holder.now.ms()).ok().map(MicroTime);
    let is_same = previous.holder_identity.as_deref() == Some(holder.id);
    let transitions = previous.lease_transitions.unwrap_or_default();
    let spec = LeaseSpec {
        holder_identity: Some(holder.id.into()),
        lease_duration_seconds: i32::try_from(holder.duration.as_secs()).ok(),
        acquire_time: if is_same { previous.acquire_time } else { now.clone() },
        renew_time: now,
        lease_transitions: Some(if is_same { transitions } else { transitions.saturating_add(1) }),
        ..LeaseSpec::default()
    };
    Lease { spec: Some(spec), ..lease }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn holder(id: &str, ms: i64) -> LeaseHolder<'_> {
        LeaseHolder { id, duration: Duration::from_secs(15), now: Timestamp::from_ms(ms) }
    }

    #[test]
    fn lease_is_acquired_renewed_and_released() {
        let acquired = with_holder(Lease::default(), Some(holder("a", 1_000)));
        assert_eq!(
            (state_for(&acquired, "a"), state_for(&acquired, "")),
            (
                LeaseState::Acquired,
                LeaseState::HeldByOther { holder: "a".into(), version: String::new() }
            )
        );
        let renewed = with_holder(acquired.clone(), Some(holder("a", 6_000))).spec.unwrap();
        let previous = acquired.spec.clone().unwrap();
        assert_eq!(
            (renewed.acquire_time, renewed.lease_transitions),
            (previous.acquire_time, Some(1))
        );
        assert_ne!(renewed.renew_time, previous.renew_time);
        let released = with_holder(acquired, None);
        assert_eq!(state_for(&released, "a"), LeaseState::Free);
        assert_eq!(
            with_holder(released, Some(holder("b", 9_000))).spec.unwrap().lease_transitions,
            Some(2)
        );
    }
}

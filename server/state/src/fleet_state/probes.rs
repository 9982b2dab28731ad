//! Records the members' probe results, and reads from them how and when each pod responds.

use std::time::Duration;

use menagerie_core::observed::{Inspection, ProbeOutcome, ProbeState};
use menagerie_model::{EnsembleKind, EnsembleName, Timestamp, Uid};
use tokio::time::Instant;

use super::FleetState;

/// How long a response on the client port counts as proof that the port works.
const CLIENT_PORT_TTL_MS: i64 = 30_000;
const ADMIN_RETRY_DELAY_MS: i64 = 60_000;
/// The delay before TLS is retried after a failure.
const TLS_RETRY_DELAY_MS: i64 = 30_000;
/// How long a plaintext port may take to respond for the first time.
const FIRST_RESPONSE_TIMEOUT_MS: i64 = 10_000;

impl FleetState {
    /// Applies a member's probe result and refreshes the status.
    pub fn record_probe(
        &self,
        name: &EnsembleName,
        pod: &str,
        now: Timestamp,
        update: impl FnOnce(&mut ProbeState),
    ) {
        if self.update_probe(name, pod, update).is_some() {
            self.refresh(name, now);
        }
    }

    /// Applies a probe result without refreshing the status. It shows after the next refresh.
    pub fn update_probe<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        update: impl FnOnce(&mut ProbeState) -> T,
    ) -> Option<T> {
        self.write(|ensembles| {
            ensembles
                .get_mut(name)
                .map(|entry| update(entry.probes.entry(pod.to_owned()).or_default()))
        })
    }

    /// Like [`Self::update_probe`], but drops the result if another pod has taken the name.
    ///
    /// A poll of a deleted pod can time out after its successor has started, and would reset what
    /// is known about that.
    pub fn update_probe_of<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        update: impl FnOnce(&mut ProbeState) -> T,
    ) -> Option<T> {
        self.write(|ensembles| {
            let entry = ensembles.get_mut(name)?;
            let facts = entry
                .observed
                .members
                .iter()
                .find(|member| member.pod == pod)
                .and_then(|member| member.facts.as_ref());
            let is_current = facts.is_none_or(|facts| facts.uid == *uid);
            if !is_current {
                return None;
            }
            let probe = entry.probes.entry(pod.to_owned()).or_default();
            probe.bind_to_pod(uid);
            Some(update(probe))
        })
    }

    /// Returns whether the canary's last session to this member has failed.
    pub fn has_failed_canary(&self, name: &EnsembleName, pod: &str, now: Timestamp) -> bool {
        self.read(|ensembles| {
            ensembles
                .get(name)
                .and_then(|entry| entry.probes.get(pod))
                .and_then(|probe| probe.canary.failures(probe.serving_since, now))
                .is_some()
        })
    }

    /// Returns what was found in this pod so far, and when its member last served for a while.
    pub fn inspection_of(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
    ) -> (Inspection, Option<Timestamp>) {
        let found = self.read_probe(name, pod, uid, |probe| {
            (probe.inspection.as_deref().cloned().unwrap_or_default(), probe.recovered_at)
        });
        found.unwrap_or_default()
    }

    /// Returns whether each of these pods has said after `since` that it isn't serving.
    pub fn all_waiting_since<'a>(
        &self,
        name: &EnsembleName,
        mut pods: impl Iterator<Item = &'a str>,
        since: Timestamp,
    ) -> bool {
        self.read(|ensembles| {
            let probes = ensembles.get(name).map(|entry| &entry.probes);
            pods.all(|pod| probes.and_then(|probes| probes.get(pod)?.not_serving_at) > Some(since))
        })
    }

    /// Returns whether each of these pods was polled after `since` and reported that it is serving.
    pub fn all_serving_since(
        &self,
        name: &EnsembleName,
        mut pods: impl Iterator<Item = String>,
        since: Instant,
    ) -> bool {
        self.read(|ensembles| {
            let probes = ensembles.get(name).map(|entry| &entry.probes);
            pods.all(|pod| {
                probes
                    .and_then(|probes| probes.get(&pod)?.polled_at)
                    .is_some_and(|polled_at| polled_at > since)
            })
        })
    }

    /// Returns whether the pod's client port accepts only TLS, as a probe has found or an
    /// administrator has declared.
    pub fn is_tls_only(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> bool {
        let is_declared = match name.kind() {
            EnsembleKind::ByAddress => self
                .observed(name)
                .and_then(|observed| observed.addresses.clone())
                .is_some_and(|addresses| addresses.uses_tls),
            EnsembleKind::Kubernetes | EnsembleKind::Tenant => false,
        };
        is_declared || self.probe_matches(name, pod, uid, |probe| probe.tls_only == Some(true))
    }

    /// Returns the pod's TLS client port, if it differs from the ensemble's client port.
    pub fn tls_port(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> Option<u16> {
        self.read_probe(name, pod, uid, |probe| probe.tls_port)?
    }

    /// Returns the cause of a recent TLS failure with a pod that has never responded on that port.
    /// Each failed handshake leaves a stack trace in the pod's log.
    pub fn recent_tls_failure(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> Option<String> {
        self.read_probe(name, pod, uid, |probe| {
            let (at, cause) = probe.tls_failure.as_ref()?;
            let is_recent = at.plus_ms(TLS_RETRY_DELAY_MS) > now;
            (is_recent && probe.client_port_served_at.is_none()).then(|| cause.clone())
        })?
    }

    /// Returns whether a pod has never responded on the client port and has no known TLS port
    /// either.
    pub fn has_no_known_port(&self, name: &EnsembleName, pod: &str, uid: &Uid) -> bool {
        !self.probe_matches(name, pod, uid, |probe| {
            probe.tls_only == Some(true)
                || probe.client_port_served_at.is_some()
                || probe.not_serving_at.is_some()
        })
    }

    /// Returns whether the pod's AdminServer recently failed to respond.
    pub fn is_admin_unreachable(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> bool {
        self.probe_matches(name, pod, uid, |probe| {
            probe.admin_failed_at.is_some_and(|at| at.plus_ms(ADMIN_RETRY_DELAY_MS) > now)
        })
    }

    /// Returns whether the AdminServer may be polled instead of the client port.
    ///
    /// The client port must have served within `CLIENT_PORT_TTL_MS` plus `extra_ttl`, and the
    /// AdminServer must not have failed recently.
    pub fn can_poll_via_admin(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        extra_ttl: Duration,
        now: Timestamp,
    ) -> bool {
        let ttl_ms = CLIENT_PORT_TTL_MS + extra_ttl.as_millis() as i64;
        self.probe_matches(name, pod, uid, |probe| {
            let serves = matches!(probe.last, Some((_, ProbeOutcome::Serving { .. })));
            let is_port_proven =
                probe.client_port_served_at.is_some_and(|at| at.plus_ms(ttl_ms) > now);
            let has_admin_failed =
                probe.admin_failed_at.is_some_and(|at| at.plus_ms(ADMIN_RETRY_DELAY_MS) > now);
            serves && is_port_proven && !has_admin_failed
        })
    }

    /// Returns whether a TLS handshake is worth trying: the pod has never responded, has had time
    /// to, and TLS hasn't been tried yet. A server that is only slow to start would log the
    /// handshake as an error.
    pub fn should_try_tls(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        now: Timestamp,
    ) -> bool {
        self.probe_matches(name, pod, uid, |probe| {
            let has_responded = probe.srvr.is_some() || probe.not_serving_at.is_some();
            let has_had_time = probe
                .unresponsive_since
                .is_some_and(|since| since.plus_ms(FIRST_RESPONSE_TIMEOUT_MS) <= now);
            probe.tls_only.is_none() && has_had_time && !has_responded
        })
    }

    pub(super) fn probe_matches(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        predicate: impl FnOnce(&ProbeState) -> bool,
    ) -> bool {
        self.read_probe(name, pod, uid, predicate).unwrap_or(false)
    }

    /// Reads the probe results of a pod, unless they are of another pod of its name.
    fn read_probe<T>(
        &self,
        name: &EnsembleName,
        pod: &str,
        uid: &Uid,
        read: impl FnOnce(&ProbeState) -> T,
    ) -> Option<T> {
        self.read(|ensembles| {
            let probe = ensembles.get(name)?.probes.get(pod)?;
            (probe.pod_uid.as_deref() == Some(uid)).then(|| read(probe))
        })
    }
}

//! Lists the alerts visible to a user: those on their ensembles, on the enclosing clusters and on
//! Menagerie itself.
//!
//! Alerts are cached in memory, so that they can be read without Postgres.

mod change;
pub mod receiver;
mod rules;

use std::sync::Arc;

use menagerie_core::{clock::Clock, config::Config, context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::Scope,
    alerts::{Alert, Mute, Threshold, receiver::Topic},
};
use menagerie_state::FleetState;
use menagerie_store::Store;
use menagerie_view::alerts::page::{AlertRow, AlertsFrame, MuteRow};
use tokio::sync::watch;
use typed_builder::TypedBuilder;

use self::receiver::ReceiverCache;
use crate::{access::AccessService, boxed, lookup::Lookup};

pub(crate) use self::change::{not_found, parse_configurable_scope};

/// Manages alerts, their thresholds and their receivers.
#[derive(TypedBuilder)]
pub struct AlertService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    access: Arc<AccessService>,
    #[builder(default, setter(skip))]
    cache: AlertCache,
    receivers: ReceiverCache,
}

/// Cached alerts, mutes and thresholds.
#[derive(Default)]
pub struct AlertCache {
    /// Unsettled alerts.
    pub alerts: watch::Sender<Arc<Vec<Alert>>>,
    /// Unexpired mutes.
    pub mutes: watch::Sender<Arc<Vec<Mute>>>,
    pub thresholds: watch::Sender<Arc<Vec<Threshold>>>,
}

impl AlertCache {
    /// Returns the end of the longest mute that covers the alert.
    pub fn muted_until(&self, alert: &Alert, now: Timestamp) -> Option<Timestamp> {
        self.mutes
            .borrow()
            .iter()
            .filter(|mute| mute.covers(alert, now))
            .map(|mute| mute.until)
            .max()
    }
}

impl AlertService {
    /// Returns the alerts, mutes and thresholds, which a task refreshes.
    pub fn cache(&self) -> &AlertCache {
        &self.cache
    }

    /// Returns the receivers and their allowed hosts, which a task refreshes.
    pub fn receivers(&self) -> &ReceiverCache {
        &self.receivers
    }

    /// Reloads the cache and returns the alerts. This replica's changes apply immediately, another
    /// replica's at the next periodic refresh.
    #[boxed]
    pub async fn refresh_alerts(&self) -> Result<Arc<Vec<Alert>>> {
        let times = self.store.alert_setting_times().await?;
        let is_stale = |scope: &Scope, id: &String| {
            times.get(id).is_some_and(|at| self.lookup.predates_ensemble(scope, *at))
        };
        let mut mutes = self.store.mutes(self.clock.now()).await?;
        mutes.retain(|mute| !is_stale(&mute.scope, &mute.id));
        self.cache.mutes.send_replace(Arc::new(mutes));
        let mut thresholds = self.store.thresholds().await?;
        thresholds.retain(|threshold| !is_stale(&threshold.scope, &threshold.id));
        self.cache.thresholds.send_replace(Arc::new(thresholds));
        let mut alerts = self.store.unsettled_alerts().await?;
        alerts.retain(|alert| {
            let [cluster, ..] = alert.scope.parts();
            self.config.alerts.enabled && cluster.is_none_or(|cluster| self.lookup.watches(cluster))
        });
        let alerts = Arc::new(alerts);
        self.cache.alerts.send_replace(alerts.clone());
        Ok(alerts)
    }

    /// Lists firing alerts: unmuted first, then by severity, then unacknowledged first, then newest
    /// first.
    pub fn list_alerts(&self, cx: &RequestContext, scope: &str) -> Vec<AlertRow> {
        let rights = cx.rights();
        let now = self.clock.now();
        let alerts = self.cache.alerts.borrow().clone();
        let mut rows: Vec<AlertRow> = firing(&alerts, &visible_scopes(cx, scope))
            .map(|alert| AlertRow {
                alert: alert.clone(),
                muted_until: self.cache.muted_until(alert, now),
                can_change: rights.may_within(Verb::Configure, &alert.scope),
                remedies: Vec::new(),
            })
            .collect();
        rows.sort_by_key(|row| {
            (
                row.muted_until.is_some(),
                row.alert.rule.severity(),
                row.alert.acknowledged_by.is_some(),
                -row.alert.since.ms(),
            )
        });
        rows
    }

    /// Lists the most recently resolved alerts.
    #[boxed]
    pub async fn list_resolved_alerts(
        &self,
        cx: &RequestContext,
        scope: &str,
    ) -> Result<Vec<Alert>> {
        Ok(self.store.resolved_alerts(&visible_scopes(cx, scope)).await?)
    }

    /// Lists mutes, each with whether the caller may end it.
    pub fn list_mutes(&self, cx: &RequestContext, scope: &str) -> Vec<MuteRow> {
        let scopes = visible_scopes(cx, scope);
        let rights = cx.rights();
        let now = self.clock.now();
        let mutes = self.cache.mutes.borrow().clone();
        let active = mutes.iter().filter(|mute| now < mute.until && overlaps(&scopes, &mute.scope));
        active
            .map(|mute| MuteRow {
                mute: mute.clone(),
                can_unmute: rights.may_within(Verb::Configure, &mute.scope),
            })
            .collect()
    }

    /// Counts the unmuted firing alerts whose scope overlaps one of `scopes`.
    pub(crate) fn count_alerts(&self, scopes: &[Scope]) -> u32 {
        let alerts = self.cache.alerts.borrow().clone();
        let now = self.clock.now();
        firing(&alerts, scopes).filter(|alert| self.cache.muted_until(alert, now).is_none()).count()
            as u32
    }

    /// Counts the unmuted firing alerts that affect one ensemble.
    pub(crate) fn count_ensemble_alerts(&self, name: &EnsembleName) -> u32 {
        self.count_alerts(&[Scope::Ensemble(name.clone())])
    }

    pub(crate) fn alerts_frame(&self, cx: &RequestContext) -> AlertsFrame {
        let visible = visible_scopes(cx, "");
        let receivers = self.receivers.current();
        let mut covered =
            receivers.subscribed_to(Topic::Alerts).flat_map(|receiver| receiver.config.scopes());
        AlertsFrame {
            is_enabled: self.config.alerts.enabled,
            has_receivers: covered.any(|scope| overlaps(&visible, scope)),
            can_see_receivers: cx.rights().may_somewhere(Verb::Configure),
            scopes: self.access.scopes_for(cx, Verb::Configure),
            now: self.clock.now(),
        }
    }
}

fn firing<'a>(alerts: &'a [Alert], scopes: &[Scope]) -> impl Iterator<Item = &'a Alert> {
    alerts.iter().filter(|alert| alert.resolved_at.is_none() && overlaps(scopes, &alert.scope))
}

/// Returns the parts of `scope` that the caller may view. An invalid scope means the whole fleet.
pub(crate) fn visible_scopes(cx: &RequestContext, scope: &str) -> Vec<Scope> {
    let requested = scope.parse().unwrap_or(Scope::Everything);
    cx.rights()
        .scopes(Verb::View)
        .iter()
        .filter_map(|granted| granted.intersect(requested.ensembles()))
        .collect()
}

fn overlaps(scopes: &[Scope], other: &Scope) -> bool {
    scopes.iter().any(|scope| scope.contains(other) || other.contains(scope))
}

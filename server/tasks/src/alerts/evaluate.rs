//! Evaluates every alert rule once for every subject.

use std::{collections::HashMap, sync::Arc};

use menagerie_model::{
    EnsembleStatus, IntoEnumIterator,
    access::Scope,
    alerts::{Rule, RuleSettings, Threshold},
    kubernetes::selector::Labels,
};
use menagerie_service::Services;
use menagerie_state::alerts::{Evaluation, Now, Tracker, evaluate_cluster, evaluate_ensemble};

pub(super) fn evaluate_all(services: &Services, tracker: &mut Tracker, now: Now) {
    let thresholds = services.alerts().cache().thresholds.borrow().clone();
    let statuses = services.state.statuses.statuses();
    let pass = Pass { services, thresholds: &thresholds, now };
    pass.update_database(tracker);
    let with_cluster_alert = pass.update_clusters(tracker, &statuses);
    for status in &statuses {
        let cluster = &status.name.cluster;
        if services.lookup().watches(cluster) {
            pass.update_ensemble(tracker, status, with_cluster_alert.contains(cluster));
        }
    }
    pass.clear_removed_clusters(tracker);
    pass.clear_deleted_ensembles(tracker);
}

/// What all evaluations of one moment share.
struct Pass<'a> {
    services: &'a Services,
    thresholds: &'a [Threshold],
    now: Now,
}

impl Pass<'_> {
    fn update_database(&self, tracker: &mut Tracker) {
        let is_down = self.services.open_operations.borrow().is_none();
        let scope = Scope::Everything;
        let settings = self.settings(Rule::Database, &scope);
        tracker.update(
            &scope,
            [(Rule::Database, settings, Evaluation::from_bool(is_down))],
            self.now,
        );
    }

    /// Returns the names of the clusters that have an active alert.
    fn update_clusters(
        &self,
        tracker: &mut Tracker,
        statuses: &[Arc<EnsembleStatus>],
    ) -> Vec<String> {
        let mut by_cluster = HashMap::<&str, Vec<_>>::new();
        for status in statuses.iter().filter(|status| status.tenant.is_none()) {
            by_cluster.entry(&status.name.cluster).or_default().push(status);
        }
        let mut with_alert = Vec::new();
        for cluster in self.services.clusters.iter().map(|cluster| cluster.state()) {
            let ensembles = by_cluster.remove(cluster.name.as_str()).unwrap_or_default();
            let scope = Scope::Cluster(cluster.name.clone());
            let evaluations = evaluate_cluster(&cluster, &ensembles)
                .map(|(rule, evaluation)| (rule, self.settings(rule, &scope), evaluation));
            let has_alert = evaluations.iter().any(|(_, settings, evaluation)| {
                !settings.is_off && matches!(evaluation, Evaluation::Active(_))
            });
            if has_alert {
                with_alert.push(cluster.name.clone());
            }
            tracker.update(&scope, evaluations, self.now);
        }
        with_alert
    }

    fn update_ensemble(
        &self,
        tracker: &mut Tracker,
        status: &EnsembleStatus,
        has_cluster_alert: bool,
    ) {
        let scope = Scope::Ensemble(status.name.clone());
        let observed = self.services.state.observed(&status.name);
        let no_labels = Labels::new();
        let labels = observed.as_ref().map_or(&no_labels, |observed| &observed.labels);
        let evaluations = ensemble_rules().map(|rule| {
            let settings = rule.effective_settings(self.thresholds, &scope, labels);
            let evaluation = match rule {
                Rule::DataVanished
                    if status.data_loss().is_none()
                        && self.services.state.may_have_loss(&status.uid) =>
                {
                    Evaluation::Undecided
                }
                Rule::BackupOverdue => self
                    .services
                    .backups()
                    .is_backup_overdue(status)
                    .map_or(Evaluation::Undecided, Evaluation::from_bool),
                _ => evaluate_ensemble(rule, settings, status, has_cluster_alert, self.now.wall),
            };
            (rule, settings, evaluation)
        });
        tracker.update(&scope, evaluations, self.now);
    }

    /// Nothing else would ever resolve the alerts of a cluster that was removed in the console.
    fn clear_removed_clusters(&self, tracker: &mut Tracker) {
        for scope in tracker.subjects() {
            let [cluster, ..] = scope.parts();
            if cluster.is_some_and(|cluster| !self.services.lookup().watches(cluster)) {
                self.clear(tracker, &scope, Rule::iter());
            }
        }
    }

    /// An ensemble is known to be gone only while its cluster is reachable.
    fn clear_deleted_ensembles(&self, tracker: &mut Tracker) {
        let lookup = self.services.lookup();
        for scope in tracker.subjects() {
            if let Scope::Ensemble(name) = &scope
                && lookup.would_list(name)
                && lookup.status_of(name).is_err()
            {
                self.clear(tracker, &scope, ensemble_rules());
            }
        }
    }

    fn clear(&self, tracker: &mut Tracker, scope: &Scope, rules: impl Iterator<Item = Rule>) {
        let evaluations = rules.map(|rule| (rule, self.settings(rule, scope), Evaluation::Clear));
        tracker.update(scope, evaluations, self.now);
    }

    /// Returns the settings for a subject that has no labels.
    fn settings(&self, rule: Rule, scope: &Scope) -> RuleSettings {
        rule.effective_settings(self.thresholds, scope, &Labels::new())
    }
}

fn ensemble_rules() -> impl Iterator<Item = Rule> {
    Rule::iter().filter(|rule| rule.is_ensemble_rule())
}

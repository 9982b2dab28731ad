//! Evaluates every alert rule once for every subject.

use std::collections::HashMap;

use menagerie_model::{
    IntoEnumIterator, access::Scope, alerts::Rule, kubernetes::selector::Labels,
};
use menagerie_service::Services;
use menagerie_state::alerts::{Evaluation, Now, Tracker, evaluate_cluster, evaluate_ensemble};

pub(super) fn evaluate_all(services: &Services, tracker: &mut Tracker, now: Now) {
    let thresholds = services.alerts().cache().thresholds.borrow().clone();
    let statuses = services.state.statuses.statuses();
    let no_labels = Labels::new();
    let with_settings = |scope: &Scope, (rule, evaluation): (Rule, Evaluation)| {
        (rule, rule.effective_settings(&thresholds, scope, &no_labels), evaluation)
    };
    let is_database_down = services.open_operations.borrow().is_none();
    tracker.update(
        &Scope::Everything,
        [with_settings(
            &Scope::Everything,
            (Rule::Database, Evaluation::from_bool(is_database_down)),
        )],
        now,
    );
    let ensemble_rules = Rule::iter().filter(|rule| rule.is_ensemble_rule());
    let mut by_cluster = HashMap::<&str, Vec<_>>::new();
    for status in statuses.iter().filter(|status| status.tenant.is_none()) {
        by_cluster.entry(&status.name.cluster).or_default().push(status);
    }
    let mut with_cluster_alert = Vec::new();
    for cluster in services.clusters.iter().map(|cluster| cluster.state()) {
        let ensembles = by_cluster.remove(cluster.name.as_str()).unwrap_or_default();
        let scope = Scope::Cluster(cluster.name.clone());
        let evaluations = evaluate_cluster(&cluster, &ensembles)
            .map(|evaluation| with_settings(&scope, evaluation));
        if evaluations.iter().any(|(_, settings, evaluation)| {
            !settings.is_off && matches!(evaluation, Evaluation::Active(_))
        }) {
            with_cluster_alert.push(cluster.name.clone());
        }
        tracker.update(&scope, evaluations, now);
    }
    for status in statuses.iter().filter(|status| services.lookup().watches(&status.name.cluster)) {
        let scope = Scope::Ensemble(status.name.clone());
        let observed = services.state.observed(&status.name);
        let has_cluster_alert = with_cluster_alert.contains(&status.name.cluster);
        let evaluations = ensemble_rules.clone().map(|rule| {
            let settings = rule.effective_settings(
                &thresholds,
                &scope,
                observed.as_ref().map_or(&no_labels, |observed| &observed.labels),
            );
            let evaluation = match rule {
                Rule::BackupOverdue => services
                    .backups()
                    .is_backup_overdue(status)
                    .map_or(Evaluation::Undecided, Evaluation::from_bool),
                _ => evaluate_ensemble(rule, settings, status, has_cluster_alert, now.wall),
            };
            (rule, settings, evaluation)
        });
        tracker.update(&scope, evaluations, now);
    }
    // Nothing else would ever resolve the alerts of a cluster that was removed in the console.
    let is_removed =
        |scope: &Scope| scope.parts()[0].is_some_and(|cluster| !services.lookup().watches(cluster));
    for scope in tracker.subjects().into_iter().filter(is_removed) {
        tracker.update(
            &scope,
            Rule::iter().map(|rule| with_settings(&scope, (rule, Evaluation::Clear))),
            now,
        );
    }
    // An ensemble is known to be gone only while its cluster is reachable.
    let is_gone = |scope: &Scope| {
        matches!(
            scope,
            Scope::Ensemble(name) if services.lookup().would_list(name) && services.lookup().status_of(name).is_err()
        )
    };
    for scope in tracker.subjects().into_iter().filter(is_gone) {
        tracker.update(
            &scope,
            ensemble_rules.clone().map(|rule| with_settings(&scope, (rule, Evaluation::Clear))),
            now,
        );
    }
}

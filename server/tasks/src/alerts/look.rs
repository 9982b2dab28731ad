//! Evaluates every alert rule once for every subject.

use std::collections::HashMap;

use menagerie_model::{access::Scope, alert::Rule, kubernetes::selector::Labels};
use menagerie_service::Services;
use menagerie_state::alerts::{Now, Sign, Tracker, of_cluster, of_ensemble};

pub(super) fn at_all(services: &Services, tracker: &mut Tracker, now: Now) {
    let (thresholds, statuses, none) = (services.alerting.thresholds.borrow().clone(), services.present.board.statuses(), Labels::new());
    let applied = |on: &Scope, (rule, sign): (Rule, Sign)| (rule, rule.in_force(&thresholds, on, &none), sign);
    let is_away = services.open_operations.borrow().is_none();
    tracker.look(&Scope::Everything, [applied(&Scope::Everything, (Rule::Database, Sign::plain(is_away)))], now);
    let rules = || Rule::ALL.into_iter().filter(|rule| rule.is_of_ensemble());
    let mut by_cluster = HashMap::<&str, Vec<_>>::new();
    for status in statuses.iter() {
        by_cluster.entry(&status.name.cluster).or_default().push(status);
    }
    let mut answering = Vec::new();
    for cluster in services.clusters.iter().map(|cluster| cluster.state()) {
        let own = by_cluster.remove(cluster.name.as_str()).unwrap_or_default();
        let on = Scope::Cluster(cluster.name.clone());
        let signs = of_cluster(&cluster, &own).map(|sign| applied(&on, sign));
        let is_cut_off = signs.iter().any(|(_, in_force, sign)| !in_force.is_off && matches!(sign, Sign::Holds(_)));
        tracker.look(&on, signs, now);
        for status in own {
            let (on, observed) = (Scope::Ensemble(status.name.clone()), services.present.observed(&status.name));
            let signs = rules().map(|rule| {
                let in_force = rule.in_force(&thresholds, &on, observed.as_ref().map_or(&none, |observed| &observed.labels));
                (rule, in_force, of_ensemble(rule, in_force, status, is_cut_off, now.wall))
            });
            tracker.look(&on, signs, now);
        }
        if cluster.ready && cluster.silent_since.is_none() {
            answering.push(cluster.name);
        }
    }
    // An ensemble is known to be gone only while its cluster is reachable.
    let is_gone =
        |on: &Scope| matches!(on, Scope::Ensemble(name) if answering.contains(&name.cluster) && services.status_of(name).is_err());
    for on in tracker.subjects().into_iter().filter(is_gone) {
        tracker.look(&on, rules().map(|rule| applied(&on, (rule, Sign::Clear))), now);
    }
}

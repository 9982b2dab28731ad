//! Searches ensembles, members, nodes and actions by substring. If nothing matches, it assumes a typo and falls back to fuzzy matching.

use std::{collections::BTreeMap, sync::Arc};

use menagerie_i18n::Messages;
use menagerie_model::{EnsembleStatus, Language, action::ActionKind, fleet::search::SearchHit};

const MAX_RESULTS: usize = 20;
const MAX_MEMBER_RESULTS: usize = 8;
/// The minimum Jaro-Winkler similarity (0 to 1) of a fuzzy match.
const MIN_SIMILARITY: f64 = 0.85;
const MIN_FUZZY_CHARS: usize = 4;
/// The minimum length of a term that selects an action.
const MIN_ACTION_CHARS: usize = 3;

/// Returns the results that match every term of `query`, best first.
pub fn search(statuses: &[Arc<EnsembleStatus>], query: &str) -> Vec<SearchHit> {
    let terms: Vec<String> = query.to_lowercase().split_whitespace().map(str::to_owned).collect();
    if terms.is_empty() {
        return Vec::new();
    }
    let mut hits = find_matches(statuses, &terms, substring_score);
    if hits.is_empty() {
        hits = find_matches(statuses, &terms, fuzzy_score);
    }
    hits.sort_by(|(a, _), (b, _)| b.cmp(a));
    hits.truncate(MAX_RESULTS);
    hits.into_iter().map(|(_, hit)| hit).collect()
}

/// A function that scores a term against a name. Zero means no match.
type Scorer = fn(&str, &str) -> u16;

fn find_matches(statuses: &[Arc<EnsembleStatus>], terms: &[String], scorer: Scorer) -> Vec<(u16, SearchHit)> {
    let mut results = find_actions(statuses, terms, scorer);
    let mut nodes: BTreeMap<(&str, &str), u16> = BTreeMap::new();
    let mut members = Vec::new();
    for status in statuses {
        if let Some(score) = ensemble_score(status, terms, scorer) {
            results.push((score, SearchHit::Ensemble { name: status.name.clone(), health: status.health }));
        }
        for member in &status.members {
            let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
            if let Some(node) = node.filter(|node| terms.iter().all(|term| scorer(term, node) > 0)) {
                *nodes.entry((&status.name.cluster, node)).or_default() += 1;
            }
            // A pod's name contains its ensemble's name, so list the pod only if a term matches more than that.
            let is_pod_specific = |term: &String| member.pod.contains(term.as_str()) && !status.name.name.contains(term.as_str());
            if members.len() < MAX_MEMBER_RESULTS
                && terms.iter().any(is_pod_specific)
                && terms.iter().all(|term| scorer(term, &member.pod) > 0)
            {
                let ensemble = status.name.clone();
                let pod = member.pod.clone();
                members.push((90, SearchHit::Member { ensemble, myid: member.myid, pod, node: node.map(str::to_owned) }));
            }
        }
    }
    let node =
        |((cluster, node), members): ((&str, &str), u16)| (60, SearchHit::Node { cluster: cluster.into(), node: node.into(), members });
    results.extend(members);
    results.extend(nodes.into_iter().map(node));
    results
}

/// Returns the mean score of the terms, if all of them match.
fn ensemble_score(status: &EnsembleStatus, terms: &[String], score: Scorer) -> Option<u16> {
    let name = &status.name;
    let best = |term: &String| {
        [&name.name, &name.namespace, &name.cluster].into_iter().map(|part| score(term, part)).max().filter(|score| *score > 0)
    };
    let sum = terms.iter().map(best).try_fold(0, |sum, score| Some(sum + score?))?;
    Some(sum / u16::try_from(terms.len()).unwrap_or(u16::MAX))
}

/// Matches queries such as `restart orders`: one term selects an action, and the others select ensembles.
fn find_actions(statuses: &[Arc<EnsembleStatus>], terms: &[String], scorer: Scorer) -> Vec<(u16, SearchHit)> {
    let action_term = terms.iter().enumerate().find_map(|(index, term)| Some((index, parse_action(term)?)));
    let Some((index, action)) = action_term.filter(|_| terms.len() > 1) else { return Vec::new() };
    let others: Vec<String> = terms.iter().enumerate().filter(|(other, _)| *other != index).map(|(_, term)| term.clone()).collect();
    let to_result = |status: &Arc<EnsembleStatus>| {
        Some((100 + ensemble_score(status, &others, scorer)?, SearchHit::Action { ensemble: status.name.clone(), action }))
    };
    statuses.iter().filter_map(to_result).collect()
}

/// Returns the action whose title starts with `term` in any language.
fn parse_action(term: &str) -> Option<ActionKind> {
    let matches_title = |action: &ActionKind| {
        Language::ALL
            .into_iter()
            .any(|language| (Messages::for_language(language).plan.action_title)(*action).to_lowercase().starts_with(term))
    };
    let is_long = term.chars().count() >= MIN_ACTION_CHARS || !term.is_ascii();
    ActionKind::ALL.into_iter().filter(|action| *action != ActionKind::Create && is_long).find(matches_title)
}

fn substring_score(term: &str, name: &str) -> u16 {
    match name.find(term) {
        None => 0,
        Some(_) if name.len() == term.len() => 100,
        Some(0) => 80,
        Some(index) if name[..index].ends_with(['-', '.', '_']) => 70,
        Some(_) => 50,
    }
}

fn fuzzy_score(term: &str, name: &str) -> u16 {
    let is_similar = |part: &str| strsim::jaro_winkler(term, part) >= MIN_SIMILARITY;
    let is_match = term.chars().count() >= MIN_FUZZY_CHARS && (is_similar(name) || name.split(['-', '.', '_']).any(is_similar));
    substring_score(term, name).max(if is_match { 30 } else { 0 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::status;

    fn search_labels(query: &str) -> Vec<String> {
        let label = |result| match result {
            SearchHit::Action { ensemble, action } => format!("{} {}", action.key(), ensemble.name),
            SearchHit::Ensemble { name, .. } => name.name,
            SearchHit::Member { pod, .. } => format!("pod {pod}"),
            SearchHit::Node { node, .. } => format!("node {node}"),
            SearchHit::Operation { .. } | SearchHit::User { .. } => "not found here".into(),
        };
        let all = ["zk-orders", "zk-payments", "orders-archive"].map(|name| Arc::new(status(name).namespace("shop").status()));
        search(&all, query).into_iter().map(label).collect()
    }

    #[test]
    fn search_requires_all_terms_and_ranks_best_first() {
        assert_eq!(search_labels("orders"), ["orders-archive", "zk-orders"]);
        assert_eq!(search_labels("shop PAY"), ["zk-payments"]);
        assert_eq!(search_labels("nothing"), [""; 0]);
        assert_eq!(search_labels("  "), [""; 0]);
    }

    #[test]
    fn action_and_ensemble_terms_find_the_action() {
        assert_eq!(search_labels("restart payments"), ["restart zk-payments"]);
        assert_eq!(search_labels("zk-payments 重启"), ["restart zk-payments"]);
    }

    #[test]
    fn pod_matches_need_more_than_ensemble_name() {
        assert_eq!(search_labels("zk-payments-1"), ["pod zk-payments-1"]);
    }

    #[test]
    fn mistyped_name_falls_back_to_fuzzy_match() {
        assert_eq!(search_labels("paymnets"), ["zk-payments"]);
    }
}

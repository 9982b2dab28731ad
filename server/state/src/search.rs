//! Searches ensembles, members, nodes and actions by substring. If nothing matches, it assumes a typo and falls back to fuzzy matching.

use std::{collections::BTreeMap, sync::Arc};

use menagerie_i18n::Words;
use menagerie_model::{EnsembleStatus, Language, action::ActionKind, fleet::search::Found};

const MOST: usize = 20;
const MEMBERS: usize = 8;
/// The minimum Jaro-Winkler similarity (0 to 1) of a fuzzy match.
const LIKENESS: f64 = 0.85;
const LETTERS: usize = 4;
/// The minimum length of a term that selects an action.
const NAMES_A_DEED: usize = 3;

/// Returns the results that match every term of `query`, best first.
pub fn search(statuses: &[Arc<EnsembleStatus>], typed: &str) -> Vec<Found> {
    let words: Vec<String> = typed.to_lowercase().split_whitespace().map(str::to_owned).collect();
    if words.is_empty() {
        return Vec::new();
    }
    let mut found = matching(statuses, &words, contained);
    if found.is_empty() {
        found = matching(statuses, &words, alike);
    }
    found.sort_by(|(a, _), (b, _)| b.cmp(a));
    found.truncate(MOST);
    found.into_iter().map(|(_, found)| found).collect()
}

/// A function that scores a term against a name. Zero means no match.
type Fit = fn(&str, &str) -> u16;

fn matching(statuses: &[Arc<EnsembleStatus>], words: &[String], fit: Fit) -> Vec<(u16, Found)> {
    let mut found = deeds(statuses, words, fit);
    let mut nodes: BTreeMap<(&str, &str), u16> = BTreeMap::new();
    let mut members = Vec::new();
    for status in statuses {
        if let Some(score) = ensemble(status, words, fit) {
            found.push((score, Found::Ensemble { name: status.name.clone(), health: status.health }));
        }
        for member in &status.members {
            let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
            if let Some(node) = node.filter(|node| words.iter().all(|word| fit(word, node) > 0)) {
                *nodes.entry((&status.name.cluster, node)).or_default() += 1;
            }
            // A pod's name contains its ensemble's name, so list the pod only if a term matches more than that.
            let is_meant = |word: &String| member.pod.contains(word.as_str()) && !status.name.name.contains(word.as_str());
            if members.len() < MEMBERS && words.iter().any(is_meant) && words.iter().all(|word| fit(word, &member.pod) > 0) {
                let (ensemble, pod) = (status.name.clone(), member.pod.clone());
                members.push((90, Found::Member { ensemble, myid: member.myid, pod, node: node.map(str::to_owned) }));
            }
        }
    }
    let node = |((cluster, node), members): ((&str, &str), u16)| (60, Found::Node { cluster: cluster.into(), node: node.into(), members });
    found.extend(members);
    found.extend(nodes.into_iter().map(node));
    found
}

/// Returns the mean score of the terms, if all of them match.
fn ensemble(status: &EnsembleStatus, words: &[String], fit: Fit) -> Option<u16> {
    let name = &status.name;
    let best =
        |word: &String| [&name.name, &name.namespace, &name.cluster].into_iter().map(|part| fit(word, part)).max().filter(|fit| *fit > 0);
    let sum = words.iter().map(best).try_fold(0, |sum, fit| Some(sum + fit?))?;
    Some(sum / u16::try_from(words.len()).unwrap_or(u16::MAX))
}

/// Matches queries such as `restart orders`: one term selects an action, and the others select ensembles.
fn deeds(statuses: &[Arc<EnsembleStatus>], words: &[String], fit: Fit) -> Vec<(u16, Found)> {
    let named = words.iter().enumerate().find_map(|(at, word)| Some((at, deed(word)?)));
    let Some((at, action)) = named.filter(|_| words.len() > 1) else { return Vec::new() };
    let others: Vec<String> = words.iter().enumerate().filter(|(other, _)| *other != at).map(|(_, word)| word.clone()).collect();
    let found = |status: &Arc<EnsembleStatus>| {
        Some((100 + ensemble(status, &others, fit)?, Found::Action { ensemble: status.name.clone(), action }))
    };
    statuses.iter().filter_map(found).collect()
}

/// Returns the action whose title starts with `term` in any language.
fn deed(word: &str) -> Option<ActionKind> {
    let says =
        |action: &ActionKind| Language::ALL.into_iter().any(|l| (Words::of(l).plan.title_of)(*action).to_lowercase().starts_with(word));
    let is_long = word.chars().count() >= NAMES_A_DEED || !word.is_ascii();
    ActionKind::ALL.into_iter().filter(|action| *action != ActionKind::Create && is_long).find(says)
}

fn contained(word: &str, name: &str) -> u16 {
    match name.find(word) {
        None => 0,
        Some(_) if name.len() == word.len() => 100,
        Some(0) => 80,
        Some(at) if name[..at].ends_with(['-', '.', '_']) => 70,
        Some(_) => 50,
    }
}

fn alike(word: &str, name: &str) -> u16 {
    let is_like = |part: &str| strsim::jaro_winkler(word, part) >= LIKENESS;
    let likes = word.chars().count() >= LETTERS && (is_like(name) || name.split(['-', '.', '_']).any(is_like));
    contained(word, name).max(if likes { 30 } else { 0 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::status;

    fn said(typed: &str) -> Vec<String> {
        let said = |found| match found {
            Found::Action { ensemble, action } => format!("{} {}", action.key(), ensemble.name),
            Found::Ensemble { name, .. } => name.name,
            Found::Member { pod, .. } => format!("pod {pod}"),
            Found::Node { node, .. } => format!("node {node}"),
            Found::Operation { .. } | Found::Person { .. } => "not found here".into(),
        };
        let all = ["zk-orders", "zk-payments", "orders-archive"].map(|name| Arc::new(status(name).namespace("shop").status()));
        search(&all, typed).into_iter().map(said).collect()
    }

    #[test]
    fn search_requires_all_terms_and_ranks_best_first() {
        assert_eq!(said("orders"), ["orders-archive", "zk-orders"]);
        assert_eq!(said("shop PAY"), ["zk-payments"]);
        assert_eq!(said("nothing"), [""; 0]);
        assert_eq!(said("  "), [""; 0]);
    }

    #[test]
    fn action_and_ensemble_terms_find_the_action() {
        assert_eq!(said("restart payments"), ["restart zk-payments"]);
        assert_eq!(said("zk-payments 重启"), ["restart zk-payments"]);
    }

    #[test]
    fn pod_matches_need_more_than_ensemble_name() {
        assert_eq!(said("zk-payments-1"), ["pod zk-payments-1"]);
    }

    #[test]
    fn mistyped_name_falls_back_to_fuzzy_match() {
        assert_eq!(said("paymnets"), ["zk-payments"]);
    }
}

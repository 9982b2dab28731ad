//! Searches ensembles, members and nodes by substring, and pages and actions by title. If nothing
//! matches, it assumes a typo and falls back to fuzzy matching.

mod destinations;

use std::{collections::BTreeMap, sync::Arc};

use menagerie_model::{EnsembleName, EnsembleStatus, znodes::ZnodePath};
use menagerie_view::fleet::search::SearchHit;

const MAX_RESULTS: usize = 20;
const MAX_MEMBER_RESULTS: usize = 8;
// Scores, on the scale of `substring_score`.
const NAMED_POD: u16 = 95;
const MATCHING_POD: u16 = 90;
/// The minimum Jaro-Winkler similarity (0 to 1) of a fuzzy match.
const MIN_SIMILARITY: f64 = 0.85;
const MIN_FUZZY_CHARS: usize = 4;

/// A user's permissions and current place, for a search.
pub struct SearchContext<'a> {
    /// The ensembles that the user can see.
    pub statuses: &'a [Arc<EnsembleStatus>],
    pub clusters: Vec<String>,
    /// The open ensemble, which must be among `statuses`.
    pub ensemble: Option<&'a EnsembleName>,
    /// The selected znode.
    pub path: Option<ZnodePath>,
}

/// Returns the permitted results that match every term of `query`, best first. An empty query gives
/// the open ensemble's pages.
pub fn search(
    context: &SearchContext,
    query: &str,
    is_permitted: impl Fn(&SearchHit) -> bool,
) -> Vec<SearchHit> {
    if let Some(znode) = destinations::znode_at(context, query) {
        return [znode].into_iter().filter(is_permitted).collect();
    }
    // A slash separates terms too, so that a name can be pasted as it is shown.
    let terms: Vec<String> =
        query.to_lowercase().replace('/', " ").split_whitespace().map(str::to_owned).collect();
    if terms.is_empty() {
        return destinations::suggestions(context).filter(is_permitted).collect();
    }
    // The parts of a name such as `logs/zk` aren't titles.
    let is_name = query.contains('/') && !query.contains(char::is_whitespace);
    let find = |scorer: Scorer| {
        let mut hits =
            if is_name { Vec::new() } else { destinations::find(context, &terms, scorer) };
        hits.extend(find_matches(context.statuses, &terms, scorer));
        hits
    };
    let mut hits = find(substring_score);
    if hits.is_empty() {
        hits = find(fuzzy_score);
    }
    hits.sort_by(|(a, _), (b, _)| b.cmp(a));
    select_first(hits.into_iter().map(|(_, hit)| hit).filter(is_permitted))
}

/// Takes the first hits, with so few members that others have room.
fn select_first(hits: impl Iterator<Item = SearchHit>) -> Vec<SearchHit> {
    let mut selected = Vec::new();
    let mut members = 0;
    for hit in hits {
        if matches!(hit, SearchHit::Member { .. }) {
            members += 1;
            if members > MAX_MEMBER_RESULTS {
                continue;
            }
        }
        selected.push(hit);
        if selected.len() == MAX_RESULTS {
            break;
        }
    }
    selected
}

/// A function that scores a term against a name. Zero means no match.
type Scorer = fn(&str, &str) -> u16;

fn find_matches(
    statuses: &[Arc<EnsembleStatus>],
    terms: &[String],
    scorer: Scorer,
) -> Vec<(u16, SearchHit)> {
    let mut results = Vec::new();
    let mut nodes: BTreeMap<(&str, &str), u16> = BTreeMap::new();
    let mut members = Vec::new();
    for status in statuses {
        if let Some(score) = ensemble_score(status, terms, scorer) {
            results.push((
                score,
                SearchHit::Ensemble { name: status.name.clone(), health: status.health },
            ));
        }
        for member in &status.members {
            let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
            if let Some(node) = node
                && terms.iter().all(|term| scorer(term, node) > 0)
            {
                *nodes.entry((&status.name.cluster, node)).or_default() += 1;
            }
            // A pod's name contains its ensemble's name, so list the pod only if a term matches
            // more than that.
            let is_pod_specific = |term: &String| {
                member.pod.contains(term.as_str()) && !status.name.name.contains(term.as_str())
            };
            if terms.iter().any(is_pod_specific)
                && terms.iter().all(|term| scorer(term, &member.pod) > 0)
            {
                let ensemble = status.name.clone();
                let pod = member.pod.clone();
                members.push((
                    if terms.contains(&member.pod) { NAMED_POD } else { MATCHING_POD },
                    SearchHit::Member {
                        ensemble,
                        myid: member.myid,
                        pod,
                        node: node.map(str::to_owned),
                    },
                ));
            }
        }
    }
    results.extend(members);
    for ((cluster, node), members) in nodes {
        results.push((60, SearchHit::Node { cluster: cluster.into(), node: node.into(), members }));
    }
    results
}

/// Returns the mean score of the terms, if all of them match.
fn ensemble_score(status: &EnsembleStatus, terms: &[String], score: Scorer) -> Option<u16> {
    let name = &status.name;
    let mut sum = 0;
    for term in terms {
        let parts = [&name.name, &name.namespace, &name.cluster];
        let best = parts.into_iter().map(|part| score(term, part)).max()?;
        if best == 0 {
            return None;
        }
        sum += best;
    }
    Some(sum / u16::try_from(terms.len()).unwrap_or(u16::MAX))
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
    let is_match = term.chars().count() >= MIN_FUZZY_CHARS
        && (is_similar(name) || name.split(['-', '.', '_']).any(is_similar));
    let score = substring_score(term, name);
    if is_match { score.max(30) } else { score }
}

#[cfg(test)]
mod tests {
    use menagerie_i18n::Messages;
    use menagerie_model::{IntoEnumIterator, Language, VariantArray, actions::ActionKind};
    use menagerie_state::example::status;
    use menagerie_view::{
        fleet::search::{GlobalPage, Subpage},
        znodes::change::action::ZnodeAction,
    };

    use super::*;

    fn search_labels(query: &str) -> Vec<String> {
        labels_from(None, query)
    }

    /// With `path`, searches from that znode of `zk-payments`.
    fn labels_from(path: Option<&str>, query: &str) -> Vec<String> {
        let label = |result| match result {
            SearchHit::Action { ensemble, action } => {
                format!("{} {}", action.into_str(), ensemble.name)
            }
            SearchHit::Ensemble { name, .. } => name.name,
            SearchHit::Member { pod, .. } => format!("pod {pod}"),
            SearchHit::Node { node, .. } => format!("node {node}"),
            SearchHit::Page { page, .. } => format!("{page:?}"),
            SearchHit::Subpage { ensemble, page } => format!("{page:?} {}", ensemble.name),
            SearchHit::Znode { path, action, .. } => {
                format!("{} {path}", action.map_or("open", <&str>::from))
            }
            SearchHit::Operation { .. } | SearchHit::User { .. } => "not found here".into(),
        };
        let all = ["zk-orders", "zk-payments", "orders-archive"]
            .map(|name| Arc::new(status(name).namespace("shop").status()));
        let path = path.map(|path| ZnodePath::parse(path).unwrap());
        let context = SearchContext {
            statuses: &all,
            clusters: vec!["alpha".into()],
            ensemble: path.is_some().then_some(&all[1].name),
            path,
        };
        search(&context, query, |_| true).into_iter().map(label).collect()
    }

    #[test]
    fn search_requires_all_terms_and_ranks_best_first() {
        assert_eq!(search_labels("orders"), ["orders-archive", "zk-orders"]);
        assert_eq!(search_labels("shop PAY"), ["zk-payments"]);
        assert_eq!(search_labels("nothing"), [""; 0]);
        assert_eq!(search_labels("  "), [""; 0]);
    }

    #[test]
    fn pod_with_the_exact_name_comes_before_many_that_contain_it() {
        let names = (0..20).map(|number| format!("a{number}x-zk")).chain(["zk".to_owned()]);
        let all: Vec<_> = names.map(|name| Arc::new(status(&name).status())).collect();
        let context =
            SearchContext { statuses: &all, clusters: vec![], ensemble: None, path: None };

        let hits = search(&context, "zk-1", |_| true);

        assert!(matches!(&hits[0], SearchHit::Member { pod, .. } if pod == "zk-1"), "{hits:?}");
        assert_eq!(hits.len(), MAX_MEMBER_RESULTS);
    }

    #[test]
    fn action_and_ensemble_terms_find_the_action() {
        assert_eq!(search_labels("restart payments"), ["restart zk-payments"]);
        assert_eq!(search_labels("zk-payments 重启"), ["restart zk-payments"]);
    }

    #[test]
    fn every_page_and_action_is_found_by_its_title() {
        for text in Language::iter().map(Messages::for_language) {
            let pages = GlobalPage::VARIANTS
                .iter()
                .map(|page| ((text.destinations.global)(*page).title, format!("{page:?}")));
            let subpages = Subpage::VARIANTS.iter().map(|page| {
                ((text.destinations.subpage)(*page).title, format!("{page:?} zk-payments"))
            });
            let actions = ActionKind::MENU.map(|action| {
                ((text.plan.action_title)(action), format!("{} zk-payments", action.into_str()))
            });
            let changes = ZnodeAction::iter().map(|action| {
                ((text.znode_change.open)(action), format!("{} /app", action.into_str()))
            });
            for (title, expected) in pages.chain(subpages).chain(actions).chain(changes) {
                assert!(labels_from(Some("/app"), title).contains(&expected), "{title}");
            }
        }
    }

    #[test]
    fn open_ensemble_and_znode_rank_first_unless_another_is_named() {
        for (query, first) in [
            ("backup", "Backups zk-payments"),
            ("replace", "replace zk-payments"),
            ("delete", "delete /app"),
            ("restore shop/zk-orders", "Backups zk-orders"),
            ("/App/a b", "open /App/a b"),
            ("", "Connect zk-payments"),
        ] {
            assert_eq!(labels_from(Some("/app"), query)[0], first, "{query}");
        }
        assert_eq!(
            search_labels("timeline"),
            ["Timeline zk-orders", "Timeline zk-payments", "Timeline orders-archive"]
        );
    }

    #[test]
    fn features_are_found_by_everyday_words() {
        for (word, expected) in [
            ("tls", "security zk-payments"),
            ("tls", "Settings zk-payments"),
            ("restore", "restore zk-payments"),
            ("history", "History zk-payments"),
            ("help", "Help"),
        ] {
            assert!(
                labels_from(Some("/app"), word).iter().take(3).any(|label| label == expected),
                "{word}"
            );
        }
    }

    #[test]
    fn pasted_name_is_not_taken_for_a_title() {
        let all =
            ["shop", "logs"].map(|namespace| Arc::new(status("zk").namespace(namespace).status()));
        let context =
            SearchContext { statuses: &all, clusters: Vec::new(), ensemble: None, path: None };
        let hits = search(&context, "logs/zk", |_| true);
        assert!(
            matches!(&hits[0], SearchHit::Ensemble { name, .. } if name.namespace == "logs"),
            "{hits:?}"
        );
    }

    #[test]
    fn forbidden_results_leave_room_for_permitted_ones() {
        let all: Vec<_> = (0..=MAX_RESULTS)
            .map(|number| Arc::new(status(&format!("zk-{number}")).status()))
            .collect();
        let context =
            SearchContext { statuses: &all, clusters: Vec::new(), ensemble: None, path: None };
        let last = SearchHit::Action {
            ensemble: all[MAX_RESULTS].name.clone(),
            action: ActionKind::Restart,
        };
        let hits = search(&context, "restart", |hit| *hit == last);
        assert_eq!(hits, [last]);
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

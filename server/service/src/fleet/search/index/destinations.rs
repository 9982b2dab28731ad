//! Finds pages and actions by their titles in any language. In `restart orders`, the terms that
//! aren't in the title select ensembles.

use menagerie_i18n::{Messages, fleet::destinations::Names};
use menagerie_model::{
    EnsembleName, IntoEnumIterator, Language, actions::ActionKind, znodes::ZnodePath,
};
use menagerie_view::{
    fleet::search::{GlobalPage, SearchHit, Subpage},
    znodes::change::action::ZnodeAction,
};

use super::{Scorer, SearchContext, ensemble_score};

/// The minimum length of a term that selects a title. One Chinese character is enough.
const MIN_TERM_BYTES: usize = 3;

// Scores, on the scale where an ensemble's exact name has 100 and a part of it 50 to 80.
const NAMED_ENSEMBLE: u16 = 100;
const SELECTED_ZNODE: u16 = 96;
const OPEN_ENSEMBLE: u16 = 95;
const GLOBAL_PAGE: u16 = 85;
const ANY_ENSEMBLE: u16 = 20;

pub fn suggestions(context: &SearchContext) -> impl Iterator<Item = SearchHit> + use<> {
    let ensemble = context.ensemble.cloned();
    Subpage::iter()
        .filter_map(move |page| Some(SearchHit::Subpage { ensemble: ensemble.clone()?, page }))
}

/// Returns the open ensemble's znode if the query is a path. Doesn't check that it exists.
pub fn znode_at(context: &SearchContext, query: &str) -> Option<SearchHit> {
    if !query.starts_with('/') {
        return None;
    }
    let ensemble = context.ensemble?.clone();
    Some(SearchHit::Znode { ensemble, path: ZnodePath::parse_input(query).ok()?, action: None })
}

pub fn find(context: &SearchContext, terms: &[String], scorer: Scorer) -> Vec<(u16, SearchHit)> {
    let mut hits = global_pages(context, terms);
    hits.extend(znode_actions(context, terms));
    for page in Subpage::iter() {
        let Some(names) = remaining_terms(terms, |text| (text.destinations.subpage)(page)) else {
            continue;
        };
        hits.extend(
            ensembles(context, &names, scorer)
                .into_iter()
                .map(|(score, ensemble)| (score, SearchHit::Subpage { ensemble, page })),
        );
    }
    for action in ActionKind::MENU {
        let Some(names) = remaining_terms(terms, |text| Names {
            title: (text.plan.action_title)(action),
            keywords: (text.destinations.action)(action),
        }) else {
            continue;
        };
        hits.extend(
            ensembles(context, &names, scorer)
                .into_iter()
                .map(|(score, ensemble)| (score, SearchHit::Action { ensemble, action })),
        );
    }
    hits
}

fn global_pages(context: &SearchContext, terms: &[String]) -> Vec<(u16, SearchHit)> {
    let mut hits = Vec::new();
    for page in GlobalPage::iter() {
        let Some(names) = remaining_terms(terms, |text| (text.destinations.global)(page)) else {
            continue;
        };
        let mut clusters =
            if page.is_per_cluster() { context.clusters.clone() } else { vec![String::new()] };
        clusters.retain(|cluster| names.iter().all(|name| cluster.contains(name.as_str())));
        hits.extend(
            clusters.into_iter().map(|cluster| (GLOBAL_PAGE, SearchHit::Page { page, cluster })),
        );
    }
    hits
}

fn znode_actions(context: &SearchContext, terms: &[String]) -> Vec<(u16, SearchHit)> {
    let (Some(ensemble), Some(path)) = (context.ensemble, &context.path) else { return Vec::new() };
    let mut hits = Vec::new();
    for action in ZnodeAction::iter() {
        let remaining = remaining_terms(terms, |text| Names {
            title: (text.znode_change.open)(action),
            keywords: "znode",
        });
        if remaining.is_some_and(|terms| terms.is_empty()) {
            // "Delete" comes before "Delete children".
            let score = SELECTED_ZNODE + u16::from(action != ZnodeAction::Clear);
            let hit = SearchHit::Znode {
                ensemble: ensemble.clone(),
                path: path.clone(),
                action: Some(action),
            };
            hits.push((score, hit));
        }
    }
    hits
}

/// Returns the ensembles that match `names`, or all if there are none.
fn ensembles(
    context: &SearchContext,
    names: &[String],
    scorer: Scorer,
) -> Vec<(u16, EnsembleName)> {
    let scored = context.statuses.iter().filter_map(|status| {
        let is_open = context.ensemble == Some(&status.name);
        let score = match names {
            [] if is_open => OPEN_ENSEMBLE,
            [] => ANY_ENSEMBLE,
            _ => NAMED_ENSEMBLE + ensemble_score(status, names, scorer)? + u16::from(is_open),
        };
        Some((score, status.name.clone()))
    });
    scored.collect()
}

/// Returns the terms that aren't part of a title or its keywords, or `None` if the query doesn't
/// mention either.
fn remaining_terms(terms: &[String], names: impl Fn(&Messages) -> Names) -> Option<Vec<String>> {
    let names = Language::iter().map(|language| names(Messages::for_language(language)));
    let words: Vec<_> = names.flat_map(|names| [names.title, names.keywords]).collect();
    let words = words.join(" ").to_lowercase();
    let (mentioned, remaining): (Vec<String>, Vec<String>) =
        terms.iter().cloned().partition(|term| is_mentioned(&words, term));
    mentioned.iter().any(|term| term.len() >= MIN_TERM_BYTES).then_some(remaining)
}

fn is_mentioned(words: &str, term: &str) -> bool {
    // Chinese has no spaces between its words.
    if term.is_ascii() {
        words.split(' ').any(|word| word.starts_with(term))
    } else {
        words.contains(term)
    }
}

//! The text and link of a search result, for the search page and the command palette.

use menagerie_model::{EnsembleName, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_view::fleet::search::SearchHit;

use crate::i18n::messages;

#[derive(Clone)]
pub struct SearchRow {
    pub href: String,
    pub label: String,
    pub detail: String,
}

impl SearchRow {
    /// Describes results. `history` holds the recently viewed ensembles.
    pub fn from_hits(hits: Vec<SearchHit>, history: &[EnsembleName]) -> Vec<Self> {
        let to_row = |hit: &SearchHit| Self {
            href: routes::search_result(hit).to_string(),
            label: result_label(hit),
            detail: result_detail(hit),
        };
        recent_first(hits, history).iter().map(to_row).collect()
    }

    pub fn from_recent(name: &EnsembleName) -> Self {
        let detail = format!("{} · {}", messages().search.recent, name.cluster);
        Self {
            href: routes::ensemble(name).to_string(),
            label: format!("{}/{}", name.namespace, name.name),
            detail,
        }
    }
}

/// Moves recently viewed ensembles to the front, unless the results include an action or a page.
fn recent_first(mut results: Vec<SearchHit>, history: &[EnsembleName]) -> Vec<SearchHit> {
    if !results.iter().any(|hit| {
        matches!(
            hit,
            SearchHit::Action { .. }
                | SearchHit::Page { .. }
                | SearchHit::Subpage { .. }
                | SearchHit::Znode { .. }
        )
    }) {
        results.sort_by_key(
            |hit| !matches!(hit, SearchHit::Ensemble { name, .. } if history.contains(name)),
        );
    }
    results
}

fn result_label(result: &SearchHit) -> String {
    match result {
        SearchHit::Action { ensemble, action } => {
            format!(
                "{} {}/{}",
                (messages().plan.action_title)(*action),
                ensemble.namespace,
                ensemble.name
            )
        }
        SearchHit::Ensemble { name, .. } => format!("{}/{}", name.namespace, name.name),
        SearchHit::Member { ensemble, pod, .. } => format!("{}/{pod}", ensemble.namespace),
        SearchHit::Node { node, .. } => node.clone(),
        SearchHit::Operation { row } => {
            format!(
                "{} {}/{}",
                (messages().plan.action_title)(row.action),
                row.ensemble.namespace,
                row.ensemble.name
            )
        }
        SearchHit::User { name } => name.clone(),
        SearchHit::Page { page, .. } => (messages().destinations.global)(*page).title.to_owned(),
        SearchHit::Subpage { ensemble, page } => {
            format!(
                "{} {}/{}",
                (messages().destinations.subpage)(*page).title,
                ensemble.namespace,
                ensemble.name
            )
        }
        SearchHit::Znode { path, action, .. } => {
            format!(
                "{} {}",
                action.map_or(messages().znode_usage.browse, messages().znode_change.open),
                escape_invisible(path.as_str())
            )
        }
    }
}

/// Names the cluster too, because staging and production often have ensembles of the same name.
fn result_detail(result: &SearchHit) -> String {
    let kind = (messages().search.describe)(result);
    let cluster = match result {
        SearchHit::Action { ensemble, .. }
        | SearchHit::Ensemble { name: ensemble, .. }
        | SearchHit::Member { ensemble, .. }
        | SearchHit::Subpage { ensemble, .. } => &ensemble.cluster,
        SearchHit::Operation { row } => &row.ensemble.cluster,
        SearchHit::Page { page, cluster } if page.is_per_cluster() => cluster,
        _ => return kind,
    };
    format!("{kind} · {cluster}")
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Health, actions::ActionKind};

    use super::*;

    #[test]
    fn recent_ensembles_rank_first_without_actions() {
        let ensemble = |name: &str| SearchHit::Ensemble {
            name: EnsembleName::new("alpha", "prod", name),
            health: Health::Healthy,
        };
        let history = [EnsembleName::new("alpha", "prod", "b")];
        assert_eq!(
            recent_first(vec![ensemble("a"), ensemble("b")], &history),
            [ensemble("b"), ensemble("a")]
        );
        let action = SearchHit::Action {
            ensemble: EnsembleName::new("alpha", "prod", "a"),
            action: ActionKind::Restart,
        };
        let with_action = vec![action, ensemble("a"), ensemble("b")];
        assert_eq!(recent_first(with_action.clone(), &history), with_action);
    }
}

//! Searches everything visible to the caller. Ensembles, members and open operations come from
//! memory. Administrators also get accounts and the backups of deleted ensembles, from Postgres.

mod index;

use menagerie_core::{context::RequestContext, error::LogError};
use menagerie_model::{IntoEnumIterator, Verb, znodes::ZnodePath};
use menagerie_view::{
    access::account::UsersQuery,
    fleet::search::{GlobalPage, SearchHit, SearchOrigin, Subpage},
};

use self::index::SearchContext;
use super::FleetService;
use crate::boxed;

/// For each kind that comes from Postgres.
const MAX_STORED_RESULTS: usize = 5;
/// No name is longer than this.
const MAX_QUERY_LEN: usize = 200;

impl FleetService {
    /// Returns the matches, best first. An empty query gives the pages that the caller may open.
    #[boxed]
    pub async fn search(
        &self,
        cx: &RequestContext,
        query: &str,
        origin: &SearchOrigin,
    ) -> Vec<SearchHit> {
        let query: String = query.trim().chars().take(MAX_QUERY_LEN).collect();
        let rights = cx.rights();
        let statuses = self.visible_statuses(&rights.scopes(Verb::View));
        let context = SearchContext {
            statuses: &statuses,
            clusters: self.clusters.iter().map(|cluster| cluster.name().to_owned()).collect(),
            ensemble: statuses
                .iter()
                .map(|status| &status.name)
                .find(|name| name.to_string() == origin.ensemble),
            path: ZnodePath::parse(&origin.path).ok(),
        };
        let has_opensaola = self.has_opensaola(&rights.scopes(Verb::View));
        let is_offered = |hit: &SearchHit| {
            hit.is_permitted(&rights) && (has_opensaola || !hit.needs_opensaola())
        };
        let mut hits = index::search(&context, &query, is_offered);
        if query.is_empty() {
            let pages = GlobalPage::iter().filter(|page| !page.is_per_cluster());
            hits.extend(
                pages
                    .map(|page| SearchHit::Page { page, cluster: String::new() })
                    .filter(is_offered),
            );
            return hits;
        }
        let open = self.open_operations.borrow().clone();
        let ensembles: Vec<_> = hits
            .iter()
            .filter_map(|hit| match hit {
                SearchHit::Ensemble { name, .. } => Some(name),
                _ => None,
            })
            .collect();
        let running = open
            .iter()
            .flat_map(|open| open.values())
            .filter(|row| ensembles.contains(&&row.ensemble));
        let running: Vec<SearchHit> =
            running.map(|row| SearchHit::Operation { row: row.clone() }).collect();
        hits.extend(running);
        if self.backups.is_enabled()
            && let Some(earlier) = self
                .backups
                .list_earlier_backups(cx)
                .await
                .ok_or_debug("could not search the backups")
        {
            let text = query.to_lowercase();
            let names = earlier
                .into_iter()
                .filter(|earlier| !earlier.is_recreated)
                .map(|earlier| earlier.name);
            let found = names.filter(|name| {
                text.split_whitespace().all(|word| format!("{name} backups").contains(word))
            });
            hits.extend(
                found
                    .take(MAX_STORED_RESULTS)
                    .map(|ensemble| SearchHit::Subpage { ensemble, page: Subpage::Backups }),
            );
        }
        if rights.may_somewhere(Verb::Admin)
            && let Some(page) = self
                .access
                .list_users(cx, &UsersQuery { q: query, ..UsersQuery::default() })
                .await
                .ok_or_debug("could not search the users")
        {
            hits.extend(
                page.rows
                    .into_iter()
                    .take(MAX_STORED_RESULTS)
                    .map(|row| SearchHit::User { name: row.name }),
            );
        }
        hits
    }
}

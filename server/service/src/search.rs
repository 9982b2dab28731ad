//! Searches everything visible to the caller. Ensembles, members and open operations come from memory. Administrators also get accounts,
//! from Postgres.

use menagerie_core::context::OpContext;
use menagerie_model::{Verb, access::PeopleQuery, fleet::search::Found};

use super::{Services, plan::verb};

const PEOPLE: usize = 5;
/// No name is longer than this.
const LONGEST: usize = 200;

impl Services {
    /// Returns the matches, best first.
    pub async fn search(&self, cx: &OpContext, typed: &str) -> Vec<Found> {
        let typed: String = typed.trim().chars().take(LONGEST).collect();
        if typed.is_empty() {
            return Vec::new();
        }
        let rights = cx.rights();
        let statuses = self.visible(&rights.scopes(Verb::View));
        let mut found = menagerie_state::search(&statuses, &typed);
        found.retain(|found| !matches!(found, Found::Action { ensemble, action } if !rights.may(verb(*action), ensemble)));
        let open = self.open_operations.borrow().clone();
        let shown: Vec<_> =
            found.iter().filter_map(|found| if let Found::Ensemble { name, .. } = found { Some(name) } else { None }).collect();
        let running = open.iter().flat_map(|open| open.values()).filter(|row| shown.contains(&&row.ensemble));
        let running: Vec<Found> = running.map(|row| Found::Operation { row: row.clone() }).collect();
        found.extend(running);
        if rights.may_somewhere(Verb::Admin)
            && let Ok(page) = self.list_people(cx, &PeopleQuery { q: typed, ..PeopleQuery::default() }).await
        {
            found.extend(page.rows.into_iter().take(PEOPLE).map(|row| Found::Person { name: row.name }));
        }
        found
    }
}

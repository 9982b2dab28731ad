//! URLs of the team pages.

use menagerie_model::access::Scope;
use menagerie_view::self_service::team::{TeamQuery, TeamsQuery};

use crate::{Href, query};

/// Links to the use by team.
pub fn teams() -> Href {
    teams_with(&TeamsQuery::default())
}

/// Links to a search in the use by team, or to a later page of it.
pub fn teams_with(query: &TeamsQuery) -> Href {
    Href(format!("/teams{}", query::suffix(query)))
}

/// Links to the download of the use of the teams that match `search`.
pub fn teams_csv(search: &str) -> Href {
    Href(format!("/api/v1/teams/export.csv{}", query::suffix(&[("q", search)])))
}

/// Links to a team's home page.
pub fn team(scope: &Scope) -> Href {
    team_with(&TeamQuery { scope: scope.to_string(), page: String::new() })
}

/// Links to a page of a team's ensembles.
pub fn team_with(query: &TeamQuery) -> Href {
    Href(format!("/teams/home{}", query::suffix(query)))
}

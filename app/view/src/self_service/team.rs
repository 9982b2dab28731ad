//! Data of the team pages. A team is the scope of a policy.

use menagerie_model::{
    EnsembleName, Health, Maintenance,
    access::Scope,
    self_service::capacity::{Ceilings, Footprint, ScopeUsage},
};
use serde::{Deserialize, Serialize};

use crate::requests::page::RequestsPage;

/// The number of teams, or of a team's ensembles, on one page.
pub const PAGE_SIZE: usize = 50;

/// A team's use against its ceilings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    pub scope: Scope,
    /// Empty if the policy names no team.
    pub name: String,
    pub contact: String,
    pub ceilings: Ceilings,
    pub usage: ScopeUsage,
}

impl Team {
    /// Returns the name, or else the scope.
    pub fn title(&self) -> String {
        if self.name.is_empty() { self.scope.to_string() } else { self.name.clone() }
    }
}

/// One ensemble's share of a team's use.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnsembleUsage {
    pub ensemble: EnsembleName,
    pub state: UsageState,
    pub used: Footprint,
}

/// Why an ensemble counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UsageState {
    Exists(Health, Option<Maintenance>),
    /// Its creation is approved or has begun.
    Reserved,
    /// It was deleted, and its volumes were kept.
    KeptVolumes,
}

/// The URL parameters of the team list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct TeamsQuery {
    /// Part of a team's name or scope.
    pub q: String,
    pub page: String,
}

/// The URL parameters of a team's home page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct TeamQuery {
    pub scope: String,
    /// The page of its ensembles.
    pub page: String,
}

/// One numbered page of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Paged<T> {
    pub rows: Vec<T>,
    /// Starts at 1.
    pub page: usize,
    pub total: usize,
}

impl<T> Paged<T> {
    /// Selects the page with this number, or the nearest one that exists.
    pub fn new(all: Vec<T>, page: &str) -> Self {
        let total = all.len();
        let page = page.parse::<usize>().unwrap_or(1).min(total.div_ceil(PAGE_SIZE)).max(1);
        Self {
            rows: all.into_iter().skip((page - 1) * PAGE_SIZE).take(PAGE_SIZE).collect(),
            page,
            total,
        }
    }
}

/// Use by team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamsPage {
    pub teams: Paged<Team>,
    pub can_onboard: bool,
}

/// A team's home page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TeamPage {
    pub team: Team,
    pub ensembles: Paged<EnsembleUsage>,
    /// The newest open requests.
    pub requests: RequestsPage,
    pub can_create: bool,
    /// Whether a receiver gets the requests and overrides of the whole scope.
    pub has_request_receiver: bool,
    pub can_add_receiver: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_number_falls_back_to_nearest_page() {
        for (total, input, page, rows) in [
            (0, "3", 1, 0),
            (50, "2", 1, 50),
            (51, "2", 2, 1),
            (51, "9", 2, 1),
            (51, "0", 1, 50),
            (51, "x", 1, 50),
        ] {
            let paged = Paged::new(vec![(); total], input);
            assert_eq!(
                (paged.page, paged.rows.len()),
                (page, rows),
                "page {input} of {total} rows"
            );
        }
    }
}

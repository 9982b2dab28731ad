//! Builds the fleet page from ensemble statuses: counts, filters, sorts and paginates. Invalid
//! query values are ignored and never cause an error.

mod filter;
mod order;

use std::{collections::HashMap, hash::Hash, sync::Arc};

use menagerie_i18n::Messages;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, IntoEnumIterator, Language, Timestamp, VariantArray,
    clusters::ClusterState, operations::OperationRow,
};
use menagerie_view::fleet::{Choice, Facets, FleetPage, FleetQuery, FleetRow, PAGE_ROWS, Tally};

use self::filter::Filter;

/// Open operations by ensemble; `None` when they could not be read.
pub type Operations<'a> = Option<&'a HashMap<EnsembleName, OperationRow>>;

/// Builds one page of the fleet from the ensembles that a user may view. The user's other
/// permissions aren't known here.
pub fn page(
    statuses: &[Arc<EnsembleStatus>],
    query: &FleetQuery,
    operations: Operations<'_>,
    clusters: Vec<ClusterState>,
    now: Timestamp,
) -> FleetPage {
    let filter = Filter::from_query(query);
    let mut matched: Vec<&EnsembleStatus> = statuses
        .iter()
        .map(AsRef::as_ref)
        .filter(|status| filter.matches_on_page(status, operations))
        .collect();
    order::sort(&mut matched, query);
    let (page, visible) = paginate(&matched, &query.page);
    FleetPage {
        tally: tally(statuses, operations),
        clusters: with_ensemble_counts(clusters, statuses),
        facets: facets(statuses),
        rows: visible
            .iter()
            .map(|status| with_explanation(row(status, operations), status, now))
            .collect(),
        matched: matched.len() as u32,
        page,
        nearest: if matched.is_empty() { filter.nearest(statuses) } else { None },
        operations_unknown: operations.is_none(),
        has_role: true,
        can_create: true,
        can_change: true,
        now,
    }
}

/// Returns the rows after `name`, ordered by name, and the total number of matches.
///
/// Paging by name never skips or repeats a row, even if the fleet changes between pages.
pub fn rows_after<'a>(
    statuses: impl Iterator<Item = &'a Arc<EnsembleStatus>>,
    query: &FleetQuery,
    operations: Operations<'_>,
    name: Option<&EnsembleName>,
    limit: usize,
) -> (Vec<FleetRow>, usize) {
    let filter = Filter::from_query(query);
    let mut rows = Vec::new();
    let mut matched = 0;
    for status in statuses.filter(|status| filter.matches(status, operations)) {
        matched += 1;
        if rows.len() < limit && name.is_none_or(|name| status.name > *name) {
            rows.push(row(status, operations));
        }
    }
    (rows, matched)
}

/// Builds an ensemble's row in the fleet table.
pub fn row(status: &EnsembleStatus, operations: Operations<'_>) -> FleetRow {
    FleetRow {
        name: status.name.clone(),
        health: status.health,
        since: status.since,
        maintenance: status.maintenance,
        quorum_bar: status.quorum_bar.clone(),
        survives: fault_tolerance(status),
        lag: status.lag,
        driver: status.driver,
        version: status.version.clone(),
        znodes: status.znodes,
        clients: status.clients,
        summary: Default::default(),
        operation: operation_of(status, operations).cloned(),
    }
}

/// Adds the two worst findings to the row of an ensemble that needs attention or is stopped.
fn with_explanation(row: FleetRow, status: &EnsembleStatus, now: Timestamp) -> FleetRow {
    if !row.needs_attention() && row.health != Health::Stopped {
        return row;
    }
    let worst: Vec<_> = status.causes().take(2).collect();
    let summary = std::array::from_fn(|index| {
        let text = Messages::for_language(Language::VARIANTS[index]);
        text.finding.join_facts(&worst, now)
    });
    FleetRow { summary, ..row }
}

/// Counts all ensembles by health, ignoring filters.
pub fn tally(statuses: &[Arc<EnsembleStatus>], operations: Operations<'_>) -> Tally {
    let mut tally = Tally { all: statuses.len() as u32, ..Tally::default() };
    for status in statuses {
        for (count, health) in tally.by_health.iter_mut().zip(Health::iter()) {
            *count += u32::from(status.health == health && status.maintenance.is_none());
        }
        tally.changing += u32::from(is_changing(status, operations));
    }
    tally
}

/// Fills in the number of ensembles in each cluster.
pub fn with_ensemble_counts(
    mut clusters: Vec<ClusterState>,
    statuses: &[Arc<EnsembleStatus>],
) -> Vec<ClusterState> {
    for cluster in &mut clusters {
        cluster.ensembles =
            statuses.iter().filter(|status| status.name.cluster == cluster.name).count() as u32;
    }
    clusters
}

/// Returns how many voters the ensemble can lose, or `None` if it has no quorum or its health is
/// unknown.
fn fault_tolerance(status: &EnsembleStatus) -> Option<u16> {
    match status.health {
        Health::Unknown | Health::NoQuorum | Health::Stopped => None,
        Health::AtRisk | Health::Degraded | Health::Healthy => status.fault_tolerance(),
    }
}

fn is_changing(status: &EnsembleStatus, operations: Operations<'_>) -> bool {
    status.maintenance.is_some() || operation_of(status, operations).is_some()
}

fn operation_of<'a>(
    status: &EnsembleStatus,
    operations: Operations<'a>,
) -> Option<&'a OperationRow> {
    operations?.get(&status.name)
}

/// Returns the requested page, clamped to the last one. Anything but a positive number selects the
/// first.
fn paginate<'a, 'b>(
    matched: &'b [&'a EnsembleStatus],
    page: &str,
) -> (u32, &'b [&'a EnsembleStatus]) {
    let size = PAGE_ROWS as usize;
    let last = matched.len().div_ceil(size).max(1);
    let page = page.parse::<usize>().unwrap_or(1).clamp(1, last);
    let from = (page - 1) * size;
    (page as u32, &matched[from..matched.len().min(from + size)])
}

fn facets(statuses: &[Arc<EnsembleStatus>]) -> Facets {
    let all = || statuses.iter().map(AsRef::as_ref);
    Facets {
        namespaces: choices(all().map(|status| status.name.namespace.as_str()), str::to_owned),
        drivers: choices(all().map(|status| status.driver.into_str()), str::to_owned),
        versions: choices(all().filter_map(|status| status.version.as_deref()), str::to_owned),
        sizes: choices(all().map(|status| status.quorum.voters), |voters| voters.to_string()),
    }
}

/// Returns each distinct value with its count. Values are counted before they are copied, because
/// there are thousands and few are distinct.
fn choices<T: Eq + Hash>(
    values: impl Iterator<Item = T>,
    to_label: impl Fn(T) -> String,
) -> Vec<Choice> {
    let mut counts: HashMap<T, u32> = HashMap::new();
    for value in values {
        *counts.entry(value).or_default() += 1;
    }
    let mut choices: Vec<Choice> =
        counts.into_iter().map(|(value, count)| Choice { value: to_label(value), count }).collect();
    choices.sort_by(|a, b| order::cmp_natural(&a.value, &b.value));
    choices
}

#[cfg(test)]
mod tests;

//! Sorts the fleet's rows. Unknown values come last in both directions, and ties are ordered by
//! name.

use std::cmp::Ordering;

use menagerie_model::{EnsembleStatus, Health};
use menagerie_view::fleet::{FleetQuery, Sort};

/// Sorts by the column and direction in the query.
pub fn sort(rows: &mut [&EnsembleStatus], query: &FleetQuery) {
    let column = Sort::from_key(&query.sort);
    let descending = match query.dir.as_str() {
        "asc" => false,
        "desc" => true,
        _ => column.is_descending(),
    };
    rows.sort_by(|a, b| cmp_column(column, descending, a, b).then_with(|| a.name.cmp(&b.name)));
}

fn cmp_column(column: Sort, descending: bool, a: &EnsembleStatus, b: &EnsembleStatus) -> Ordering {
    match column {
        Sort::Health => reverse_if(health_rank(a).cmp(&health_rank(b)), descending),
        Sort::Name => reverse_if(a.name.cmp(&b.name), descending),
        Sort::Survives => {
            cmp_optional(super::fault_tolerance(a), super::fault_tolerance(b), descending)
        }
        Sort::Lag => cmp_optional(a.lag, b.lag, descending),
        Sort::Cluster => reverse_if(a.name.cluster.cmp(&b.name.cluster), descending),
        Sort::Version => cmp_optional(
            a.version.as_deref().map(natural_key),
            b.version.as_deref().map(natural_key),
            descending,
        ),
        Sort::Znodes => cmp_optional(a.znodes, b.znodes, descending),
        Sort::Clients => cmp_optional(a.clients, b.clients, descending),
        Sort::Since => reverse_if(a.since.cmp(&b.since), descending),
    }
}

fn cmp_optional<T: Ord>(a: Option<T>, b: Option<T>, descending: bool) -> Ordering {
    match (a, b) {
        (Some(a), Some(b)) => reverse_if(a.cmp(&b), descending),
        (a, b) => b.is_some().cmp(&a.is_some()),
    }
}

/// Returns the sort key for health. Ensembles in maintenance come just before healthy ones.
fn health_rank(status: &EnsembleStatus) -> (Health, bool) {
    if status.maintenance.is_some() { (Health::Healthy, false) } else { (status.health, true) }
}

fn reverse_if(order: Ordering, descending: bool) -> Ordering {
    if descending { order.reverse() } else { order }
}

/// Compares dot-separated parts, numerically where possible: `3.9.4` before `3.10.0`, and `3`
/// before `11`.
pub fn cmp_natural(a: &str, b: &str) -> Ordering {
    natural_key(a).cmp(&natural_key(b))
}

fn natural_key(text: &str) -> Vec<(u64, &str)> {
    text.split('.').map(|part| (part.parse().unwrap_or(u64::MAX), part)).collect()
}

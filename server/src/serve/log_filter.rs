//! Keeps `log.filter` working with the module paths of earlier releases.
//!
//! A message's target is its module path, and filters select targets by prefix. So a module that
//! logs needs an entry in [`MOVED`] when it is moved or renamed.

use std::iter::once;

/// The module paths of the time when the server was one crate, each with its path after that.
/// Submodules follow their parent unless they have an entry.
const SPLIT: &[(&str, &str)] = &[
    ("server::cluster", "menagerie_kubernetes"),
    ("server::cluster::access::fault", "menagerie_kubernetes::access::errors"),
    ("server::cluster::before", "menagerie_kubernetes::preflight"),
    ("server::cluster::door", "menagerie_kubernetes::connect"),
    ("server::cluster::feed", "menagerie_kubernetes::watcher"),
    ("server::cluster::permissions::ask", "menagerie_kubernetes::permissions::review"),
    ("server::company", "menagerie_integrations::oidc"),
    ("server::context", "menagerie_core::context"),
    ("server::http::api", "menagerie_api"),
    ("server::http::guard", "menagerie_middleware::guard"),
    ("server::http::listener", "menagerie_middleware::listener"),
    ("server::http::page_files", "server::http::assets"),
    ("server::http::session", "menagerie_middleware::session"),
    ("server::http::trace", "menagerie_middleware::trace"),
    ("server::notify", "menagerie_integrations::notify"),
    ("server::service", "menagerie_service"),
    ("server::service::account::company", "menagerie_service::account::oidc"),
    ("server::service::backup::make", "menagerie_service::backup::create"),
    ("server::service::recorded", "menagerie_service::audited"),
    ("server::store", "menagerie_store"),
    ("server::task", "menagerie_tasks"),
    ("server::task::alerts::tell", "menagerie_tasks::alerts::notify"),
    ("server::task::committed", "menagerie_tasks::committed_config"),
    ("server::task::company", "menagerie_tasks::oidc"),
    ("server::task::doubts", "menagerie_tasks::candidates"),
    ("server::task::engine::alone", "menagerie_tasks::engine::cluster_lease"),
    ("server::task::engine::held", "menagerie_tasks::engine::data_loss"),
    ("server::task::engine::hold", "menagerie_tasks::engine::heartbeat"),
    ("server::task::engine::served", "menagerie_tasks::engine::last_known_good"),
    ("server::task::engine::settle", "menagerie_tasks::engine::outcome"),
    ("server::task::last_words", "menagerie_tasks::crash_log"),
];

/// Released module paths of the crates, each with today's path. Submodules follow their parent.
const MOVED: &[(&str, &str)] = &[
    ("server::http::sign_in", "server::http::access::sign_in"),
    ("menagerie_api::audit_export", "menagerie_api::audit::export"),
    ("menagerie_api::znode_records", "menagerie_api::znodes::records"),
    ("menagerie_integrations::notify", "menagerie_notify"),
    ("menagerie_kubernetes::access", "menagerie_kubernetes::clusters::access"),
    ("menagerie_service::account", "menagerie_service::access::account"),
    ("menagerie_service::agreement", "menagerie_service::ensemble::agreement"),
    ("menagerie_service::audited", "menagerie_service::audit::audited"),
    ("menagerie_service::backup", "menagerie_service::backups"),
    ("menagerie_service::objects", "menagerie_service::fleet::objects"),
    ("menagerie_service::operation", "menagerie_service::operations"),
    ("menagerie_service::request", "menagerie_service::requests"),
    ("menagerie_service::znode", "menagerie_service::znodes"),
    ("menagerie_tasks::access", "menagerie_tasks::access::cache"),
    ("menagerie_tasks::actions", "menagerie_tasks::opensaola"),
    ("menagerie_tasks::added_clusters", "menagerie_tasks::clusters::added"),
    ("menagerie_tasks::agreement", "menagerie_tasks::ensemble::agreement"),
    ("menagerie_tasks::candidates", "menagerie_tasks::clusters::candidates"),
    ("menagerie_tasks::certificates", "menagerie_tasks::ensemble::certificates"),
    ("menagerie_tasks::committed_config", "menagerie_tasks::ensemble::committed_config"),
    ("menagerie_tasks::crash_log", "menagerie_tasks::ensemble::crash_log"),
    ("menagerie_tasks::engine", "menagerie_engine"),
    ("menagerie_tasks::events", "menagerie_tasks::alerts::events"),
    ("menagerie_tasks::formed", "menagerie_tasks::ensemble::formed"),
    ("menagerie_tasks::history", "menagerie_tasks::timeline"),
    ("menagerie_tasks::notes", "menagerie_tasks::fleet"),
    ("menagerie_tasks::oidc", "menagerie_tasks::access::oidc"),
    ("menagerie_tasks::open_operations", "menagerie_tasks::operations"),
    ("menagerie_tasks::pod_usage", "menagerie_tasks::ensemble::pod_usage"),
    ("menagerie_tasks::probe", "menagerie_tasks::ensemble::probe"),
    ("menagerie_tasks::recreations", "menagerie_tasks::ensemble::recreations"),
    ("menagerie_tasks::usage", "menagerie_tasks::znodes"),
];

/// Adds directives for today's paths to those that name released paths.
pub(super) fn with_moved_modules(filter: &str) -> String {
    // `menagerie` has never selected a message, but is a prefix of today's crate names.
    let original = filter.split(',').filter(|directive| split_target(directive).0 != "menagerie");
    let mut directives: Vec<(&str, &str)> = original.clone().map(split_target).collect();
    // Of two directives for one target the later wins, so the more specific one must come last.
    directives.sort_by_key(|(target, _)| target.len());

    let mut translated = Vec::new();
    for (target, rest) in &directives {
        let is_free = |path: &String| {
            target.starts_with("menagerie_") || !is_named_directly(path, &directives)
        };
        let paths = split_paths(target)
            .into_iter()
            .filter(is_free)
            .flat_map(|path| moved_paths(&path))
            .filter(is_free);
        translated.extend(paths.map(|path| format!("{path}{rest}")));
    }
    translated.extend(original.map(str::to_owned));
    translated.join(",")
}

/// Splits `target[span]=level` after the target, which may be empty.
fn split_target(directive: &str) -> (&str, &str) {
    let directive = directive.trim();
    directive.split_at(directive.find(['[', '=']).unwrap_or(directive.len()))
}

/// Returns the prefixes in the crates for the modules that a prefix selected. One that names a
/// crate stays as it is.
fn split_paths(target: &str) -> Vec<String> {
    if target.is_empty() {
        return Vec::new();
    }
    let ancestors = SPLIT
        .iter()
        .filter_map(|(released, current)| Some((current, target.strip_prefix(released)?)));
    let nearest = ancestors
        .min_by_key(|(_, rest)| rest.len())
        .map_or_else(|| target.to_owned(), |(current, rest)| format!("{current}{rest}"));
    let descendants = SPLIT.iter().filter(|(released, _)| released.starts_with(target));
    once(nearest).chain(descendants.map(|(_, current)| (*current).to_owned())).collect()
}

/// Returns today's prefixes for the modules that a prefix in the crates selected.
fn moved_paths(path: &str) -> Vec<String> {
    let follow = |(released, current): &(&str, &str)| {
        let rest =
            path.strip_prefix(released).filter(|rest| rest.is_empty() || rest.starts_with("::"))?;
        Some(format!("{current}{rest}"))
    };
    let own = MOVED.iter().rev().find_map(follow).unwrap_or_else(|| path.to_owned());
    let departed = MOVED
        .iter()
        .filter(|(released, current)| released.starts_with(path) && !current.starts_with(&own));
    departed.map(|(_, current)| (*current).to_owned()).chain(once(own.clone())).collect()
}

/// Returns whether a directive with one of today's crate names covers the path. Such a directive
/// wins over translated ones.
fn is_named_directly(path: &str, directives: &[(&str, &str)]) -> bool {
    directives
        .iter()
        .any(|(target, _)| target.starts_with("menagerie_") && path.starts_with(target))
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, path::Path};

    use tracing::Level;
    use tracing_subscriber::{EnvFilter, filter::Targets};

    use super::*;

    /// Returns the released and the current target of each module that logs.
    fn targets() -> impl Iterator<Item = (&'static str, &'static str)> {
        include_str!("../../tests/golden/log_targets.txt")
            .lines()
            .map(|line| line.split_once(' ').unwrap())
    }

    /// Parses a filter as the server does, into a form that can be queried.
    fn parse(filter: &str) -> Targets {
        EnvFilter::try_new(filter).unwrap().to_string().parse().unwrap()
    }

    #[test]
    fn released_filters_select_the_same_modules() {
        let mut prefixes = BTreeSet::from(["menagerie"]);
        for (released, _) in targets().filter(|(released, _)| released.starts_with("server")) {
            prefixes.insert(released);
            prefixes.extend(released.match_indices("::").map(|(end, _)| &released[..end]));
        }
        for prefix in prefixes {
            for filter in [
                format!("warn,{prefix}=debug"),
                format!("{prefix}=off,server=info"),
                format!("error,{prefix},server::task=warn"),
            ] {
                let before = parse(&filter);
                let after = parse(&with_moved_modules(&filter));
                for (released, current) in
                    targets().filter(|(released, _)| released.starts_with("server"))
                {
                    let expected = before.would_enable(released, &Level::INFO);
                    assert_eq!(
                        after.would_enable(current, &Level::INFO),
                        expected,
                        "{filter}: {released}"
                    );
                }
            }
        }
    }

    #[test]
    fn paths_of_the_crates_still_select_their_modules() {
        for (released, current) in
            targets().filter(|(released, _)| released.starts_with("menagerie_"))
        {
            let prefixes =
                released.match_indices("::").map(|(end, _)| &released[..end]).chain([released]);
            for prefix in prefixes {
                let selects = |filter: String| {
                    parse(&with_moved_modules(&filter)).would_enable(current, &Level::INFO)
                };
                assert!(selects(format!("warn,{prefix}=debug")), "{prefix}: {current}");
                assert!(!selects(format!("info,{prefix}=off")), "{prefix}: {current}");
                assert!(selects(format!("{prefix}=off,{released}=info")), "{prefix}: {current}");
            }
        }
    }

    #[test]
    fn current_paths_win_over_released_ones() {
        let filter = parse(&with_moved_modules("server=warn,menagerie_tasks=info"));
        for (_, current) in targets() {
            assert_eq!(
                filter.would_enable(current, &Level::INFO),
                current.starts_with("menagerie_tasks") || current.starts_with("menagerie_engine"),
                "{current}"
            );
        }
    }

    #[test]
    fn listed_modules_exist() {
        // This target is set explicitly.
        for (_, current) in targets().filter(|(_, current)| *current != "server::http::problem") {
            let (name, module) = current.split_once("::").unwrap_or((current, "lib"));
            let file = format!(
                "{}/src/{}.rs",
                name.strip_prefix("menagerie_").unwrap_or("."),
                module.replace("::", "/")
            );
            assert!(
                Path::new(&file).exists(),
                "{current} has moved: update MOVED and tests/golden/log_targets.txt"
            );
        }
    }
}

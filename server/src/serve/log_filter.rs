//! Keeps `log.filter` working with the module paths of earlier releases.
//!
//! A message's target is its module path, and filters select targets by prefix. So a module that logs needs an entry in [`MOVED`] when it
//! is moved or renamed.

/// Released module paths, each with today's path. Submodules follow their parent unless they have an entry.
const MOVED: &[(&str, &str)] = &[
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

/// Adds directives for today's paths to those that name released paths.
pub(super) fn with_moved_modules(filter: &str) -> String {
    // `menagerie` has never selected a message, but is a prefix of today's crate names.
    let original = filter.split(',').filter(|directive| split_target(directive).0 != "menagerie");
    let mut directives: Vec<(&str, &str)> = original.clone().map(split_target).collect();
    // Of two directives for one target the later wins, so the more specific one must come last.
    directives.sort_by_key(|(target, _)| target.len());

    let mut translated = Vec::new();
    for (target, rest) in &directives {
        let paths = current_paths(target).filter(|path| !is_named_directly(path, &directives));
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

/// Returns today's prefixes for the modules that a released prefix selected.
fn current_paths(target: &str) -> impl Iterator<Item = String> {
    let ancestors = MOVED.iter().filter_map(|(released, current)| Some((current, target.strip_prefix(released)?)));
    let nearest = ancestors.min_by_key(|(_, rest)| rest.len()).map(|(current, rest)| format!("{current}{rest}"));
    let descendants = MOVED.iter().filter(move |(released, _)| !target.is_empty() && released.starts_with(target));
    nearest.into_iter().chain(descendants.map(|(_, current)| (*current).to_owned()))
}

/// Returns whether a directive with one of today's crate names covers the path. Such a directive wins over translated ones.
fn is_named_directly(path: &str, directives: &[(&str, &str)]) -> bool {
    directives.iter().any(|(target, _)| target.starts_with("menagerie_") && path.starts_with(target))
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeSet, path::Path};

    use tracing::Level;
    use tracing_subscriber::{EnvFilter, filter::Targets};

    use super::*;

    /// Returns the released and the current target of each module that logs.
    fn targets() -> impl Iterator<Item = (&'static str, &'static str)> {
        include_str!("../../tests/golden/log_targets.txt").lines().map(|line| line.split_once(' ').unwrap())
    }

    /// Parses a filter as the server does, into a form that can be queried.
    fn parse(filter: &str) -> Targets {
        EnvFilter::try_new(filter).unwrap().to_string().parse().unwrap()
    }

    #[test]
    fn released_filters_select_the_same_modules() {
        let mut prefixes = BTreeSet::from(["menagerie"]);
        for (released, _) in targets() {
            prefixes.insert(released);
            prefixes.extend(released.match_indices("::").map(|(end, _)| &released[..end]));
        }
        for prefix in prefixes {
            for filter in [format!("warn,{prefix}=debug"), format!("{prefix}=off,server=info"), format!("error,{prefix},server::task=warn")]
            {
                let before = parse(&filter);
                let after = parse(&with_moved_modules(&filter));
                for (released, current) in targets() {
                    let expected = before.would_enable(released, &Level::INFO);
                    assert_eq!(after.would_enable(current, &Level::INFO), expected, "{filter}: {released}");
                }
            }
        }
    }

    #[test]
    fn current_paths_win_over_released_ones() {
        let filter = parse(&with_moved_modules("server=warn,menagerie_tasks=info"));
        for (_, current) in targets() {
            assert_eq!(filter.would_enable(current, &Level::INFO), current.starts_with("menagerie_tasks"), "{current}");
        }
    }

    #[test]
    fn listed_modules_exist() {
        // This target is set explicitly.
        for (_, current) in targets().filter(|(_, current)| *current != "server::http::problem") {
            let (name, module) = current.split_once("::").unwrap_or((current, "lib"));
            let file = format!("{}/src/{}.rs", name.strip_prefix("menagerie_").unwrap_or("."), module.replace("::", "/"));
            assert!(Path::new(&file).exists(), "{current} has moved: update MOVED and tests/golden/log_targets.txt");
        }
    }
}

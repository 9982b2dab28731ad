//! Makes the target `server` in `log.filter` stand for all of Menagerie.

/// The start of the name of every crate but `server`. Filters select targets by prefix.
const CRATE_PREFIX: &str = "menagerie_";

/// Repeats each directive for `server` for the other crates. One that names a crate is more
/// specific, and so still wins.
pub(super) fn with_all_crates(filter: &str) -> String {
    let mut directives = Vec::new();
    for directive in filter.split(',') {
        if let Some(rest) = directive.trim().strip_prefix("server")
            && (rest.is_empty() || rest.starts_with(['=', '[']))
        {
            directives.push(format!("{CRATE_PREFIX}{rest}"));
        }
        directives.push(directive.to_owned());
    }
    directives.join(",")
}

#[cfg(test)]
mod tests {
    use tracing::Level;
    use tracing_subscriber::{EnvFilter, filter::Targets};

    use super::*;

    #[test]
    fn server_covers_every_crate_that_no_other_directive_names() {
        for (filter, target, expected) in [
            ("warn,server=debug", "server::http", true),
            ("warn,server=debug", "menagerie_engine::restore", true),
            ("warn,server", "menagerie_tasks", true),
            ("warn,server=debug", "kube_runtime", false),
            ("debug,server=off", "menagerie_store", false),
            ("warn,menagerie_engine=debug", "menagerie_engine", true),
            ("menagerie_engine=off,server=debug", "menagerie_engine", false),
            ("server=warn,menagerie_tasks=debug", "menagerie_tasks::backups", true),
            ("warn,server::http=debug", "menagerie_api", false),
        ] {
            let parsed = EnvFilter::try_new(with_all_crates(filter)).unwrap();
            let targets: Targets = parsed.to_string().parse().unwrap();
            assert_eq!(targets.would_enable(target, &Level::DEBUG), expected, "{filter}: {target}");
        }
    }
}

//! Parses container image references. Never contacts a registry.

/// Splits an image into repository and tag. The tag defaults to `latest`, and a port counts as part
/// of the registry.
pub fn split(image: &str) -> (&str, &str) {
    match image.rsplit_once(':') {
        Some((repository, tag)) if !tag.contains('/') => (repository, tag),
        _ => (image, "latest"),
    }
}

/// Returns what precedes the tag.
pub fn repository(image: &str) -> &str {
    let (repository, _) = split(image);
    repository
}

/// Returns the tag, without a digest that follows it.
pub fn tag(image: &str) -> &str {
    let (_, tag) = split(without_digest(image));
    tag
}

fn without_digest(image: &str) -> &str {
    image.split_once('@').map_or(image, |(name, _)| name)
}

/// Returns the last component of the repository.
fn short_name(image: &str) -> Option<&str> {
    repository(without_digest(image)).rsplit('/').next()
}

/// Returns whether admission may have made `actual` of `declared`, by adding a digest or by
/// redirecting it to a mirror.
pub fn may_stand_for(actual: &str, declared: &str) -> bool {
    let has_only_digest =
        actual.contains('@') && repository(without_digest(actual)) == without_digest(actual);
    short_name(actual) == short_name(declared) && (has_only_digest || tag(actual) == tag(declared))
}

/// Returns the first component if it is a host, otherwise `docker.io`.
pub fn registry(image: &str) -> &str {
    let host = image.split_once('/').map(|(host, _)| host);
    host.filter(|host| host.contains(['.', ':']) || *host == "localhost").unwrap_or("docker.io")
}

/// Returns the full name that a node reports, adding the default registry, `library` and tag if
/// omitted.
pub fn canonical(image: &str) -> String {
    let has_version = image.contains('@') || image != repository(image);
    let tag = if has_version { "" } else { ":latest" };
    let host = registry(image);
    match image.strip_prefix(host).and_then(|rest| rest.strip_prefix('/')) {
        Some(_) => format!("{image}{tag}"),
        None if image.contains('/') => format!("{host}/{image}{tag}"),
        None => format!("{host}/library/{image}{tag}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn canonical_name_adds_defaults() {
        for (image, host, name) in [
            ("zookeeper", "docker.io", "docker.io/library/zookeeper:latest"),
            ("zookeeper:3.9.4", "docker.io", "docker.io/library/zookeeper:3.9.4"),
            ("pravega/zookeeper:0.2.15", "docker.io", "docker.io/pravega/zookeeper:0.2.15"),
            ("docker.io/library/zookeeper:3.9.4", "docker.io", "docker.io/library/zookeeper:3.9.4"),
            ("registry:5000/zookeeper", "registry:5000", "registry:5000/zookeeper:latest"),
            ("quay.io/x/zookeeper@sha256:12", "quay.io", "quay.io/x/zookeeper@sha256:12"),
        ] {
            assert_eq!((registry(image), canonical(image).as_str()), (host, name), "{image}");
        }
    }

    #[test]
    fn rewritten_image_keeps_its_name_and_tag() {
        for actual in [
            "zookeeper:3.9.4",
            "zookeeper:3.9.4@sha256:12",
            "mirror:5000/hub/library/zookeeper:3.9.4",
            "zookeeper@sha256:12",
        ] {
            assert!(may_stand_for(actual, "docker.io/library/zookeeper:3.9.4"), "{actual}");
        }
        for actual in
            ["zookeeper:3.8.6", "zookeeper:3.8.6@sha256:12", "zookeeper", "exporter:3.9.4"]
        {
            assert!(!may_stand_for(actual, "docker.io/library/zookeeper:3.9.4"), "{actual}");
        }
    }

    #[test]
    fn registry_port_is_not_a_tag() {
        assert_eq!(
            split("registry:5000/pravega/zookeeper:0.2.15"),
            ("registry:5000/pravega/zookeeper", "0.2.15")
        );
        assert_eq!(
            split("registry:5000/pravega/zookeeper"),
            ("registry:5000/pravega/zookeeper", "latest")
        );
    }
}

//! Infers a server's data and log directories before it has been polled, from its image's start
//! script or its operator's configuration. They stay unknown if custom configuration could override
//! them.

use menagerie_core::observed::Directories;
use menagerie_model::{ensemble::driver::DriverKind, kubernetes::image::split};

use super::{Container, layout::variable};
use crate::flags;

/// The variables that set the directories in the official image and Bitnami's.
const DATA_DIR_VAR: &str = "ZOO_DATA_DIR";
const LOG_DIR_VAR: &str = "ZOO_DATA_LOG_DIR";

/// An image whose start script is known.
struct KnownImage {
    /// Tests whether a repository name refers to this image.
    matches: fn(&str) -> bool,
    data: &'static str,
    /// The transaction log directory, if it differs from `data`.
    log: Option<&'static str>,
    /// Variables that override the directories.
    variables: &'static [&'static str],
    /// Configuration directories. A mount there may override the defaults.
    config_dirs: &'static [&'static str],
    /// Whether a custom `command` bypasses the start script that writes the configuration.
    needs_entrypoint: bool,
    /// Directories that the image declares as volumes. They shadow mounts on parent directories and
    /// are lost with the container.
    volumes: &'static [&'static str],
}

const OFFICIAL: KnownImage = KnownImage {
    matches: |name| name == "zookeeper" || name.ends_with("library/zookeeper"),
    data: "/data",
    log: Some("/datalog"),
    variables: &[DATA_DIR_VAR, LOG_DIR_VAR],
    config_dirs: &["/conf"],
    needs_entrypoint: true,
    volumes: &["/data", "/datalog", "/logs"],
};

const IMAGES: [KnownImage; 5] = [
    OFFICIAL,
    KnownImage {
        matches: |name| name.contains("bitnami") && name.ends_with("/zookeeper"),
        data: "/bitnami/zookeeper/data",
        log: None,
        variables: &[LOG_DIR_VAR],
        config_dirs: &["/opt/bitnami/zookeeper/conf", "/bitnami/zookeeper/conf"],
        needs_entrypoint: false,
        volumes: &[],
    },
    KnownImage {
        matches: |name| name.ends_with("cp-zookeeper"),
        data: "/var/lib/zookeeper/data",
        log: Some("/var/lib/zookeeper/log"),
        variables: &[],
        config_dirs: &["/etc/kafka", "/etc/confluent"],
        needs_entrypoint: false,
        volumes: &["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"],
    },
    KnownImage {
        matches: |name| name.ends_with("pravega/zookeeper"),
        data: "/data",
        log: None,
        variables: &[],
        config_dirs: &[],
        needs_entrypoint: false,
        volumes: &["/data"],
    },
    KnownImage {
        matches: |name| name.contains("stackable") && name.ends_with("/zookeeper"),
        data: "/stackable/data",
        log: None,
        variables: &[],
        config_dirs: &[],
        needs_entrypoint: false,
        volumes: &[],
    },
];

/// Infers where the server writes. Operators and Menagerie generate the configuration, so their
/// directories are fixed.
pub(super) fn infer(
    container: &Container,
    driver: DriverKind,
    is_managed: bool,
) -> Option<Directories> {
    match driver {
        DriverKind::Pravega | DriverKind::OpenSaola => return Some(Directories::single("/data")),
        DriverKind::Stackable => return Some(Directories::single("/stackable/data")),
        _ if is_managed => {
            let data = variable(container, flags::DATA_DIR_VAR).unwrap_or("/data");
            return Some(Directories::new(
                data,
                variable(container, flags::LOG_DIR_VAR).unwrap_or(data),
            ));
        }
        DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => {}
    }
    resolve_dirs(
        container,
        known_image(container).filter(|image| !has_custom_config(container, image))?,
    )
}

/// Assumes that a mount at the configuration directory changes nothing. Bitnami's chart has an
/// empty one there.
///
/// The official image is left out, because a mounted configuration is the usual way to give it
/// other directories.
pub(super) fn guess(container: &Container) -> Option<Directories> {
    resolve_dirs(container, known_image(container).filter(|image| !image.needs_entrypoint)?)
}

fn resolve_dirs(container: &Container, image: &KnownImage) -> Option<Directories> {
    let data = resolve_dir(container, image, DATA_DIR_VAR, image.data)?;
    Some(Directories::new(
        &data,
        &resolve_dir(container, image, LOG_DIR_VAR, image.log.unwrap_or(&data))?,
    ))
}

fn has_custom_config(container: &Container, image: &KnownImage) -> bool {
    let overrides_entrypoint = image.needs_entrypoint && container.command.is_some();
    let is_mounted = |path: &&str| {
        container.volume_mounts.iter().flatten().any(|mount| mount.mount_path.starts_with(*path))
    };
    overrides_entrypoint || image.config_dirs.iter().any(is_mounted)
}

/// Returns whether the official image's start script generates the configuration from environment
/// variables alone.
///
/// Pruning keeps only the arguments that indicate a server, so any other script leaves none, or
/// more than one.
pub(super) fn uses_official_config(container: &Container) -> bool {
    let repository = container
        .image
        .as_deref()
        .and_then(|image| image.split('@').next())
        .map(|image| split(image).0);
    let has_custom_conf_dir =
        container.env.iter().flatten().any(|variable| variable.name == "ZOO_CONF_DIR");
    let has_default_args = container.args.as_ref().is_none_or(|args| *args == ["zkServer.sh"]);
    repository.is_some_and(OFFICIAL.matches)
        && has_default_args
        && !has_custom_conf_dir
        && !has_custom_config(container, &OFFICIAL)
}

/// Returns the image's declared volumes. They are lost with the container unless a volume is
/// mounted at exactly the same path.
pub(super) fn image_volumes(container: &Container) -> &'static [&'static str] {
    known_image(container).map_or(&[], |image| image.volumes)
}

fn known_image(container: &Container) -> Option<&'static KnownImage> {
    let (repository, _) = split(container.image.as_deref()?.split('@').next()?);
    IMAGES.iter().find(|image| (image.matches)(repository))
}

/// Returns the variable's value, or else `default`. Returns `None` if the value may come from
/// `valueFrom` or `envFrom`.
fn resolve_dir(
    container: &Container,
    image: &KnownImage,
    name: &str,
    default: &str,
) -> Option<String> {
    if !image.variables.contains(&name) {
        return Some(default.to_owned());
    }
    let is_set = container.env.iter().flatten().any(|variable| variable.name == name);
    match variable(container, name) {
        Some("") => Some(default.to_owned()),
        Some(path) => Some(path.to_owned()),
        None if is_set || container.env_from.iter().flatten().next().is_some() => None,
        None => Some(default.to_owned()),
    }
}

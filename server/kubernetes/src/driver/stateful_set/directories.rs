//! Infers a server's data and log directories before it has been polled, from its image's start script or its operator's configuration.
//! They stay unknown if custom configuration could override them.

use menagerie_core::observed::Directories;
use menagerie_model::{ensemble::driver::DriverKind, kubernetes::image::split};

use super::{Container, layout::variable};

/// The variables that set the directories in the official image and Bitnami's.
const DATA: &str = "ZOO_DATA_DIR";
const LOG: &str = "ZOO_DATA_LOG_DIR";

/// An image whose start script is known.
struct Image {
    /// Tests whether a repository name refers to this image.
    is: fn(&str) -> bool,
    data: &'static str,
    /// The transaction log directory, if it differs from `data`.
    log: Option<&'static str>,
    /// Variables that override the directories.
    variables: &'static [&'static str],
    /// Configuration directories. A mount there may override the defaults.
    settings: &'static [&'static str],
    /// Whether a custom `command` bypasses the start script that writes the configuration.
    needs_its_command: bool,
    /// Directories that the image declares as volumes. They shadow mounts on parent directories and are lost with the container.
    volumes: &'static [&'static str],
}

const OFFICIAL: Image = Image {
    is: |name| name == "zookeeper" || name.ends_with("library/zookeeper"),
    data: "/data",
    log: Some("/datalog"),
    variables: &[DATA, LOG],
    settings: &["/conf"],
    needs_its_command: true,
    volumes: &["/data", "/datalog", "/logs"],
};

const IMAGES: [Image; 5] = [
    OFFICIAL,
    Image {
        is: |name| name.contains("bitnami") && name.ends_with("/zookeeper"),
        data: "/bitnami/zookeeper/data",
        log: None,
        variables: &[LOG],
        settings: &["/opt/bitnami/zookeeper/conf", "/bitnami/zookeeper/conf"],
        needs_its_command: false,
        volumes: &[],
    },
    Image {
        is: |name| name.ends_with("cp-zookeeper"),
        data: "/var/lib/zookeeper/data",
        log: Some("/var/lib/zookeeper/log"),
        variables: &[],
        settings: &["/etc/kafka", "/etc/confluent"],
        needs_its_command: false,
        volumes: &["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"],
    },
    Image {
        is: |name| name.ends_with("pravega/zookeeper"),
        data: "/data",
        log: None,
        variables: &[],
        settings: &[],
        needs_its_command: false,
        volumes: &["/data"],
    },
    Image {
        is: |name| name.contains("stackable") && name.ends_with("/zookeeper"),
        data: "/stackable/data",
        log: None,
        variables: &[],
        settings: &[],
        needs_its_command: false,
        volumes: &[],
    },
];

/// Infers where the server writes. Operators and Menagerie generate the configuration, so their directories are fixed.
pub(super) fn usual(container: &Container, runs: DriverKind, is_ours: bool) -> Option<Directories> {
    match runs {
        DriverKind::Pravega | DriverKind::OpenSaola => return Some(Directories::one("/data")),
        DriverKind::Stackable => return Some(Directories::one("/stackable/data")),
        _ if is_ours => return Some(Directories::one("/data")),
        DriverKind::StatefulSet | DriverKind::Foreign => {}
    }
    let image = image(container)?;
    if has_other_settings(container, image) {
        return None;
    }
    let data = told(container, image, DATA, image.data)?;
    Some(Directories::new(&data, &told(container, image, LOG, image.log.unwrap_or(&data))?))
}

fn has_other_settings(container: &Container, image: &Image) -> bool {
    let own_command = image.needs_its_command && container.command.is_some();
    let is_mounted = |path: &&str| container.volume_mounts.iter().flatten().any(|mount| mount.mount_path.starts_with(*path));
    own_command || image.settings.iter().any(is_mounted)
}

/// Returns whether the official image's start script generates the configuration from environment variables alone.
///
/// Pruning keeps only the arguments that indicate a server, so any other script leaves none, or more than one.
pub(super) fn are_settings_of_the_image(container: &Container) -> bool {
    let repository = container.image.as_deref().and_then(|image| image.split('@').next()).map(|image| split(image).0);
    let is_moved = container.env.iter().flatten().any(|variable| variable.name == "ZOO_CONF_DIR");
    let as_it_comes = container.args.as_ref().is_none_or(|args| *args == ["zkServer.sh"]);
    repository.is_some_and(OFFICIAL.is) && as_it_comes && !is_moved && !has_other_settings(container, &OFFICIAL)
}

/// Returns the image's declared volumes. They are lost with the container unless a volume is mounted at exactly the same path.
pub(super) fn own_volumes(container: &Container) -> &'static [&'static str] {
    image(container).map_or(&[], |image| image.volumes)
}

fn image(container: &Container) -> Option<&'static Image> {
    let (repository, _) = split(container.image.as_deref()?.split('@').next()?);
    IMAGES.iter().find(|image| (image.is)(repository))
}

/// Returns the variable's value, or else `default`. Returns `None` if the value may come from `valueFrom` or `envFrom`.
fn told(container: &Container, image: &Image, name: &str, usual: &str) -> Option<String> {
    if !image.variables.contains(&name) {
        return Some(usual.to_owned());
    }
    let is_set = container.env.iter().flatten().any(|variable| variable.name == name);
    match variable(container, name) {
        Some("") => Some(usual.to_owned()),
        Some(path) => Some(path.to_owned()),
        None if is_set || container.env_from.iter().flatten().next().is_some() => None,
        None => Some(usual.to_owned()),
    }
}

//! Where servers write when nobody has asked them yet: what an image's start script makes of its variables, and what operators write into their
//! settings. Where somebody's own settings may say otherwise, nothing is said.

use menagerie_core::observed::Directories;
use menagerie_model::{ensemble::driver::DriverKind, kubernetes::image::split};

use super::{Container, layout::variable};

/// The variables by which the official image, and Bitnami's, are told.
const DATA: &str = "ZOO_DATA_DIR";
const LOG: &str = "ZOO_DATA_LOG_DIR";

/// An image whose start script is known.
struct Image {
    /// Whether a repository is that of the image.
    is: fn(&str) -> bool,
    data: &'static str,
    /// Where it differs from the data's.
    log: Option<&'static str>,
    /// Variables that say otherwise.
    variables: &'static [&'static str],
    /// Where its settings lie: what is mounted there may say otherwise.
    settings: &'static [&'static str],
    /// Whether a command of the template's own goes around the start script that writes them.
    needs_its_command: bool,
    /// Folders that are volumes by the image itself. They lie over whatever is mounted around them, and go with the container.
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

/// Where the server writes, as far as the objects say. Operators write the settings themselves, and so does this panel.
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

/// Whether the official image's own start script writes the settings, from its variables and nothing else. Of its arguments only words are kept that tell
/// of a server: any other script has none, or more than one.
pub(super) fn are_settings_of_the_image(container: &Container) -> bool {
    let repository = container.image.as_deref().and_then(|image| image.split('@').next()).map(|image| split(image).0);
    let is_moved = container.env.iter().flatten().any(|variable| variable.name == "ZOO_CONF_DIR");
    let as_it_comes = container.args.as_ref().is_none_or(|args| *args == ["zkServer.sh"]);
    repository.is_some_and(OFFICIAL.is) && as_it_comes && !is_moved && !has_other_settings(container, &OFFICIAL)
}

/// Folders of the image that nothing outside of the container keeps, unless a volume is mounted at the very same path.
pub(super) fn own_volumes(container: &Container) -> &'static [&'static str] {
    image(container).map_or(&[], |image| image.volumes)
}

fn image(container: &Container) -> Option<&'static Image> {
    let (repository, _) = split(container.image.as_deref()?.split('@').next()?);
    IMAGES.iter().find(|image| (image.is)(repository))
}

/// What a variable says, else the image; nothing where its value comes from elsewhere.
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

//! Determines from a pod's mounts and the server's directories whether a member's data outlives the
//! pod.

use menagerie_model::ensemble::storage::{Storage, StorageLocation};

/// The suffix that a server appends to `dataDir` and `dataLogDir` when it reports them.
const VERSION_DIR: &str = "/version-2";

/// Where a server keeps its snapshots and its transaction log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directories {
    pub data: String,
    pub log: String,
}

impl Directories {
    /// Strips the format version suffix from both paths.
    pub fn new(data: &str, log: &str) -> Self {
        let strip_version = |path: &str| path.strip_suffix(VERSION_DIR).unwrap_or(path).to_owned();
        Self { data: strip_version(data), log: strip_version(log) }
    }

    /// Uses one directory for both snapshots and the log.
    pub fn single(path: &str) -> Self {
        Self::new(path, path)
    }
}

/// A mount in the ZooKeeper container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    pub path: String,
    pub location: StorageLocation,
}

/// The writable mounts of a member's current and next pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mounts {
    /// The mounts of the existing pod.
    pub current: Option<Vec<Mount>>,
    /// The mounts in the pod template, if it is known.
    pub next: Option<Vec<Mount>>,
    /// The directories inferred from the image and the environment variables.
    pub default_dirs: Option<Directories>,
    /// The directories that the image would use without a mounted configuration. Only for readers
    /// that verify what they find there.
    pub likely_dirs: Option<Directories>,
    /// The member's claims other than its data claim.
    pub other_claims: Vec<String>,
}

impl Mounts {
    /// Returns where the snapshots and the log are stored. Directories reported by the member
    /// override `default_dirs`.
    pub fn storage(&self, reported: Option<&Directories>) -> Storage {
        let (data, log) = match reported.or(self.default_dirs.as_ref()) {
            Some(directories) => (self.locate(&directories.data), self.locate(&directories.log)),
            None => (self.infer_location(), self.infer_location()),
        };
        Storage { data, log, other_claims: self.other_claims.clone() }
    }

    /// Returns the storage of a directory.
    ///
    /// It is unknown if the next pod mounts something else there: the data would stay on its
    /// volume, but the server would start without it.
    fn locate(&self, directory: &str) -> StorageLocation {
        let current = self.current.as_ref().map(|mounts| innermost_location(mounts, directory));
        let next = self.next.as_ref().map(|mounts| innermost_location(mounts, directory));
        match (current, next) {
            (Some(current), Some(next))
                if current != next && current.is_durable() == Some(true) =>
            {
                StorageLocation::Unknown
            }
            (Some(current), _) => current,
            (None, next) => next.unwrap_or_default(),
        }
    }

    /// Returns the storage when the directories are unknown. It is only certain if no mount
    /// outlives the pod.
    fn infer_location(&self) -> StorageLocation {
        match self.current.as_ref().or(self.next.as_ref()) {
            Some(mounts) if mounts.iter().all(|mount| mount.location == StorageLocation::Pod) => {
                StorageLocation::Pod
            }
            _ => StorageLocation::Unknown,
        }
    }
}

/// Returns the storage of the innermost mount that contains `directory`, or else the container's
/// file system.
fn innermost_location(mounts: &[Mount], directory: &str) -> StorageLocation {
    let enclosing = mounts.iter().filter(|mount| is_within(directory, &mount.path));
    enclosing
        .max_by_key(|mount| mount.path.trim_end_matches('/').len())
        .map_or(StorageLocation::Pod, |mount| mount.location.clone())
}

fn is_within(directory: &str, path: &str) -> bool {
    let rest = directory.strip_prefix(path.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn claim() -> StorageLocation {
        StorageLocation::Claim { claim: "data-zk-0".into(), deleting: false }
    }

    fn mount(path: &str, location: StorageLocation) -> Mount {
        Mount { path: path.into(), location }
    }

    fn mounts(all: Vec<Mount>) -> Mounts {
        Mounts { current: Some(all.clone()), next: Some(all), ..Mounts::default() }
    }

    #[test]
    fn directory_uses_innermost_mount() {
        let mounts = mounts(vec![
            mount("/data", claim()),
            mount("/data/log/", StorageLocation::Pod),
            mount("/database", StorageLocation::Node),
        ]);
        let locations = |data: &str, log: &str| {
            let storage = mounts.storage(Some(&Directories::new(data, log)));
            (storage.data, storage.log)
        };
        assert_eq!(
            locations("/data/version-2", "/data/log/version-2"),
            (claim(), StorageLocation::Pod)
        );
        assert_eq!(
            locations("/database", "/datalog"),
            (StorageLocation::Node, StorageLocation::Pod),
            "nothing is mounted at /datalog"
        );
    }

    #[test]
    fn storage_is_unknown_if_next_pod_moves_the_volume() {
        let remounted = Mounts {
            next: Some(vec![mount("/elsewhere", claim())]),
            ..mounts(vec![mount("/data", claim())])
        };
        assert_eq!(remounted.storage(Some(&Directories::single("/data"))).is_durable(), None);
        let moved = Mounts {
            next: Some(vec![mount("/data", claim())]),
            ..mounts(vec![mount("/data", StorageLocation::Pod)])
        };
        assert_eq!(
            moved.storage(Some(&Directories::single("/data"))).is_durable(),
            Some(false),
            "a new template does not move existing data"
        );
    }

    #[test]
    fn unknown_directories_resolve_only_without_volumes() {
        assert_eq!(
            mounts(vec![mount("/data", StorageLocation::Pod)]).storage(None).is_durable(),
            Some(false)
        );
        assert_eq!(mounts(vec![]).storage(None).is_durable(), Some(false));
        assert_eq!(mounts(vec![mount("/data", claim())]).storage(None).is_durable(), None);
        assert_eq!(Mounts::default().storage(None).is_durable(), None, "no mounts were observed");
    }
}

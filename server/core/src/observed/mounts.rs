//! Determines from a pod's mounts and the server's directories whether a member's data outlives the pod.

use menagerie_model::ensemble::storage::{Place, Storage};

/// The suffix that a server appends to `dataDir` and `dataLogDir` when it reports them.
const VERSION: &str = "/version-2";

/// Where a server keeps its snapshots and its transaction log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directories {
    pub data: String,
    pub log: String,
}

impl Directories {
    /// Strips the format version suffix from both paths.
    pub fn new(data: &str, log: &str) -> Self {
        let plain = |path: &str| path.strip_suffix(VERSION).unwrap_or(path).to_owned();
        Self { data: plain(data), log: plain(log) }
    }

    /// Uses one directory for both snapshots and the log.
    pub fn one(path: &str) -> Self {
        Self::new(path, path)
    }
}

/// A mount in the ZooKeeper container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mount {
    pub path: String,
    pub place: Place,
}

/// The writable mounts of a member's current and next pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mounts {
    /// The mounts of the existing pod.
    pub now: Option<Vec<Mount>>,
    /// The mounts in the pod template, if it is known.
    pub next: Option<Vec<Mount>>,
    /// The directories inferred from the image and the environment variables.
    pub usual: Option<Directories>,
    /// The member's claims other than its data claim.
    pub beside: Vec<String>,
}

impl Mounts {
    /// Returns where the snapshots and the log are stored. Directories reported by the member override `default_dirs`.
    pub fn storage(&self, told: Option<&Directories>) -> Storage {
        let (data, log) = match told.or(self.usual.as_ref()) {
            Some(directories) => (self.place(&directories.data), self.place(&directories.log)),
            None => (self.anywhere(), self.anywhere()),
        };
        Storage { data, log, beside: self.beside.clone() }
    }

    /// Returns the storage of a directory.
    ///
    /// It is unknown if the next pod mounts something else there: the data would stay on its volume, but the server would start without it.
    fn place(&self, directory: &str) -> Place {
        let at = |mounts: &Option<Vec<Mount>>| mounts.as_ref().map(|mounts| place(mounts, directory));
        match (at(&self.now), at(&self.next)) {
            (Some(now), Some(next)) if now != next && now.lasts() == Some(true) => Place::Unknown,
            (Some(now), _) => now,
            (None, next) => next.unwrap_or_default(),
        }
    }

    /// Returns the storage when the directories are unknown. It is only certain if no mount outlives the pod.
    fn anywhere(&self) -> Place {
        let all_go = |mounts: &Vec<Mount>| mounts.iter().all(|mount| mount.place == Place::Pod);
        if self.now.as_ref().or(self.next.as_ref()).is_some_and(all_go) { Place::Pod } else { Place::Unknown }
    }
}

/// Returns the storage of the innermost mount that contains `directory`, or else the container's file system.
fn place(mounts: &[Mount], directory: &str) -> Place {
    let around = mounts.iter().filter(|mount| is_within(directory, &mount.path));
    around.max_by_key(|mount| mount.path.trim_end_matches('/').len()).map_or(Place::Pod, |mount| mount.place.clone())
}

fn is_within(directory: &str, path: &str) -> bool {
    let rest = directory.strip_prefix(path.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn claim() -> Place {
        Place::Claim { claim: "data-zk-0".into(), deleting: false }
    }

    fn mount(path: &str, place: Place) -> Mount {
        Mount { path: path.into(), place }
    }

    fn mounts(all: Vec<Mount>) -> Mounts {
        Mounts { now: Some(all.clone()), next: Some(all), ..Mounts::default() }
    }

    #[test]
    fn directory_uses_innermost_mount() {
        let mounts = mounts(vec![mount("/data", claim()), mount("/data/log/", Place::Pod), mount("/database", Place::Node)]);
        let at = |data: &str, log: &str| {
            let storage = mounts.storage(Some(&Directories::new(data, log)));
            (storage.data, storage.log)
        };
        assert_eq!(at("/data/version-2", "/data/log/version-2"), (claim(), Place::Pod));
        assert_eq!(at("/database", "/datalog"), (Place::Node, Place::Pod), "nothing is mounted at /datalog");
    }

    #[test]
    fn storage_is_unknown_if_next_pod_moves_the_volume() {
        let kept = Mounts { next: Some(vec![mount("/elsewhere", claim())]), ..mounts(vec![mount("/data", claim())]) };
        assert_eq!(kept.storage(Some(&Directories::one("/data"))).lasts(), None);
        let moved = Mounts { next: Some(vec![mount("/data", claim())]), ..mounts(vec![mount("/data", Place::Pod)]) };
        assert_eq!(moved.storage(Some(&Directories::one("/data"))).lasts(), Some(false), "a new template does not move existing data");
    }

    #[test]
    fn unknown_directories_resolve_only_without_volumes() {
        assert_eq!(mounts(vec![mount("/data", Place::Pod)]).storage(None).lasts(), Some(false));
        assert_eq!(mounts(vec![]).storage(None).lasts(), Some(false));
        assert_eq!(mounts(vec![mount("/data", claim())]).storage(None).lasts(), None);
        assert_eq!(Mounts::default().storage(None).lasts(), None, "no mounts were observed");
    }
}

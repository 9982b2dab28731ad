//! Replaces the files of Menagerie's own members. `restore.sh` is the members' part.
//!
//! While the ConfigMap has `hold`, a starting member waits, and its volume can be written. One
//! update then removes that key and sets `restored`, so every member starts either with its earlier
//! data or with the restored files. A restore's ID is a time in milliseconds.

use std::{io, time::Duration};

use k8s_openapi::api::core::v1::ConfigMap;
use kube::{Api, api::Patch};
use menagerie_core::observed::Directories;
use menagerie_model::{EnsembleName, Zxid, actions::settings::start_config_map};
use serde_json::{Value, json};

use super::config_map::{FORMED_KEY, SCRIPT_KEY};
use crate::{
    Cluster, Container, WriteError,
    exec::COMMAND_TIMEOUT,
    mark,
    write::{patch_params, with_timeout},
};

const HOLD_KEY: &str = "hold";
const RESTORED_KEY: &str = "restored";
/// Every released start script has this line, before it writes to the volume.
const FIRST_WRITE: &str = "\nmkdir -p \"$conf\"\n";
const SOURCE_SCRIPT: &str = "\nif [[ -f /config/restore.sh ]]; then . /config/restore.sh; fi";
const MAX_OUTPUT_BYTES: usize = 4 << 20;
/// For the server list and the epochs.
const SPARE_BYTES: u64 = 4 << 20;
/// For the first transactions. The rest of a new log is a hole.
const LOG_BYTES: u64 = 4 << 20;
/// `LoadCheck.java`, compiled for Java 8 and later against the oldest supported server:
/// `javac --release 8 -g:none -cp 'lib/*'`.
const LOAD_CHECK: &[u8] = include_bytes!("LoadCheck.class");
/// Kubernetes restarts a container that was held this long.
const LOAD_TIMEOUT: Duration = Duration::from_secs(3_600);
const MAX_MESSAGE_CHARS: usize = 400;

impl Cluster {
    /// Makes members wait from their next start on.
    pub async fn hold_members(
        &self,
        name: &EnsembleName,
        id: i64,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let map = self.start_config_map(name).await?;
        let script = value(&map, SCRIPT_KEY).and_then(add_source_line);
        let script = script.ok_or_else(|| {
            refused(name, "its start.sh was changed in a way that Menagerie doesn't understand")
        })?;
        let last_restore = value(&map, RESTORED_KEY).and_then(|last| last.parse::<i64>().ok());
        if last_restore.is_some_and(|last| last >= id) {
            return Err(refused(name, "it records a later restore"));
        }
        let data = json!({
            SCRIPT_KEY: script,
            "restore.sh": include_str!("restore.sh"),
            HOLD_KEY: id.to_string(),
        });
        self.patch_start_config_map(name, &map, data, dry_run).await
    }

    /// Lets the members start with the restored files. Fails if they aren't held any more, because
    /// they may be running again.
    pub async fn switch_members(&self, name: &EnsembleName, id: i64) -> Result<(), WriteError> {
        let map = self.start_config_map(name).await?;
        let id = id.to_string();
        if value(&map, RESTORED_KEY) == Some(&id) {
            return Ok(());
        }
        if value(&map, HOLD_KEY) != Some(&id) {
            return Err(refused(name, "its key `hold` was removed"));
        }
        self.patch_start_config_map(
            name,
            &map,
            json!({HOLD_KEY: null, RESTORED_KEY: id, FORMED_KEY: "yes"}),
            false,
        )
        .await
    }

    /// Lets held members start with their earlier data. Returns whether the restore has switched
    /// them instead.
    pub async fn release_members(&self, name: &EnsembleName, id: i64) -> Result<bool, WriteError> {
        let map = self.start_config_map(name).await?;
        let id = id.to_string();
        if value(&map, HOLD_KEY) == Some(&id) {
            self.patch_start_config_map(name, &map, json!({HOLD_KEY: null}), false).await?;
        }
        Ok(value(&map, RESTORED_KEY) == Some(&id))
    }

    async fn start_config_map(&self, name: &EnsembleName) -> Result<ConfigMap, WriteError> {
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &name.namespace);
        let map = with_timeout(title(name), maps.get(&start_config_map(&name.name))).await?;
        if mark::is_managed(&map.metadata) {
            Ok(map)
        } else {
            Err(refused(name, "Menagerie didn't create it"))
        }
    }

    async fn patch_start_config_map(
        &self,
        name: &EnsembleName,
        seen: &ConfigMap,
        data: Value,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &name.namespace);
        let patch =
            json!({"metadata": {"resourceVersion": seen.metadata.resource_version}, "data": data});
        let params = patch_params(dry_run);
        with_timeout(
            title(name),
            maps.patch_metadata(&start_config_map(&name.name), &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }
}

fn value<'a>(map: &'a ConfigMap, key: &str) -> Option<&'a str> {
    map.data.as_ref()?.get(key).map(String::as_str)
}

fn title(name: &EnsembleName) -> String {
    format!("ConfigMap {}", start_config_map(&name.name))
}

fn refused(name: &EnsembleName, message: &str) -> WriteError {
    WriteError::Refused { object: title(name), message: message.into() }
}

fn add_source_line(script: &str) -> Option<String> {
    if script.matches(FIRST_WRITE).count() != 1 {
        return None;
    }
    let both = format!("{SOURCE_SCRIPT}{FIRST_WRITE}");
    if script.contains(&both) {
        return Some(script.to_owned());
    }
    Some(script.replace(FIRST_WRITE, &both))
}

/// The files of one restore on one member's volumes.
#[derive(Clone)]
pub struct StagedFiles {
    pub container: Container,
    pub directories: Directories,
    pub id: i64,
}

/// The result of loading the staged files in a member's own ZooKeeper.
#[derive(Debug, PartialEq, Eq)]
pub enum LoadResult {
    Loaded {
        zxid: Zxid,
        znodes: u64,
    },
    /// With its message, or with the last output of a JVM that ended without a result.
    Refused(String),
}

impl StagedFiles {
    /// Returns whether the member waits for this restore.
    pub async fn is_held(&self) -> io::Result<bool> {
        let held = self.run("cat /dev/shm/held 2>/dev/null || true", &[], None).await?;
        Ok(held.trim() == self.id.to_string())
    }

    /// Returns the highest epoch that the member has promised to a leader, or 0.
    pub async fn accepted_epoch(&self) -> io::Result<u32> {
        let script = r#"cat "$data/version-2/acceptedEpoch" 2>/dev/null || true"#;
        let epoch = self.run(script, &[], None).await?;
        Ok(epoch.trim().parse().unwrap_or(0))
    }

    /// Removes the staged files of this and earlier attempts.
    pub async fn discard(&self) -> io::Result<()> {
        self.run(r#"rm -rf "$data"/restore-* "$log"/restore-*"#, &[], None).await.map(drop)
    }

    /// Appends to a snapshot or a log.
    pub async fn append(&self, name: &str, is_log: bool, bytes: &[u8]) -> io::Result<()> {
        // containerd ends the input when the output is closed, which the redirection would do
        // without a copy of it.
        let script =
            r#"exec 3>&1 && mkdir -p "$1/restore-$id" && head -c "$3" >>"$1/restore-$id/$2""#;
        let folder = if is_log { &self.directories.log } else { &self.directories.data };
        self.run(script, &[folder, name, &bytes.len().to_string()], Some(bytes)).await.map(drop)
    }

    /// Returns how many bytes the volumes lack for this much more in the data directory, and for
    /// the first logs.
    pub async fn missing_space(&self, data_bytes: u64) -> io::Result<u64> {
        let report = self
            .run(r#"stat -fc '%a %S' "$data" "$log" && stat -Lc %d "$data" "$log""#, &[], None)
            .await?;
        missing_bytes(&report, data_bytes + SPARE_BYTES, LOG_BYTES)
            .ok_or_else(|| io::Error::other("could not read the free space"))
    }

    /// Checks the files against lines of `sha256sum`, and marks them as complete with the server
    /// list's version and the pods' roles.
    pub async fn complete(
        &self,
        checksums: &str,
        version: u64,
        are_voters: &[bool],
    ) -> io::Result<()> {
        let script = concat!(
            r#"cd "$data/restore-$id" && sha256sum snapshot.* && "#,
            r#"cd "$log/restore-$id" && sha256sum log.*"#
        );
        let found = self.run(script, &[], None).await?;
        if sorted_lines(&found) != sorted_lines(checksums) {
            return Err(io::Error::other(format!(
                "the files in {} have other checksums",
                self.container.pod
            )));
        }
        let roles: Vec<&str> = are_voters
            .iter()
            .map(|votes| if *votes { "participant" } else { "observer" })
            .collect();
        let script = r#"sync && echo "$1" >"$data/restore-$id.servers" && sync"#;
        self.run(script, &[&format!("{version:x} {}", roles.join(" "))], None).await.map(drop)
    }

    /// Loads the files in the member's container, with its image, heap and settings.
    pub async fn load(&self) -> io::Result<LoadResult> {
        let size = LOAD_CHECK.len().to_string();
        let script = include_str!("load_check.sh");
        let output = self.run_within(LOAD_TIMEOUT, script, &[&size], Some(LOAD_CHECK)).await?;
        Ok(parse_load_result(&output))
    }

    /// Removes the data that the member had before this restore.
    pub async fn remove_earlier_data(&self) -> io::Result<()> {
        self.run(r#"rm -rf "$data/version-2.before-$id" "$log/version-2.before-$id""#, &[], None)
            .await
            .map(drop)
    }

    async fn run(
        &self,
        script: &str,
        arguments: &[&str],
        input: Option<&[u8]>,
    ) -> io::Result<String> {
        self.run_within(COMMAND_TIMEOUT, script, arguments, input).await
    }

    /// Runs a script that has `$data`, `$log` and `$id`. All values are passed as arguments.
    async fn run_within(
        &self,
        limit: Duration,
        script: &str,
        arguments: &[&str],
        input: Option<&[u8]>,
    ) -> io::Result<String> {
        let script = format!("data=$1 log=$2 id=$3; shift 3; {script}");
        let id = self.id.to_string();
        let command = [
            &["sh", "-c", &script, "sh", &self.directories.data, &self.directories.log, &id],
            arguments,
        ]
        .concat();
        let output = self.container.run_within(limit, &command, input, MAX_OUTPUT_BYTES).await?;
        Ok(String::from_utf8_lossy(&output).into_owned())
    }
}

fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().collect();
    lines.sort_unstable();
    lines
}

/// The JVM and its agents may print lines of their own, before and after the result.
fn parse_load_result(output: &str) -> LoadResult {
    if let Some(result) = output.lines().find_map(parse_loaded) {
        return result;
    }
    let message = match output.lines().find_map(|line| line.strip_prefix("refused ")) {
        Some(message) => message.to_owned(),
        None => last_lines(output),
    };
    LoadResult::Refused(message.chars().take(MAX_MESSAGE_CHARS).collect())
}

fn parse_loaded(line: &str) -> Option<LoadResult> {
    let (zxid, znodes) = line.strip_prefix("loaded ")?.split_once(' ')?;
    Some(LoadResult::Loaded { zxid: Zxid(zxid.parse().ok()?), znodes: znodes.parse().ok()? })
}

fn last_lines(output: &str) -> String {
    // The JVM repeats its options, which may hold passwords.
    let lines: Vec<&str> = output
        .lines()
        .filter(|line| !line.trim().is_empty() && !line.contains("Picked up "))
        .collect();
    lines[lines.len().saturating_sub(3)..].join("; ")
}

/// `report` has the free blocks and their size for both directories, and then their devices.
fn missing_bytes(report: &str, data_bytes: u64, log_bytes: u64) -> Option<u64> {
    let numbers: Vec<u64> =
        report.split_whitespace().map(str::parse).collect::<Result<_, _>>().ok()?;
    let [data_blocks, data_block_bytes, log_blocks, log_block_bytes, data_device, log_device] =
        numbers[..]
    else {
        return None;
    };
    let data_free = data_blocks.saturating_mul(data_block_bytes);
    if data_device == log_device {
        return Some((data_bytes + log_bytes).saturating_sub(data_free));
    }
    Some(
        data_bytes.saturating_sub(data_free)
            + log_bytes.saturating_sub(log_blocks.saturating_mul(log_block_bytes)),
    )
}

#[cfg(test)]
mod tests;

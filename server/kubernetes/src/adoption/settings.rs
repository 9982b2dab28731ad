//! Converts the original settings and JVM flags. A value that the original leaves to ZooKeeper
//! keeps ZooKeeper's default.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::actions::adoption::{AdoptionFact, Refusal};

use super::source::Source;
use crate::{flags, image_config::pod::OriginalPod};

pub(super) type Settings = BTreeMap<String, String>;

const MAX_BUFFER: &str = "jute.maxbuffer";
const WHITELIST: &str = "4lw.commands.whitelist";
/// The settings that Menagerie's start script and scaling need.
const REQUIRED: [(&str, &str); 3] =
    [("standaloneEnabled", "false"), ("reconfigEnabled", "true"), ("quorumListenOnAllIPs", "true")];
/// ZooKeeper's defaults where new ensembles have other values, the limits that a standalone server
/// does without, and the AdminServer's commands that copy or replace all data.
const DEFAULTS: [(&str, &str); 7] = [
    ("tickTime", "3000"),
    ("maxClientCnxns", "60"),
    ("autopurge.purgeInterval", "0"),
    ("initLimit", "30"),
    ("syncLimit", "5"),
    ("admin.snapshot.enabled", "false"),
    ("admin.restore.enabled", "false"),
];
/// Prefixes of the system properties that move to `zoo.cfg`, where Menagerie reads and writes them.
const MOVED_PROPERTIES: [&str; 8] = [
    WHITELIST,
    "admin.",
    "extendedTypesEnabled",
    "enforceQuota",
    "skipACL",
    "snapCount",
    "preAllocSize",
    "globalOutstandingLimit",
];
const UNSUPPORTED: [&str; 9] = [
    "dynamicConfigFile",
    "clientPortAddress",
    "oraclePath",
    "multiAddress.",
    "group.",
    "weight.",
    "db.autocreate",
    "datadir.autocreate",
    "DigestAuthenticationProvider.",
];
/// Prefixes of the flags that configure the original's logging.
const LOG_FLAGS: [&str; 5] =
    ["-Dlog4j", "-Dlogback", "-Dzookeeper.log.", "-Dzookeeper.root.logger", "-Dzookeeper.console."];

/// Parses `key=value` lines. Refuses the rarer forms of Java properties: escapes, continued lines,
/// and other separators.
pub(super) fn parse(text: &str) -> Result<Settings, AdoptionFact> {
    let lines = (1_usize..)
        .zip(text.lines().map(str::trim))
        .filter(|(_, line)| !line.is_empty() && !line.starts_with(['#', '!']));
    let mut settings = Settings::new();
    for (number, line) in lines {
        let (key, value) =
            parse_line(line).ok_or_else(|| Refusal::Unsupported.of(format!("zoo.cfg:{number}")))?;
        settings.insert(key.to_owned(), value.to_owned());
    }
    Ok(settings)
}

fn parse_line(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once('=')?;
    let key = key.trim();
    let is_plain = !key.is_empty() && !key.contains([' ', '\t', ':']) && !line.contains('\\');
    is_plain.then_some((key, value.trim()))
}

/// Returns the new `zoo.cfg`, and reduces the source's flags to those that the new JVM gets.
pub(super) fn convert(pod: &OriginalPod, source: &mut Source) -> Result<String, AdoptionFact> {
    let mut settings = std::mem::take(&mut source.settings);
    settings.retain(|key, _| {
        !key.starts_with("server.") && REQUIRED.iter().all(|(required, _)| required != key)
    });
    // ZooKeeper ignores this line, but Menagerie's start script wouldn't.
    if settings.remove(MAX_BUFFER).is_some() {
        source.left_behind.push(format!("zoo.cfg {MAX_BUFFER}"));
    }
    for (key, value) in convert_flags(pod, source)? {
        settings.entry(key).or_insert(value);
    }
    for (key, value) in &settings {
        check(pod, source, key, value)?;
        if ["password", "secret"].iter().any(|word| key.to_ascii_lowercase().contains(word)) {
            return Err(Refusal::Unsupported.of(key));
        }
    }
    settings.remove("clientPort");
    source.carried_over.extend(settings.keys().cloned());
    // As a flag it is in the cached template, from which Menagerie reports that ACLs aren't
    // checked.
    if let Some(value) = settings.remove(flags::SKIP_ACL) {
        source.jvm_flags.push(format!("-Dzookeeper.skipACL={value}"));
    }

    let listed = settings.remove(WHITELIST).unwrap_or_default();
    let commands: BTreeSet<&str> = listed
        .split(',')
        .map(str::trim)
        .filter(|word| !word.is_empty())
        .chain(["srvr", "mntr", "ruok"])
        .collect();
    let whitelist =
        if commands.contains("*") { "*".into() } else { Vec::from_iter(commands).join(",") };
    settings.insert(WHITELIST.into(), whitelist);
    for (key, value) in DEFAULTS.into_iter().chain(REQUIRED) {
        settings.entry(key.into()).or_insert_with(|| value.into());
    }
    Ok(settings.iter().map(|(key, value)| [key, "=", value, "\n"].concat()).collect())
}

/// Sorts the flags into those to keep and to leave behind, and returns the ones that become
/// settings.
fn convert_flags(pod: &OriginalPod, source: &mut Source) -> Result<Settings, AdoptionFact> {
    let mut moved = Settings::new();
    for flag in std::mem::take(&mut source.jvm_flags) {
        let (name, value) = flag.split_once('=').unwrap_or((&flag, ""));
        let key = name.strip_prefix("-Dzookeeper.");
        if name.starts_with("-Xmx") {
            continue;
        }
        if name.strip_prefix("-D") == Some(MAX_BUFFER) {
            moved.insert(MAX_BUFFER.into(), value.into());
        } else if let Some(key) =
            key.filter(|key| MOVED_PROPERTIES.iter().any(|prefix| key.starts_with(prefix)))
        {
            moved.insert(key.into(), value.into());
        } else if is_portable(&flag) {
            check(pod, source, key.unwrap_or(name), value)?;
            source.carried_over.push(name.into());
            source.jvm_flags.push(flag);
        } else if name.starts_with('-') {
            source.left_behind.push(name.into());
        } else {
            return Err(Refusal::Unsupported.of("JVMFLAGS"));
        }
    }
    Ok(moved)
}

/// Returns whether a flag works in another image. Agents and log files don't, and a minimum heap
/// would forbid a smaller maximum later.
fn is_portable(flag: &str) -> bool {
    let is_tuning = (flag.starts_with("-XX:") || flag.starts_with("-Xss")) && !flag.contains('/');
    is_tuning || flag.starts_with("-D") && !LOG_FLAGS.iter().any(|prefix| flag.starts_with(prefix))
}

/// Refuses a setting or system property that wouldn't work under Menagerie, and notes the file that
/// it names.
fn check(
    pod: &OriginalPod,
    source: &mut Source,
    key: &str,
    value: &str,
) -> Result<(), AdoptionFact> {
    let is_about_tls = key.starts_with("ssl")
        || key.starts_with("secureClientPort")
        || key.ends_with("portUnification");
    if is_about_tls && value != "false" {
        return Err(Refusal::Tls.of(key));
    }
    let names_class = key.starts_with("authProvider.")
        || key.ends_with(".className")
        || key == "serverCnxnFactory";
    let names_file = value.starts_with('/') && key != "admin.commandURL";
    let moves_client_port = key == "clientPort" && value != "2181";
    let takes_probe_port =
        key.to_ascii_lowercase().ends_with("port") && ["8081", "8082"].contains(&value);
    let needs_foreign_class = names_class && !value.starts_with("org.apache.zookeeper.");
    let needs_file_of_image = names_file && !is_mounted(pod, value);
    let is_unsupported = UNSUPPORTED.iter().any(|prefix| key.starts_with(prefix))
        || moves_client_port
        || takes_probe_port
        || needs_foreign_class
        || needs_file_of_image
        || value.contains(['\n', '\r', '\\']);
    if is_unsupported {
        return Err(Refusal::Unsupported.of(key));
    }
    if names_file {
        source.needed_files.push(value.to_owned());
    }
    Ok(())
}

fn is_mounted(pod: &OriginalPod, path: &str) -> bool {
    pod.volume_at(path).is_some_and(|volume| {
        volume.secret.is_some() || volume.config_map.is_some() || volume.projected.is_some()
    })
}

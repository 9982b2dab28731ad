//! The scripts and settings shared by all members.
//!
//! `formed` is added once the ensemble serves. From then on, a member with an empty volume joins
//! the others instead of bootstrapping a new ensemble.

use std::collections::BTreeMap;

use base64::{Engine as _, engine::general_purpose::STANDARD};
use menagerie_model::actions::{
    create::CreateSpec,
    pod_template::jvm_options::UTF8_OPTION,
    settings::{SettingChange, SettingValues, zoo_cfg},
};
use serde_json::{Value, json};

use crate::security::template;

/// The key that marks the ensemble as having served.
pub(super) const FORMED_KEY: &str = "formed";
/// The key that marks the ensemble as having begun with the data of a deleted one.
const KEPT_VOLUMES_KEY: &str = "kept-volumes";
pub(crate) const SCRIPT_KEY: &str = "start.sh";
pub(crate) const TRIAL_KEY_PREFIX: &str = "trial-";
pub(crate) const JSON_LOG_KEY: &str = "logback-json.xml";
pub(crate) const JSON_LOG: &str = include_str!("logback-json.xml");

/// `Probes.java`, compiled for Java 8 and later: `javac --release 8 -g:none Probes.java`.
const PROBES: &[u8] = include_bytes!("Probes.class");

const START_SCRIPT: &str = include_str!("start.sh");
const ZOO_CFG: &str = include_str!("zoo.cfg");
/// The settings of a deleted ensemble are gone, and without this one its TTL znodes would be
/// dropped at the first start.
const FOR_RETAINED_DATA: &str = "# The volumes may hold TTL znodes.\nextendedTypesEnabled=true\n";

/// The DNS lookup in older start scripts. It accepts every name, so a joining member waits for
/// servers that never existed.
const LOOKUP_ALWAYS_TRUE: &str = r#"resolves() { ! timeout 2 bash -c ": >/dev/tcp/$1/3888" 2>&1 | grep -qE 'not known|resolution|No address'; }
"#;

/// The lookup of release 0.1.0. It treats a DNS timeout as an existing name.
const LOOKUP_TRUE_ON_TIMEOUT: &str = r#"resolves() {
  local said
  said=$(timeout 2 bash -c ": >/dev/tcp/$1/3888" 2>&1 || true)
  ! grep -qE 'not known|resolution|No address' <<<"$said"
}
"#;

/// Replaces a faulty lookup in an older script with the current one. Returns `None` if there is
/// nothing to replace.
pub(super) fn upgrade_script(script: &str) -> Option<String> {
    let start = "resolves() {\n";
    let end = "\n}\n";
    let lookup = &START_SCRIPT[START_SCRIPT.find(start)?..];
    let lookup = &lookup[..lookup.find(end)? + end.len()];
    [LOOKUP_ALWAYS_TRUE, LOOKUP_TRUE_ON_TIMEOUT]
        .into_iter()
        .find(|old| script.contains(old))
        .map(|old| script.replace(old, lookup))
}

/// The start of the line with which every released script starts the server.
const START_COMMAND: &str = "\nexec java ";
/// The start of its replacement in today's script, which runs from this comment to the end of
/// [`MAX_BUFFER_FLAG`].
const MAX_BUFFER_COMMENT: &str = "\n# ZooKeeper reads this setting only as a system property.";
const MAX_BUFFER_FLAG: &str = r#"${max_buffer:+"-Djute.maxbuffer=$max_buffer"} "#;
const MAX_BUFFER_PROPERTY: &str = "-Djute.maxbuffer";

/// Returns whether a start script passes `jute.maxbuffer` from `zoo.cfg` to the JVM, and no other
/// value that could override it.
pub(crate) fn passes_max_buffer(script: &str) -> bool {
    script.contains(MAX_BUFFER_FLAG) && script.matches(MAX_BUFFER_PROPERTY).count() == 1
}

/// Makes an older script pass `jute.maxbuffer`. Returns `None` if it starts the server in an
/// unknown way, or sets the property itself.
pub(crate) fn add_max_buffer(script: &str) -> Option<String> {
    let lines = &START_SCRIPT[START_SCRIPT.find(MAX_BUFFER_COMMENT)?
        ..START_SCRIPT.find(MAX_BUFFER_FLAG)? + MAX_BUFFER_FLAG.len()];
    let is_known =
        script.matches(START_COMMAND).count() == 1 && !script.contains(MAX_BUFFER_PROPERTY);
    is_known.then(|| script.replace(START_COMMAND, lines))
}

/// The line with which scripts without trials copy the settings.
const COPY_COMMAND: &str = "\ncat /config/zoo.cfg >\"$conf/zoo.cfg.new\"";
/// The start of the lines that replace it. They end with [`TRIAL_COPY_COMMAND`].
const TRIAL_COMMENT: &str = "\n# A container that keeps crashing";
const TRIAL_COPY_COMMAND: &str = "\ncat \"$settings\" >\"$conf/zoo.cfg.new\"";
/// Where scripts without trials read `jute.maxbuffer`, and where today's does.
const MAX_BUFFER_SOURCES: (&str, &str) =
    ("' /config/zoo.cfg | tail", r#"' "${settings:-/config/zoo.cfg}" | tail"#);

/// Returns the key of the settings that only this pod reads.
pub(crate) fn trial_key(pod: &str) -> String {
    format!("{TRIAL_KEY_PREFIX}{pod}.cfg")
}

/// Makes a script prefer the settings under its pod's [`trial_key`]. Returns `None` if it reads its
/// settings in an unknown way.
pub(crate) fn add_trials(script: &str) -> Option<String> {
    let lines = &START_SCRIPT[START_SCRIPT.find(TRIAL_COMMENT)?
        ..START_SCRIPT.find(TRIAL_COPY_COMMAND)? + TRIAL_COPY_COMMAND.len()];
    let script =
        script.replace(COPY_COMMAND, lines).replace(MAX_BUFFER_SOURCES.0, MAX_BUFFER_SOURCES.1);
    (script.matches(lines).count() == 1).then_some(script)
}

/// Lines that every released script has, each with those that today's has before it for TLS and
/// SASL.
const LAUNCHER_INSERTIONS: [(&str, &str); 2] = [
    (
        r#"echo "dynamicConfigFile=$dynamic" >>"$conf/zoo.cfg.new""#,
        "# A member that has had TLS keeps a server list without client ports.\necho \
         clientPort=2181 >>\"$conf/zoo.cfg.new\"\n",
    ),
    (r#"Probes "$conf/zoo.cfg""#, r#"${LAUNCHER:+"$LAUNCHER"} "#),
];

/// Makes a script start the server through the class that `LAUNCHER` names, if any. Returns `None`
/// if it starts it in an unknown way.
pub(crate) fn add_launcher(script: &str) -> Option<String> {
    LAUNCHER_INSERTIONS.iter().try_fold(script.to_owned(), |script, (anchor, insertion)| {
        let both = format!("{insertion}{anchor}");
        (script.matches(anchor).count() == 1).then(|| {
            if script.contains(&both) { script.clone() } else { script.replace(anchor, &both) }
        })
    })
}

/// Builds a new ensemble's ConfigMap, with its settings.
pub(super) fn for_spec(spec: &CreateSpec) -> Value {
    let mut body = body(spec.reuses_volumes);
    let set = |text: String, change: &SettingChange| {
        zoo_cfg::set(&text, change.key, change.after.as_deref())
    };
    body["data"]["zoo.cfg"] =
        json!(spec.settings.iter().fold(initial_zoo_cfg(spec.reuses_volumes), set));
    if spec.reuses_volumes {
        body["data"][KEPT_VOLUMES_KEY] = json!("yes");
    }
    if !spec.security.is_default() {
        template::add_classes(&mut body);
    }
    body
}

/// Returns whether the start script in this ConfigMap makes UTF-8 the encoding of a JVM that has no
/// option for it.
pub(crate) fn defaults_to_utf8(data: &BTreeMap<String, String>) -> bool {
    !data.contains_key(KEPT_VOLUMES_KEY)
        && data.get(SCRIPT_KEY).is_some_and(|script| script.contains(UTF8_OPTION))
}

/// Returns the settings that a new ensemble has unless it is given others.
pub fn initial_settings(reuses_volumes: bool) -> SettingValues {
    zoo_cfg::read(&initial_zoo_cfg(reuses_volumes))
}

fn initial_zoo_cfg(has_served: bool) -> String {
    if has_served { [ZOO_CFG, FOR_RETAINED_DATA].concat() } else { ZOO_CFG.to_owned() }
}

/// Builds the ConfigMap. Set `has_served` when adopting volumes, so that members without data join
/// those that have it.
pub(super) fn body(has_served: bool) -> Value {
    let mut body = json!({
        "data": {
            SCRIPT_KEY: START_SCRIPT,
            "zoo.cfg": initial_zoo_cfg(has_served),
            "logback.xml": include_str!("logback.xml"),
            JSON_LOG_KEY: JSON_LOG,
            "log4j.properties": include_str!("log4j.properties"),
        },
    });
    add_probes(&mut body);
    if has_served {
        body["data"][FORMED_KEY] = json!("yes");
    }
    body
}

/// Adds the class that answers probes to a ConfigMap or a patch of one. Members don't read the
/// source, which documents the class.
pub(crate) fn add_probes(config_map: &mut Value) {
    config_map["data"]["Probes.java"] = json!(include_str!("Probes.java"));
    config_map["binaryData"]["Probes.class"] = json!(STANDARD.encode(PROBES));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn upgrade_script_replaces_only_old_lookups() {
        let (before, rest) = START_SCRIPT.split_once("resolves() {\n").unwrap();
        let (_, after) = rest.split_once("\n}\n").unwrap();
        assert_eq!(
            upgrade_script(&format!("{before}{LOOKUP_ALWAYS_TRUE}{after}")).as_deref(),
            Some(START_SCRIPT)
        );
        assert_eq!(
            upgrade_script(&format!("{before}{LOOKUP_TRUE_ON_TIMEOUT}{after}")).as_deref(),
            Some(START_SCRIPT)
        );
        assert_eq!(upgrade_script(START_SCRIPT), None);
    }

    /// Runs a script from where it reads `jute.maxbuffer`, and returns the first argument that the
    /// JVM gets.
    fn first_jvm_argument(script: &str, zoo_cfg: &str) -> String {
        let tail = script[script.find(MAX_BUFFER_COMMENT).unwrap()..]
            .replace(r#""${settings:-/config/zoo.cfg}""#, r#"<(printf %s "$1")"#)
            .replace("exec java", "echo");
        let script = format!("set -euo pipefail; HEAP_MB=64 SUPER_DIGEST=x jars= conf={tail}");
        let output = std::process::Command::new("bash")
            .args(["-c", &script, "start.sh", zoo_cfg])
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap().split(' ').next().unwrap().to_owned()
    }

    #[test]
    fn script_passes_last_max_buffer_to_jvm() {
        let older = add_max_buffer("set -e\nexec java \"-Xmx${HEAP_MB}m\" Main\n").unwrap();
        for script in [START_SCRIPT, &older] {
            assert!(passes_max_buffer(script));
            for (zoo_cfg, expected) in [
                ("tickTime=2000\n#jute.maxbuffer=5\n", "-Xmx64m"),
                ("jute.maxbuffer=4194304\n", "-Djute.maxbuffer=4194304"),
                ("jute.maxbuffer=5\n  jute.maxbuffer : 0x9fffff \r\n", "-Djute.maxbuffer=0x9fffff"),
            ] {
                assert_eq!(first_jvm_argument(script, zoo_cfg), expected, "{zoo_cfg}");
            }
        }
    }

    #[test]
    fn add_launcher_brings_an_older_script_up_to_date() {
        let older = LAUNCHER_INSERTIONS
            .iter()
            .fold(START_SCRIPT.to_owned(), |script, (_, insertion)| script.replace(insertion, ""));
        assert!(!older.contains("LAUNCHER") && !older.contains("clientPort"));
        for script in [&older, START_SCRIPT] {
            assert_eq!(add_launcher(script).as_deref(), Some(START_SCRIPT));
        }
        assert_eq!(add_launcher("exec zkServer.sh start-foreground\n"), None);
    }

    #[test]
    fn add_trials_brings_an_older_script_up_to_date() {
        let (before, rest) = START_SCRIPT.split_once(TRIAL_COMMENT).unwrap();
        let (_, after) = rest.split_once(TRIAL_COPY_COMMAND).unwrap();
        let older = format!("{before}{COPY_COMMAND}{after}")
            .replace(MAX_BUFFER_SOURCES.1, MAX_BUFFER_SOURCES.0);
        assert!(!older.contains("$settings") && !older.contains("${settings"));
        for script in [&older, START_SCRIPT] {
            assert_eq!(add_trials(script).as_deref(), Some(START_SCRIPT));
        }
        assert!(START_SCRIPT.contains(&trial_key("$HOSTNAME")));
        assert_eq!(add_trials("exec zkServer.sh start-foreground\n"), None);
    }

    #[test]
    fn rewritten_script_is_left_alone() {
        let overridden = START_SCRIPT.replace("  -cp ", "  -Djute.maxbuffer=9000000 -cp ");
        for script in [
            &overridden,
            "set -e\nexec zkServer.sh start-foreground\n",
            "set -e\nexec java -Djute.maxbuffer=9000000 Main\n",
        ] {
            assert_eq!(
                (passes_max_buffer(script), add_max_buffer(script)),
                (false, None),
                "{script}"
            );
        }
    }

    #[test]
    fn script_leaves_the_encoding_of_kept_volumes_alone() {
        let (functions, _) = START_SCRIPT.split_once("mkdir -p").unwrap();
        for (keys, flags) in
            [(&[SCRIPT_KEY][..], UTF8_OPTION), (&[SCRIPT_KEY, KEPT_VOLUMES_KEY], "")]
        {
            let folder = tempfile::tempdir().unwrap();
            keys.iter().for_each(|key| std::fs::write(folder.path().join(key), "").unwrap());
            let functions = functions.replace("/config/", &format!("{}/", folder.path().display()));
            let script = format!(
                "HOSTNAME=zk-0 SET_NAME=zk NAMESPACE=test JAVA_TOOL_OPTIONS=\n{functions}\necho \
                 ${{jvm_flags[*]}}"
            );
            let output = std::process::Command::new("bash").args(["-c", &script]).output().unwrap();
            assert_eq!(String::from_utf8(output.stdout).unwrap(), format!("{flags}\n"));
            let data =
                keys.iter().map(|key| ((*key).to_owned(), START_SCRIPT.to_owned())).collect();
            assert_eq!(defaults_to_utf8(&data), !flags.is_empty());
        }
    }

    #[test]
    fn joiner_omits_servers_whose_lookup_times_out() {
        // Stubs the lookup: it times out for zk-8, as with unresponsive DNS, and succeeds for other
        // names.
        let hanging_dns =
            r#"timeout() { if [[ $4 == */zk-8.* ]]; then command timeout 0.1 sleep 10; fi; }"#;
        let (functions, _) = START_SCRIPT.split_once("mkdir -p").unwrap();
        let script = format!(
            "HOSTNAME=zk-6 SET_NAME=zk NAMESPACE=test\n{functions}\ndata=/nonexistent\n\
             {hanging_dns}\njoining_list"
        );
        let output = std::process::Command::new("bash").args(["-c", &script]).output().unwrap();
        let list = String::from_utf8(output.stdout).unwrap();
        let servers: Vec<_> = list
            .lines()
            .filter_map(|line| line.strip_prefix("server.")?.split('=').next())
            .collect();
        assert_eq!(servers, ["1", "2", "3", "4", "5", "6", "8", "7"]);
    }
}

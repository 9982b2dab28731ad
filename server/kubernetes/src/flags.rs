//! Environment variables that hold JVM flags or `zoo.cfg` settings. They may also hold passwords,
//! so only the heap size and a few security settings are cached.

/// The heap in MiB, for the start script of ensembles that Menagerie creates.
pub const HEAP_MB_VAR: &str = "HEAP_MB";
/// The directories of an adopted ensemble, for the same script.
pub const DATA_DIR_VAR: &str = "DATA_DIR";
pub const LOG_DIR_VAR: &str = "DATA_LOG_DIR";
/// Variables read by `zkServer.sh` or the JVM. A heap size in them overrides the script's.
pub const JVM_FLAG_VARS: [&str; 3] = ["SERVER_JVMFLAGS", "JVMFLAGS", "_JAVA_OPTIONS"];
/// Flags that the JVM applies before those of the script.
pub const TOOL_OPTIONS_VAR: &str = "JAVA_TOOL_OPTIONS";
/// Flags that Confluent's start script passes on, usually for SASL.
pub const KAFKA_OPTIONS_VAR: &str = "KAFKA_OPTS";
/// Lines that the official image writes into `zoo.cfg`.
pub const EXTRA_CONFIG_VAR: &str = "ZOO_CFG_EXTRA";

/// `zoo.cfg` keys, which are also JVM system properties.
pub const SKIP_ACL: &str = "skipACL";
pub const SECURE_PORT: &str = "secureClientPort";
pub const FIPS_MODE: &str = "fips-mode";
const SNAPSHOT_KEYS: [&str; 2] = ["admin.snapshot.enabled", "admin.restore.enabled"];

/// The JVM flag that names the file with the SASL logins.
pub const JAAS_FLAG: &str = "-Djava.security.auth.login.config=";

/// Returns whether the variable holds JVM flags or settings.
pub fn is_flag_var(name: &str) -> bool {
    [TOOL_OPTIONS_VAR, KAFKA_OPTIONS_VAR, EXTRA_CONFIG_VAR].contains(&name)
        || JVM_FLAG_VARS.contains(&name)
}

/// Removes everything but the heap size, the JAAS file and the known settings from a value.
pub fn keep_relevant(value: &str) -> String {
    let words: Vec<&str> = value.split_whitespace().filter(|word| is_relevant(word)).collect();
    words.join(" ")
}

fn is_relevant(word: &str) -> bool {
    parse_heap(word).is_some() || parse_setting(word).is_some() || word.contains(JAAS_FLAG)
}

/// Extracts `512m` from `-Xmx512m`.
pub fn parse_heap(word: &str) -> Option<&str> {
    word.trim_matches(['"', '\'']).strip_prefix("-Xmx")
}

/// Converts `512m`, `2g`, `524288k` or a number of bytes to MiB.
pub fn parse_mib(amount: &str) -> Option<u32> {
    let number = amount.trim_end_matches(|unit: char| unit.is_ascii_alphabetic());
    let bytes = match amount[number.len()..].to_ascii_lowercase().as_str() {
        "" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        "g" => 1 << 30,
        _ => return None,
    };
    u32::try_from(number.parse::<u64>().ok()?.checked_mul(bytes)? >> 20).ok()
}

/// Splits `-Dzookeeper.skipACL=yes` or `skipACL=yes` into key and value, for known keys only.
pub fn parse_setting(word: &str) -> Option<(&str, &str)> {
    let word = word.trim_matches(['"', '\'']);
    let (key, value) = word.strip_prefix("-Dzookeeper.").unwrap_or(word).split_once('=')?;
    let is_known =
        [SKIP_ACL, SECURE_PORT, FIPS_MODE].contains(&key) || SNAPSHOT_KEYS.contains(&key);
    is_known.then_some((key, value))
}

/// Returns whether the AdminServer's snapshot and restore commands, which copy and replace the
/// entire database, are both disabled.
pub fn are_snapshots_disabled<'a>(
    settings: impl Iterator<Item = (&'a str, &'a str)> + Clone,
) -> bool {
    let disabled = settings.filter(|(_, value)| !value.eq_ignore_ascii_case("true"));
    SNAPSHOT_KEYS.iter().all(|key| disabled.clone().any(|(setting, _)| setting == *key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keep_relevant_drops_passwords_and_other_flags() {
        let flags = "-Xms1g -Xmx2g -Dzookeeper.ssl.keyStore.password=hunter2 \
            -Dzookeeper.skipACL=yes -Dadmin=x";
        assert_eq!(keep_relevant(flags), "-Xmx2g -Dzookeeper.skipACL=yes");
        assert_eq!(
            keep_relevant("ssl.keyStore.password=hunter2 admin.snapshot.enabled=false"),
            "admin.snapshot.enabled=false"
        );
        assert_eq!(keep_relevant("hunter2"), "");
    }
}

//! Variables that tell a server's JVM or its settings. People put passwords there, too, so that of their values only the words stay in memory that tell of
//! the heap, and of what is open to everybody.

/// The heap in MiB, read by the start script of this panel's own ensembles.
pub const OUR_HEAP: &str = "HEAP_MB";
/// Read by `zkServer.sh` or by the JVM itself; where they give a heap, it counts more than the script's own.
pub const OF_THE_HEAP: [&str; 3] = ["SERVER_JVMFLAGS", "JVMFLAGS", "_JAVA_OPTIONS"];
/// Read by the JVM, before what the script says.
pub const FIRST: &str = "JAVA_TOOL_OPTIONS";
/// Lines that the official image writes into `zoo.cfg`.
pub const LINES: &str = "ZOO_CFG_EXTRA";

/// Keys of `zoo.cfg`, which are also properties of the JVM.
pub const SKIP_ACL: &str = "skipACL";
pub const SECURE_PORT: &str = "secureClientPort";
const COPIES: [&str; 2] = ["admin.snapshot.enabled", "admin.restore.enabled"];

/// Whether the variable holds such words.
pub fn is_read(name: &str) -> bool {
    name == FIRST || name == LINES || OF_THE_HEAP.contains(&name)
}

/// What is kept of its value.
pub fn telling(value: &str) -> String {
    let words: Vec<&str> = value.split_whitespace().filter(|word| heap(word).is_some() || setting(word).is_some()).collect();
    words.join(" ")
}

/// The amount in `-Xmx512m`.
pub fn heap(word: &str) -> Option<&str> {
    word.trim_matches(['"', '\'']).strip_prefix("-Xmx")
}

/// Key and value of `-Dzookeeper.skipACL=yes`, or of a line `skipACL=yes`.
pub fn setting(word: &str) -> Option<(&str, &str)> {
    let word = word.trim_matches(['"', '\'']);
    let (key, value) = word.strip_prefix("-Dzookeeper.").unwrap_or(word).split_once('=')?;
    (key == SKIP_ACL || key == SECURE_PORT || COPIES.contains(&key)).then_some((key, value))
}

/// Whether both commands by which the AdminServer copies and replaces the whole database are switched off.
pub fn are_copies_off<'a>(told: impl Iterator<Item = (&'a str, &'a str)> + Clone) -> bool {
    let is_off = |key: &&str| told.clone().any(|(told, value)| told == *key && !value.eq_ignore_ascii_case("true"));
    COPIES.iter().all(is_off)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_flags_only_the_words_stay_that_tell_of_heap_and_open_doors() {
        let flags = "-Xms1g -Xmx2g -Dzookeeper.ssl.keyStore.password=hunter2 -Dzookeeper.skipACL=yes -Dadmin=x";
        assert_eq!(telling(flags), "-Xmx2g -Dzookeeper.skipACL=yes");
        assert_eq!(telling("ssl.keyStore.password=hunter2 admin.snapshot.enabled=false"), "admin.snapshot.enabled=false");
        assert_eq!(telling("hunter2"), "");
    }
}

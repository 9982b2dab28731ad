//! Parses the directories and some settings from the output of the four-letter command `conf`.

use menagerie_core::observed::{Directories, RunningConfig};
use menagerie_model::ensemble::diagnostics::REPORTED_SETTINGS;

use super::refusal::{self, Refusal};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    Serving(RunningConfig),
    NotServing,
    /// `conf` is not on the whitelist (the default from 3.5.3 on).
    NotWhitelisted,
}

/// The error for output that isn't ZooKeeper's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid response to conf: {0:?}")]
pub struct ParseConfError(pub String);

/// Parses `key=value` lines.
pub fn parse(text: &str) -> Result<Reply, ParseConfError> {
    match refusal::parse(text) {
        Some(Refusal::NotServing) => return Ok(Reply::NotServing),
        Some(Refusal::NotWhitelisted) => return Ok(Reply::NotWhitelisted),
        None => {}
    }
    let (data, log) = value(text, "dataDir")
        .zip(value(text, "dataLogDir"))
        .ok_or_else(|| ParseConfError(text.chars().take(80).collect()))?;
    let settings = REPORTED_SETTINGS.map(|key| value(text, key)?.parse().ok());
    Ok(Reply::Serving(RunningConfig { directories: Directories::new(data, log), settings }))
}

/// Returns whether reading can stop: the last needed setting or a refusal has arrived. A standalone
/// server closes the stream earlier.
pub fn is_complete(text: &str) -> bool {
    let full_lines = text.rsplit_once('\n').map_or("", |(lines, _)| lines);
    value(full_lines, "syncLimit").is_some() || refusal::is_complete(text)
}

fn value<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    text.lines()
        .find_map(|line| line.strip_prefix(key)?.strip_prefix('='))
        .filter(|value| !value.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEADER: &str = include_str!("fixtures/3.8.0-leader.conf.txt");

    #[test]
    fn directories_omit_version_folder() {
        let directories = Directories {
            data: "/var/lib/zookeeper/s2/data".into(),
            log: "/var/lib/zookeeper/s2/datalog".into(),
        };
        assert_eq!(
            parse(LEADER),
            Ok(Reply::Serving(RunningConfig {
                directories,
                settings: [2_000, 0, 4_000, 40_000, 10, 5].map(Some)
            }))
        );
    }

    #[test]
    fn output_is_complete_after_last_setting() {
        let until = |end: &str| &LEADER[..LEADER.find(end).unwrap()];
        assert!(is_complete(until("electionAlg")) && is_complete(LEADER));
        assert!(!is_complete(until("\nelectionAlg")) && !is_complete(until("syncLimit")));
    }

    #[test]
    fn refusals_differ_from_parse_errors() {
        assert_eq!(
            parse("conf is not executed because it is not in the whitelist.\n"),
            Ok(Reply::NotWhitelisted)
        );
        assert_eq!(
            parse("This ZooKeeper instance is not currently serving requests\n"),
            Ok(Reply::NotServing)
        );
        assert!(parse("dataDir=/data\n").is_err());
    }
}

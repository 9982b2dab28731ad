//! Checks that a custom start command only computes the server's ID and list, which the running
//! members report anyway.
//!
//! This doesn't interpret the shell. It refuses every word through which a script could reach the
//! configuration: the image's variables, JVM flags, and files other than the image's scripts and
//! the data directories.

use menagerie_model::actions::adoption::{AdoptionFact, Refusal};

use super::{family::Traits, pod::OriginalPod};

/// The variables with a server's ID and list.
pub(crate) const IDENTITY_VARS: [&str; 5] =
    ["ZOO_MY_ID", "ZOO_SERVER_ID", "ZOO_SERVERS", "ZOOKEEPER_SERVER_ID", "ZOOKEEPER_SERVERS"];
const HARMLESS_PATHS: [&str; 7] = [
    "/bin/bash",
    "/bin/sh",
    "/usr/bin/bash",
    "/usr/bin/env",
    "/dev/null",
    "/dev/stderr",
    "/etc/hostname",
];
const REFUSED_COMMANDS: [&str; 9] =
    ["java", "source", "eval", "cd", "ln", "mv", "cp", "rm", "mount"];
const CONFIG_SUFFIXES: [&str; 5] = [".sh", ".cfg", ".conf", ".env", ".properties"];

/// The words of a command and of the mounted scripts that it names.
pub(crate) struct Script {
    words: Vec<String>,
    /// The paths of those scripts.
    pub files: Vec<String>,
    /// Whether the image's entrypoint runs, and so writes the configuration and drops root.
    pub runs_entrypoint: bool,
}

impl Script {
    pub fn read(pod: &OriginalPod, traits: &Traits) -> Self {
        let mut words = Vec::new();
        let mut files = Vec::new();
        let arguments = pod.server.command.iter().chain(&pod.server.args).flatten();
        for word in arguments.flat_map(|argument| split_words(argument)) {
            match pod.file(&word) {
                _ if files.contains(&word) => {}
                Ok(Some(text)) if !word.ends_with(".cfg") => {
                    words.extend(split_words(text));
                    files.push(word);
                }
                _ => words.push(word),
            }
        }
        let runs_entrypoint = pod.server.command.is_none()
            || words.iter().any(|word| traits.entrypoints.contains(&word.as_str()));
        Self { words, files, runs_entrypoint }
    }

    /// Fails with the first word that isn't understood. `paths` are the files and directories that
    /// the script may name.
    pub fn check(&self, traits: &Traits, paths: &[&str]) -> Result<(), AdoptionFact> {
        for word in self.words.iter().map(String::as_str) {
            let is_harmless = IDENTITY_VARS.contains(&word) || HARMLESS_PATHS.contains(&word);
            let is_known = is_harmless || paths.contains(&word) || starts_server(word, traits);
            if !is_known && may_configure(word, traits) {
                return Err(Refusal::Script.of(word));
            }
        }
        match self.words.first() {
            Some(first) if !self.words.iter().any(|word| starts_server(word, traits)) => {
                Err(Refusal::Script.of(first))
            }
            _ => Ok(()),
        }
    }
}

fn starts_server(word: &str, traits: &Traits) -> bool {
    traits.entrypoints.contains(&word) || traits.scripts.contains(&word)
}

fn may_configure(word: &str, traits: &Traits) -> bool {
    // `sed` expressions have pieces such as `/g` and `/0.0.0.0`.
    let is_path = word
        .strip_prefix('/')
        .is_some_and(|rest| rest.len() > 1 && rest.starts_with(char::is_alphabetic));
    is_path
        || ["ZOO", "ZK_SERVER", "KAFKA_", "CLASSPATH", "-D", "-X", "./", "../"]
            .iter()
            .any(|prefix| word.starts_with(prefix))
        || traits.flag_vars.contains(&word)
        || REFUSED_COMMANDS.contains(&word)
        || CONFIG_SUFFIXES.iter().any(|suffix| word.ends_with(suffix))
}

fn split_words(text: &str) -> impl Iterator<Item = String> {
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let words =
        lines.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && !"_-./".contains(c)));
    words.map(|word| word.trim_end_matches('/')).filter(|word| !word.is_empty()).map(str::to_owned)
}

//! Checks the catalogues for untranslated text and banned phrases.
//!
//! The compiler ensures that each language is complete. These tests read the source files, so they cover every branch of every message.

use std::{fs, path::Path};

/// Proper names and technical terms that are the same in every language.
const UNTRANSLATED_TERMS: &[&str] = &[
    "cluster-issuer",
    "SASL",
    "Pod",
    "ACL",
    "Znode",
    "YAML",
    "CSV",
    "JSON Lines",
    "Ctrl",
    "Menagerie",
    "StatefulSet",
    "Leader",
    "Follower",
    "JSON",
    "Enter",
    "Esc",
    "zh-Hans",
    "Running",
    "Bound",
    "HBase",
    "Hadoop",
    "BookKeeper",
    "Pulsar",
    "Kafka",
    "Solr",
    "ClickHouse",
    "NiFi",
    "Curator",
    "Flink",
    "Druid",
    "Helix",
    "XML",
    "Protocol Buffers",
    "URL",
    "CPU",
    "Slack",
    "Teams",
    "Alertmanager",
];

/// Returns the string literals in a language's sources, as `(file name, text)`.
fn literals(language: &str) -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(language);
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    files.flat_map(|path| extract_literals(&fs::read_to_string(&path).unwrap(), path.file_name().unwrap().to_str().unwrap())).collect()
}

fn extract_literals(source: &str, file: &str) -> Vec<(String, String)> {
    let lines = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    lines.flat_map(|line| line.split('"').skip(1).step_by(2).map(|text| (file.to_owned(), text.to_owned())).collect::<Vec<_>>()).collect()
}

fn is_chinese(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}

fn strip_placeholders(text: &str) -> String {
    let mut depth = 0;
    text.chars()
        .filter(|c| {
            depth += i32::from(*c == '{') - i32::from(*c == '}');
            depth == 0 && *c != '}'
        })
        .collect()
}

#[test]
fn chinese_catalogue_has_no_english_text() {
    let literals = literals("zh");
    assert!(literals.len() > 400, "too few string literals found");
    let is_key = |text: &str| text.chars().all(|c| c.is_ascii_lowercase() || c == '_');
    let untranslated: Vec<_> = literals
        .iter()
        .filter(|(_, text)| {
            let stripped = strip_placeholders(text);
            let name = stripped.trim_matches(|c: char| !c.is_alphanumeric());
            !UNTRANSLATED_TERMS.contains(&name) && !is_key(text)
        })
        .filter(|(_, text)| {
            let stripped = strip_placeholders(text);
            stripped.chars().filter(char::is_ascii_alphabetic).count() > 1 && !stripped.chars().any(is_chinese)
        })
        .collect();
    assert!(untranslated.is_empty(), "{untranslated:#?}");
}

#[test]
fn english_catalogue_has_no_chinese_text() {
    let untranslated: Vec<_> = literals("en").into_iter().filter(|(_, text)| text.chars().any(is_chinese)).collect();
    assert!(untranslated.is_empty(), "{untranslated:#?}");
}

#[test]
fn both_catalogues_have_the_same_files() {
    let files = |language: &str| {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(language);
        let mut names: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        names
    };
    assert_eq!(files("en"), files("zh"));
}

/// Phrases that read like a poor translation. The rules are in docs/development/wording.md.
const BANNED_PHRASES: [&str; 16] = [
    "this panel",
    "the panel",
    "somebody",
    "nobody",
    "whoever",
    "anew",
    "for ever",
    "our side",
    "all the same",
    "under way",
    "by itself.",
    "one after the other",
    "does not answer since",
    "does not serve since",
    "is down since",
    "stands in",
];

#[test]
fn english_catalogue_follows_wording_rules() {
    let contains_phrase = |text: &str, phrase: &str| {
        text.match_indices(phrase).any(|(at, _)| !text[at + phrase.len()..].starts_with(|c: char| c.is_alphanumeric() || c == '_'))
    };
    let find_banned = |text: &str| BANNED_PHRASES.into_iter().find(|phrase| contains_phrase(&text.to_lowercase(), phrase));
    let english = literals("en");
    assert!(english.len() > 400, "too few string literals found");
    let violations: Vec<_> = english.into_iter().filter_map(|(file, text)| Some((file, find_banned(&text)?, text))).collect();
    assert!(violations.is_empty(), "{violations:#?}");
}

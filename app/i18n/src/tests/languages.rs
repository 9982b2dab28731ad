//! Checks the catalogue for untranslated text, missing arguments and banned phrases.
//!
//! The compiler ensures that each language is complete. These tests read the source files, so they
//! cover every branch of every message.

use std::{collections::BTreeSet, fs, path::Path};

use proc_macro2::{TokenStream, TokenTree};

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
    "wasm32",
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

/// The string literals of one message, or a literal outside any message.
struct Sentences {
    file: String,
    english: Vec<String>,
    chinese: Vec<String>,
}

fn catalogue() -> Vec<Sentences> {
    let mut found = Vec::new();
    read_sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/catalogue"), &mut found);
    assert!(found.len() > 4_000, "too few messages found");
    found
}

fn read_sources(path: &Path, found: &mut Vec<Sentences>) {
    if path.is_dir() {
        fs::read_dir(path).unwrap().for_each(|entry| read_sources(&entry.unwrap().path(), found));
        return;
    }
    let source = fs::read_to_string(path).unwrap();
    let code: Vec<_> = source.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let tokens: TokenStream = code.join("\n").parse().unwrap();
    read_tokens(path.file_name().unwrap().to_str().unwrap(), &Vec::from_iter(tokens), found);
}

fn read_tokens(file: &str, tokens: &[TokenTree], found: &mut Vec<Sentences>) {
    for (index, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else {
            found.extend(string(token).map(|text| Sentences {
                file: file.into(),
                english: vec![text.clone()],
                chinese: vec![text],
            }));
            continue;
        };
        let mut inner = Vec::from_iter(group.stream());
        if let Some(at) = first_sentence(&tokens[..index], &inner) {
            let sentences: Vec<_> = inner.drain(at..at + 3).collect();
            found.push(Sentences {
                file: file.into(),
                english: strings(&sentences[0]),
                chinese: strings(&sentences[2]),
            });
        }
        read_tokens(file, &inner, found);
    }
}

/// Returns where the sentences begin, if these are the arguments of a macro that takes some.
fn first_sentence(before: &[TokenTree], arguments: &[TokenTree]) -> Option<usize> {
    let [.., TokenTree::Ident(name), TokenTree::Punct(bang)] = before else { return None };
    match format!("{name}{bang}").as_str() {
        "text!" | "message!" | "phrase!" => Some(0),
        "plural!" | "count!" => {
            arguments.iter().position(|token| token.to_string() == ",").map(|comma| comma + 1)
        }
        _ => None,
    }
}

/// Returns a string literal's text, with its continued lines joined.
fn string(token: &TokenTree) -> Option<String> {
    let literal = token.to_string();
    let mut lines = literal.strip_prefix('"')?.strip_suffix('"')?.split("\\\n");
    let first = lines.next()?.to_owned();
    Some(lines.fold(first, |text, line| text + line.trim_start()))
}

/// Returns a literal's text, or those of a list of forms.
fn strings(token: &TokenTree) -> Vec<String> {
    match token {
        TokenTree::Group(forms) => {
            forms.stream().into_iter().filter_map(|form| string(&form)).collect()
        }
        literal => Vec::from_iter(string(literal)),
    }
}

/// Returns what a language can show, as `(file name, text)`.
fn literals(language: fn(&Sentences) -> &[String]) -> Vec<(String, String)> {
    catalogue()
        .iter()
        .flat_map(|message| {
            language(message).iter().map(|text| (message.file.clone(), text.clone()))
        })
        .collect()
}

/// Returns the names that the forms of a sentence insert.
fn placeholders(forms: &[String]) -> BTreeSet<&str> {
    let names = forms
        .iter()
        .flat_map(|form| form.split('{').skip(1))
        .filter_map(|rest| rest.split(['}', ':']).next());
    names.filter(|name| name.starts_with(char::is_alphabetic)).collect()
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
    let literals = literals(|message| &message.chinese);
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
            stripped.chars().filter(char::is_ascii_alphabetic).count() > 1
                && !stripped.chars().any(is_chinese)
        })
        .collect();
    assert!(untranslated.is_empty(), "{untranslated:#?}");
}

#[test]
fn english_catalogue_has_no_chinese_text() {
    let untranslated: Vec<_> = literals(|message| &message.english)
        .into_iter()
        .filter(|(_, text)| text.chars().any(is_chinese))
        .collect();
    assert!(untranslated.is_empty(), "{untranslated:#?}");
}

/// The compiler only notices a missing argument if nothing else uses the variable.
#[test]
fn languages_insert_the_same_arguments() {
    let mut differing = catalogue();
    differing.retain(|message| placeholders(&message.english) != placeholders(&message.chinese));
    let differing: Vec<_> =
        differing.into_iter().map(|message| (message.file, message.english)).collect();
    assert!(differing.is_empty(), "{differing:#?}");
}

#[test]
fn no_arm_returns_an_empty_string() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/catalogue");
    let mut paths = vec![folder];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }
        let code: String = fs::read_to_string(&path).unwrap().split_whitespace().collect();
        for empty in
            ["=>String::new()", "=>{String::new()}", "returnString::new()", r#"=>"","#, r#"=>{""}"#]
        {
            assert!(
                !code.contains(empty),
                "{} has `{empty}`: return an `Option` instead",
                path.display()
            );
        }
    }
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
        text.match_indices(phrase).any(|(at, _)| {
            !text[at + phrase.len()..].starts_with(|c: char| c.is_alphanumeric() || c == '_')
        })
    };
    let find_banned = |text: &str| {
        BANNED_PHRASES.into_iter().find(|phrase| contains_phrase(&text.to_lowercase(), phrase))
    };
    let english = literals(|message| &message.english);
    let violations: Vec<_> = english
        .into_iter()
        .filter_map(|(file, text)| Some((file, find_banned(&text)?, text)))
        .collect();
    assert!(violations.is_empty(), "{violations:#?}");
}

//! Generates the pages of `docs/reference`, and fails if one is stale. `make reference` rewrites
//! them.
//!
//! The page of metrics is generated beside their fixtures, in `menagerie-state`.

#[path = "../tests/support/reference_page.rs"]
mod reference_page;

use clap::{Arg, ArgAction, Command, CommandFactory};
use menagerie_core::config::Config;
use menagerie_i18n::ENGLISH;
use menagerie_model::{
    IntoEnumIterator,
    alerts::{Rule, RuleSettings},
    error::AppError,
};
use menagerie_routes::Runbook;
use regex::Regex;
use serde_json::{Value, json};

use self::reference_page::{assert_current, code, escape, table};
use crate::Cli;

#[test]
fn commands_reference_is_current() {
    let mut root = Cli::command();
    root.build();
    let intro = "# Commands\n\nThis page lists every command with its arguments, as `--help` does. \
        The options of `menagerie` itself apply to all commands. [Errors](errors.md#exit-codes) \
        has the exit codes.\n";
    assert_current("commands.md", &format!("{intro}{}", command_section("menagerie", &root, None)));
}

fn command_section(path: &str, command: &Command, parent: Option<&Command>) -> String {
    let level = if path.matches(' ').count() < 2 { "##" } else { "###" };
    let about = command
        .get_long_about()
        .or(command.get_about())
        .map(ToString::to_string)
        .unwrap_or_default();
    let usage = command.clone().render_usage().to_string();
    let mut text = format!(
        "\n{level} {path}\n\n{}\n\n```text\n{}\n```\n",
        escape(&sentence(&about)),
        usage.trim_end()
    );
    let inherited: Vec<_> = parent
        .into_iter()
        .flat_map(Command::get_arguments)
        .filter(|arg| arg.is_global_set())
        .map(Arg::get_id)
        .collect();
    let arguments = command
        .get_arguments()
        .filter(|arg| !arg.is_hide_set() && !inherited.contains(&arg.get_id()))
        .filter(|arg| !matches!(arg.get_action(), ArgAction::Help | ArgAction::Version));
    text += &table(["argument", "meaning"], arguments.map(argument_row));
    for child in
        command.get_subcommands().filter(|child| !child.is_hide_set() && child.get_name() != "help")
    {
        text += &command_section(&format!("{path} {}", child.get_name()), child, Some(command));
    }
    text
}

fn argument_row(arg: &Arg) -> [String; 2] {
    let short = match (arg.get_short(), arg.get_long()) {
        (Some(short), Some(_)) => format!("`-{short}`, "),
        _ => String::new(),
    };
    let mut meaning = sentence(
        &arg.get_long_help().or(arg.get_help()).map(ToString::to_string).unwrap_or_default(),
    );
    let values: Vec<_> = arg
        .get_possible_values()
        .iter()
        .filter(|value| !value.is_hide_set())
        .map(|value| code(value.get_name()))
        .collect();
    let defaults: Vec<_> = arg
        .get_default_values()
        .iter()
        .filter(|value| !value.is_empty())
        .map(|value| code(&value.to_string_lossy()))
        .collect();
    for (label, list) in [("Values", values), ("Default", defaults)] {
        if arg.get_action().takes_values() && !list.is_empty() {
            meaning += &format!(" {label}: {}.", list.join(", "));
        }
    }
    if let Some(variable) = arg.get_env() {
        meaning += &format!(" Variable: `{}`.", variable.display());
    }
    [format!("{short}`{arg}`"), meaning]
}

/// Restores the full stop that clap removes.
fn sentence(text: &str) -> String {
    if text.is_empty() || text.ends_with('.') { text.to_owned() } else { format!("{text}.") }
}

/// The files that define the configuration's structs.
const CONFIG_SOURCES: [&str; 7] = [
    include_str!("../core/src/config.rs"),
    include_str!("../core/src/config/alerts.rs"),
    include_str!("../core/src/config/backup.rs"),
    include_str!("../core/src/config/mail.rs"),
    include_str!("../core/src/config/oidc.rs"),
    include_str!("../core/src/config/prometheus.rs"),
    include_str!("../../app/model/src/actions/create.rs"),
];

/// Returns a configuration that has every table, and only the keys that these require.
fn minimal_config() -> Value {
    json!({
        "database_url": "a",
        "clusters": [{"name": "a"}],
        "first_admin": {"name": "a"},
        "oidc": {"issuer": "a", "client_id": "a"},
        "backup": {"s3": {}, "gcs": {}, "azure": {}},
        "alerts": {"receivers": [{}]},
        "prometheus": [{"cluster": "a", "url": "a"}],
        "mail": {"url": "a", "from": "a", "allowed_domains": []},
    })
}

#[test]
fn configuration_reference_is_current() {
    let config: Config = serde_json::from_value(minimal_config()).unwrap();
    let intro = "# Configuration\n\nThe server reads these keys from a TOML file (`menagerie serve \
        --config menagerie.toml`) and from the environment. A wrong value stops the start, and the \
        error names its key.\n\nA variable is the key in upper case, with the prefix `MENAGERIE_` \
        and `__` between levels. A `0` stands for the index in a list. The environment overrides \
        the file, also for one entry of a list: `MENAGERIE_CLUSTERS__0__CONTEXT`.\n\n## General\n";
    assert_current(
        "configuration.md",
        &format!("{intro}{}", config_section("Config", "", &format!("{config:#?}"))),
    );
}

/// Formats the keys of a struct, followed by a section for each table in it. `dump` is the `{:#?}`
/// of the minimal configuration.
fn config_section(name: &str, prefix: &str, dump: &str) -> String {
    let opening = format!("pub struct {name} {{");
    let source = CONFIG_SOURCES.into_iter().find(|source| source.contains(&opening)).unwrap();
    let table_type = Regex::new(r"\w+Config|VersionOffer").unwrap();
    let mut rows = Vec::new();
    let mut sections = String::new();
    for item in
        items(source, &opening).iter().filter(|item| !item.attributes.contains("serde(skip)"))
    {
        let (field, field_type) = item.line.trim_start_matches("pub ").split_once(": ").unwrap();
        let key = format!("{prefix}{field}");
        assert!(!item.doc.is_empty(), "{name}::{field} needs a doc comment");
        if let Some(child) = table_type.find(field_type) {
            let index = if field_type.starts_with("Vec<") { ".0" } else { "" };
            let keys = config_section(child.as_str(), &format!("{key}{index}."), dump);
            sections += &format!("\n## `{key}`\n\n{}\n{keys}", escape(&item.doc));
        } else {
            let is_required =
                minimal_config().pointer(&format!("/{}", key.replace('.', "/"))).is_some();
            let default = if is_required {
                "required".to_owned()
            } else {
                code(&default_value(dump, name, field))
            };
            rows.push([code(&key), default, item.doc.clone()]);
        }
    }
    table(["key", "default", "meaning"], rows) + &sections
}

/// Reads a field from the first struct of that name in the dump, and formats it as users write it.
/// Empty if it is unset.
fn default_value(dump: &str, name: &str, field: &str) -> String {
    let opening = format!("{name} {{");
    let mut lines =
        dump.lines().skip_while(|line| *line != opening && !line.ends_with(&format!(" {opening}")));
    let indent = lines.next().unwrap().chars().take_while(|letter| *letter == ' ').count() + 4;
    let label = format!("{}{field}: ", " ".repeat(indent));
    match lines.find_map(|line| line.strip_prefix(label.as_str())).unwrap().trim_end_matches(',') {
        "None" | "[]" | "Selector(" => String::new(),
        "[" if lines.next().unwrap().trim() == "Everything," => r#"["*"]"#.to_owned(),
        text if text.starts_with('"') => text.trim_matches('"').to_owned(),
        text if text.ends_with(['[', '(', '{']) => {
            panic!("can't format the default of {name}::{field}")
        }
        text => snake_case(text),
    }
}

fn snake_case(name: &str) -> String {
    Regex::new(r"\B([A-Z])").unwrap().replace_all(name, "_$1").to_lowercase()
}

/// A field or a variant in Rust source.
#[derive(Default)]
struct Item {
    doc: String,
    attributes: String,
    line: String,
}

/// Lists the items of the struct or enum that starts with the line `opening`. It relies on
/// rustfmt's layout.
fn items(source: &str, opening: &str) -> Vec<Item> {
    let body =
        source.lines().skip_while(|line| *line != opening).skip(1).take_while(|line| *line != "}");
    let mut items = Vec::new();
    let mut next = Item::default();
    for line in body.filter_map(|line| line.strip_prefix("    ")) {
        if let Some(doc) = line.strip_prefix("///") {
            next.doc = format!("{}{doc}", next.doc).trim().to_owned();
        } else if line.starts_with("#[") {
            next.attributes += line;
        } else if line.starts_with(char::is_alphabetic) {
            items.push(Item { line: line.to_owned(), ..next });
            next = Item::default();
        }
    }
    items
}

#[test]
fn chart_values_reference_is_current() {
    let mut rows: Vec<[String; 3]> = Vec::new();
    let mut path = Vec::new();
    let mut comments = Vec::new();
    for line in include_str!("../../deploy/chart/values.yaml")
        .lines()
        .filter(|line| !line.trim().is_empty())
    {
        if let Some(comment) = line.trim().strip_prefix('#') {
            comments.push(comment.trim());
            continue;
        }
        let (entry, comment) = line.split_once(" # ").unwrap_or((line, ""));
        let is_entry = entry.contains(':') && !entry.trim().starts_with('-');
        assert!(is_entry, "write each value of values.yaml on the line of its key: {line}");
        let (key, value) = entry.split_once(':').unwrap();
        path.truncate((key.len() - key.trim_start().len()) / 2);
        path.push(key.trim());
        comments.push(comment);
        let meaning = comments.join(" ").trim().to_owned();
        comments.clear();
        if !value.trim().is_empty() || !meaning.is_empty() {
            rows.push([code(&path.join(".")), code(value.trim()), meaning]);
        }
    }
    let intro = "# Chart values\n\nThese are the values of the Helm chart in `deploy/chart`. \
        `settings` takes any [configuration key](configuration.md).\n";
    assert_current(
        "chart-values.md",
        &format!("{intro}{}", table(["value", "default", "meaning"], rows)),
    );
}

#[test]
fn alert_rules_reference_is_current() {
    let rows = Rule::iter().map(|rule| {
        let mut condition = ENGLISH.alert_condition(
            rule,
            RuleSettings { limit: rule.limit(), for_s: rule.for_s(), is_off: false },
        );
        if rule.gauge().is_some_and(|gauge| gauge.needs_prometheus()) {
            condition += "; needs Prometheus";
        }
        let runbook =
            format!("[{}](../{})", (ENGLISH.alerts.rule)(rule), Runbook::for_rule(rule).target());
        [
            code(rule.key()),
            runbook,
            condition,
            rule.severity().into_str().to_owned(),
            code(&rule.alert_name()),
        ]
    });
    let intro = "# Alert rules\n\nMenagerie evaluates these rules, and each title links to its \
        runbook. [Alerts](../monitoring/alerts.md) explains how to change their defaults.\n";
    let rules =
        table(["rule", "title", "fires", "severity", "name in Prometheus and Alertmanager"], rows);
    assert_current("alert-rules.md", &format!("{intro}{rules}"));
}

#[test]
fn errors_reference_is_current() {
    let source = include_str!("../../app/model/src/error.rs");
    let renamed = Regex::new(r#"strum\(serialize = "(\w+)""#).unwrap();
    let mut errors = Vec::new();
    for item in items(source, "pub enum AppError {") {
        let variant = item.line.split([' ', ',']).next().unwrap();
        let kind = renamed
            .captures(&item.attributes)
            .map_or_else(|| snake_case(variant), |found| found[1].to_owned());
        if AppError::KINDS.contains(&kind.as_str()) {
            // Finds the variant's arm in `AppError::status`.
            let arm = Regex::new(&format!(r"AppError::{variant}\b[^=]*=> ([0-9]+)")).unwrap();
            errors.push([
                arm.captures(source).unwrap()[1].to_owned(),
                code(&kind),
                item.doc.clone(),
            ]);
        }
    }
    assert_eq!(errors.len(), AppError::KINDS.len());
    errors.sort();
    let exit_codes = include_str!("../cli/src/exit.rs")
        .lines()
        .filter_map(|line| line.strip_prefix("//! - ")?.split_once(": "));
    let text = format!(
        "# Errors\n\nScripts can rely on the `kind` of a REST error and on the exit code of a \
         command. The sentences beside them may change.\n\n## REST errors\n\nAn error is a problem \
         document (RFC 9457). Its `detail` says what to do.\n{}\n## Exit codes\n{}",
        table(["status", "kind", "meaning"], errors),
        table(
            ["code", "meaning"],
            exit_codes.map(|(number, meaning)| [number.to_owned(), meaning.to_owned()])
        ),
    );
    assert_current("errors.md", &text);
}

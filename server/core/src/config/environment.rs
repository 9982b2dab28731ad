//! Reads keys from environment variables such as `MENAGERIE_PROBE__TIMEOUT_MS`, or
//! `MENAGERIE_CLUSTERS__0__NAME` for a list element.
//!
//! A value is parsed like TOML only if its key rejects a string, so that an all-digit password
//! stays a string.

use std::{
    collections::{BTreeMap, BTreeSet},
    env,
};

use figment::{
    Error, Figment, Metadata, Profile, Provider,
    error::Kind,
    value::{Dict, Map, Value},
};
use serde::de::DeserializeOwned;

const PREFIX: &str = "MENAGERIE_";
/// Lists grow one element at a time, so no real configuration reaches this.
const MAX_LIST_LENGTH: usize = 1_000;

/// The configuration variables, by key path.
#[derive(Clone, Debug)]
pub(super) struct Environment {
    raw_values: BTreeMap<Vec<String>, String>,
    /// The file's values, so that variables can modify its lists.
    file: Dict,
    non_string_keys: BTreeSet<Vec<String>>,
}

impl Environment {
    /// Reads the variables whose first segment is a known key. Unrelated ones share the prefix
    /// (build cache, test cluster).
    pub fn read(is_key: impl Fn(&str) -> bool) -> Self {
        let variables = env::vars_os().filter_map(|(name, value)| {
            Some((name.into_string().ok()?, value.into_string().ok()?))
        });
        Self::new(variables, is_key)
    }

    pub fn new(
        variables: impl Iterator<Item = (String, String)>,
        is_key: impl Fn(&str) -> bool,
    ) -> Self {
        let path = |name: &str| -> Option<Vec<String>> {
            let rest = name
                .get(..PREFIX.len())
                .filter(|start| start.eq_ignore_ascii_case(PREFIX))
                .map(|start| &name[start.len()..])?;
            Some(rest.to_ascii_lowercase().split("__").map(str::to_owned).collect())
        };
        let raw_values = variables
            .filter_map(|(name, text)| Some((path(&name).filter(|path| is_key(&path[0]))?, text)))
            .collect();
        Self { raw_values, file: Dict::new(), non_string_keys: BTreeSet::new() }
    }

    /// Merges the environment over the file, calls `apply_overrides`, and deserialises the result.
    pub fn extract<T: DeserializeOwned>(
        mut self,
        file: Figment,
        apply_overrides: impl Fn(Figment) -> Figment,
    ) -> Result<T, Error> {
        self.file = file.extract()?;
        loop {
            let error = match apply_overrides(file.clone().merge(&self)).extract() {
                Ok(config) => return Ok(config),
                Err(error) => error,
            };
            let needs_parsing = matches!(error.kind, Kind::InvalidType(..))
                && self.raw_values.contains_key(&error.path);
            if !needs_parsing || !self.non_string_keys.insert(error.path.clone()) {
                return Err(error);
            }
        }
    }

    fn parse_value(&self, path: &[String], text: &str) -> Value {
        // Parsing never fails: it falls back to a string.
        match text.parse() {
            Ok(value @ Value::String(..)) => value,
            Ok(value) if self.non_string_keys.contains(path) => value,
            _ => text.into(),
        }
    }
}

impl Provider for &Environment {
    fn metadata(&self) -> Metadata {
        Metadata::named("the environment")
    }

    fn data(&self) -> Result<Map<Profile, Dict>, Error> {
        let mut root = Dict::new();
        let mut variables: Vec<_> = self.raw_values.iter().collect();
        // Lists grow one element at a time, so index 2 must come before index 10.
        variables.sort_by_cached_key(|(path, _)| {
            path.iter().map(|key| (key.parse::<usize>().ok(), key.clone())).collect::<Vec<_>>()
        });
        for (path, text) in variables {
            let [first, rest @ ..] = path.as_slice() else { continue };
            let file = self.file.get(first);
            let slot = root.entry(first.clone()).or_insert_with(|| initial_value(file));
            insert_at(slot, file, rest, self.parse_value(path, text))
                .map_err(|error| Error::from(error).with_path(path.join(".")))?;
        }
        Ok(Profile::Default.collect(root))
    }
}

/// Returns the file's value if it is a list, because merging replaces a list entirely. Otherwise
/// returns an empty table.
fn initial_value(file: Option<&Value>) -> Value {
    file.filter(|value| matches!(value, Value::Array(..)))
        .cloned()
        .unwrap_or_else(|| Dict::new().into())
}

/// Inserts `value` at `path`, creating intermediate tables and list elements. `file` is the file's
/// value for `slot`.
fn insert_at(
    slot: &mut Value,
    file: Option<&Value>,
    path: &[String],
    value: Value,
) -> Result<(), String> {
    let [next, rest @ ..] = path else {
        *slot = value;
        return Ok(());
    };
    let index = next.parse::<usize>().ok();
    if let (Some(_), Value::Dict(tag, dict)) = (index, &*slot)
        && dict.is_empty()
    {
        *slot = Value::Array(*tag, Vec::new());
    }
    match (slot, index) {
        (Value::Array(_, list), Some(index)) if index <= list.len() && index < MAX_LIST_LENGTH => {
            if index == list.len() {
                list.push(Dict::new().into());
            }
            insert_at(&mut list[index], None, rest, value)
        }
        (Value::Array(_, list), _) => {
            Err(format!("`{next}` is not a valid index for a list of length {}", list.len()))
        }
        (Value::Dict(_, dict), _) => {
            let file = file.and_then(|file| file.as_dict()?.get(next));
            insert_at(
                dict.entry(next.clone()).or_insert_with(|| initial_value(file)),
                file,
                rest,
                value,
            )
        }
        _ => Err(format!("`{next}` is nested under a key that is not a table")),
    }
}

#[cfg(test)]
mod tests {
    use figment::providers::Format;
    use serde::Deserialize;

    use super::*;
    use crate::config::toml_format::Toml;

    #[derive(Debug, Deserialize, PartialEq)]
    #[serde(deny_unknown_fields)]
    struct Example {
        #[serde(default)]
        password: String,
        #[serde(default)]
        probe: Probe,
        #[serde(default)]
        clusters: Vec<Cluster>,
    }

    #[derive(Debug, Default, Deserialize, PartialEq)]
    #[serde(default)]
    struct Probe {
        timeout_ms: u64,
        often: bool,
        targets: Vec<String>,
    }

    #[derive(Debug, Deserialize, PartialEq)]
    struct Cluster {
        name: String,
        context: Option<String>,
    }

    fn load(toml: &str, variables: &[(&str, &str)]) -> Result<Example, Error> {
        let owned = variables
            .iter()
            .map(|(name, value)| (format!("MENAGERIE_{name}"), (*value).to_owned()));
        let environment =
            Environment::new(owned, |key| ["password", "probe", "clusters"].contains(&key));
        environment.extract(Figment::new().merge(Toml::string(toml)), |all| all)
    }

    #[test]
    fn values_are_parsed_by_target_type() {
        for password in ["12345678", "0123", "true", "[x", "a,b", "1.50"] {
            let example = load(
                "",
                &[("PASSWORD", password), ("PROBE__TIMEOUT_MS", "5000"), ("PROBE__OFTEN", "true")],
            )
            .unwrap();
            assert_eq!(
                (example.password.as_str(), example.probe),
                (password, Probe { timeout_ms: 5_000, often: true, targets: Vec::new() })
            );
        }
        assert_eq!(
            load("", &[("PASSWORD", "\"12\"")]).unwrap().password,
            "12",
            "surrounding quotes are stripped"
        );
    }

    #[test]
    fn indexed_variable_sets_or_appends_element() {
        let file = "[[clusters]]\nname = 'a'\ncontext = 'x'\n";
        let example =
            load(file, &[("CLUSTERS__0__CONTEXT", "7"), ("CLUSTERS__1__NAME", "b")]).unwrap();
        let cluster = |name: &str, context: Option<&str>| Cluster {
            name: name.into(),
            context: context.map(str::to_owned),
        };
        assert_eq!(example.clusters, [cluster("a", Some("7")), cluster("b", None)]);
        assert_eq!(load("", &[("CLUSTERS__0__NAME", "c")]).unwrap().clusters, [cluster("c", None)]);
        assert_eq!(
            load(file, &[("CLUSTERS", "[{name=\"d\"}]")]).unwrap().clusters,
            [cluster("d", None)],
            "a whole list, as TOML"
        );
    }

    #[test]
    fn errors_name_the_key() {
        let load_error = |variables: &[(&str, &str)]| {
            let error = load("", variables).unwrap_err();
            (error.path.join("."), error.to_string())
        };
        assert_eq!(load_error(&[("PROBE__TIMEOUT_MS", "soon")]).0, "probe.timeout_ms");
        assert!(load_error(&[("CLUSTERS__5__NAME", "x")]).1.contains("`5`"));
        assert!(
            load_error(&[("PROBE__TIMEOUT", "1"), ("CLUSTERS__0", "x")]).1.contains("clusters")
        );
    }

    #[test]
    fn indices_are_applied_in_numeric_order() {
        let names: Vec<String> = (0..12).map(|index| format!("PROBE__TARGETS__{index}")).collect();
        let variables: Vec<_> = names.iter().map(|name| (name.as_str(), name.as_str())).collect();
        assert_eq!(load("", &variables).unwrap().probe.targets, names);
    }

    #[test]
    fn nested_list_keeps_elements_from_file() {
        let example =
            load("[probe]\ntargets = ['a', 'b']\n", &[("PROBE__TARGETS__0", "c")]).unwrap();
        assert_eq!(example.probe.targets, ["c", "b"]);
    }
}

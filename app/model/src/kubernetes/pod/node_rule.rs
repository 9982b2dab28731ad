//! One requirement of a node affinity, in the syntax of kubectl's label selectors.

use std::fmt;

use super::{is_label_value, is_qualified_name};

/// A rule that a node's labels must meet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeRule {
    pub key: String,
    /// `In`, `NotIn`, `Exists` or `DoesNotExist`.
    pub operator: &'static str,
    pub values: Vec<String>,
}

impl NodeRule {
    pub const OPERATORS: [&str; 4] = ["In", "NotIn", "Exists", "DoesNotExist"];

    /// Parses `key in (a,b)`, `key notin (a,b)`, `key=a`, `key!=a`, `key` or `!key`.
    pub fn parse(line: &str) -> Option<Self> {
        let line = line.trim();
        let (key, operator, values) = if let Some((head, list)) =
            line.strip_suffix(')').and_then(|rest| rest.split_once('('))
        {
            let (key, word) = head.trim().split_once(char::is_whitespace)?;
            (
                key,
                ["In", "NotIn"]
                    .into_iter()
                    .find(|operator| operator.eq_ignore_ascii_case(word.trim()))?,
                list.split(',').collect(),
            )
        } else if let Some((key, value)) = line.split_once("!=") {
            (key, "NotIn", vec![value])
        } else if let Some((key, value)) = line.split_once("==").or_else(|| line.split_once('=')) {
            (key, "In", vec![value])
        } else {
            line.strip_prefix('!')
                .map_or((line, "Exists", Vec::new()), |key| (key, "DoesNotExist", Vec::new()))
        };
        let values: Vec<String> = values.into_iter().map(|value| value.trim().to_owned()).collect();
        let is_valid = is_qualified_name(key.trim())
            && values.iter().all(|value| !value.is_empty() && is_label_value(value));
        is_valid.then(|| Self { key: key.trim().to_owned(), operator, values })
    }
}

impl fmt::Display for NodeRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.operator {
            "Exists" => f.write_str(&self.key),
            "DoesNotExist" => write!(f, "!{}", self.key),
            operator => write!(
                f,
                "{} {} ({})",
                self.key,
                operator.to_ascii_lowercase(),
                self.values.join(",")
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn parse_accepts_label_selectors() {
        for (line, expected) in [
            (
                " topology.kubernetes.io/zone  In( a , b ) ",
                Some("topology.kubernetes.io/zone in (a,b)"),
            ),
            ("disk == ssd", Some("disk in (ssd)")),
            ("disk!=hdd", Some("disk notin (hdd)")),
            ("! spot", Some("!spot")),
            ("zone in ()", None),
            ("zone near (a)", None),
            ("a=b,c=d", None),
        ] {
            assert_eq!(
                NodeRule::parse(line).map(|rule| rule.to_string()).as_deref(),
                expected,
                "{line}"
            );
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn printed_rule_parses_to_itself(line in "!?[a-c/.é]{0,4}( in | notin |=|!=| )?[(]?[a-c, ]{0,5}[)]?") {
            if let Some(rule) = NodeRule::parse(&line) {
                prop_assert_eq!(NodeRule::parse(&rule.to_string()), Some(rule));
            }
        }
    }
}

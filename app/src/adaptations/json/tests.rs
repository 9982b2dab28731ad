use std::collections::BTreeMap;

use rand::{RngExt, SeedableRng, rngs::StdRng};
use serde::{Deserialize, Serialize};

use super::*;

/// Covers every part of serde's data model that page data uses.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
enum Any {
    Unit,
    Numbers(u8, i32, u64, i64, f64, bool),
    Text(Name),
    Fields { maybe: Option<Box<Any>>, list: Vec<Any>, nothing: () },
    Keys(BTreeMap<u8, Any>, BTreeMap<Name, Result<Any, char>>),
    Tagged(Box<Tagged>),
}

type Result<T, E> = std::result::Result<T, E>;

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Name(String);

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Tagged {
    Bare,
    Full { name: Name, count: i64, part: f64, maybe: Option<bool>, list: Vec<u64> },
}

fn random_value(random: &mut StdRng, depth: u8) -> Any {
    let name = |random: &mut StdRng| {
        Name(
            (0..random.random_range(0..4))
                .map(|_| random.random::<char>())
                .chain(['"', '1'])
                .collect(),
        )
    };
    let part = f64::from(random.random::<i16>()) / 8.0;
    match random.random_range(0..if depth == 0 { 5 } else { 7 }) {
        0 => Any::Unit,
        1 => Any::Numbers(
            random.random(),
            random.random(),
            random.random(),
            random.random(),
            part,
            random.random(),
        ),
        2 => Any::Text(name(random)),
        3 => Any::Tagged(Box::new(Tagged::Bare)),
        4 => Any::Tagged(Box::new(Tagged::Full {
            name: name(random),
            count: random.random(),
            part,
            maybe: None,
            list: vec![u64::MAX],
        })),
        5 => Any::Fields {
            maybe: random.random::<bool>().then(|| Box::new(random_value(random, depth - 1))),
            list: (0..random.random_range(0..3)).map(|_| random_value(random, depth - 1)).collect(),
            nothing: (),
        },
        _ => Any::Keys(
            [(random.random(), random_value(random, depth - 1))].into(),
            [(name(random), Ok(random_value(random, 0))), (name(random), Err('é'))].into(),
        ),
    }
}

#[test]
fn round_trips_values_and_rejects_truncation() {
    let mut random = StdRng::seed_from_u64(18);
    for _ in 0..500 {
        let value = random_value(&mut random, 3);
        let text = serde_json::to_string(&value).unwrap();
        assert_eq!(
            from_str::<Any>(&text[..text.floor_char_boundary(text.len() / 2)]),
            Err(JsonError)
        );
        assert_eq!(from_str(&text), Ok(value), "{text}");
    }
}

#[test]
fn ignores_unknown_fields_but_rejects_bad_values() {
    let fields = r#"{"Fields": {"later": [{"a": 1}], "list": [], "nothing": null}}"#;
    assert_eq!(from_str(fields), Ok(Any::Fields { maybe: None, list: vec![], nothing: () }));
    for invalid in [
        r#""Later""#,
        "{}",
        "7",
        r#"{"Text": 7}"#,
        r#"{"Numbers": [256, 0, 0, 0, 0, true]}"#,
        r#"{"Fields": {"nothing": null}}"#,
    ] {
        assert_eq!(from_str::<Any>(invalid), Err(JsonError), "{invalid}");
    }
}

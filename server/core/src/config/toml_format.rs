//! A TOML format for figment. Its `toml` feature would compile a second parser beside the one that
//! Leptos uses.

use std::{io::Read, path::Path};

use figment::providers::Format;
use serde::de::{DeserializeOwned, Error};

use crate::text;

pub(super) struct Toml;

impl Format for Toml {
    type Error = toml::de::Error;

    const NAME: &'static str = "TOML";

    fn from_str<T: DeserializeOwned>(text: &str) -> Result<T, Self::Error> {
        toml::from_str(text).map_err(|error| {
            match text.lines().position(|line| line.contains('\u{a0}')) {
                Some(index) => Error::custom(format!(
                    "{error}Line {} has a no-break space; type a plain one.",
                    index + 1
                )),
                None => error,
            }
        })
    }

    fn from_path<T: DeserializeOwned>(path: &Path) -> Result<T, Self::Error> {
        let bytes = std::fs::read(path).map_err(Error::custom)?;
        Self::from_str(&decode(&bytes).map_err(Error::custom)?)
    }
}

fn decode(bytes: &[u8]) -> Result<String, String> {
    let mut decoded = String::new();
    if text::decode(bytes).read_to_string(&mut decoded).is_err() {
        let line = decoded.split('\n').count();
        return Err(format!("line {line} is not valid UTF-8 or UTF-16; save the file as UTF-8"));
    }
    Ok(decoded)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf16_is_decoded_and_errors_name_the_line() {
        let utf16: Vec<u8> = "\u{feff}a = 'ü'".encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(decode(&utf16).unwrap(), "a = 'ü'");
        assert_eq!(
            decode(b"a = 1\n# caf\xe9").unwrap_err(),
            "line 2 is not valid UTF-8 or UTF-16; save the file as UTF-8"
        );
        assert!(
            Toml::from_str::<toml::Table>("a = 1\nb =\u{a0}2")
                .unwrap_err()
                .to_string()
                .contains("Line 2 has a no-break space")
        );
    }
}

//! A TOML format for figment. Its `toml` feature would compile a second parser beside the one that
//! Leptos uses.

use std::path::Path;

use figment::providers::Format;
use serde::de::{DeserializeOwned, Error};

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
        Self::from_str(&decode(std::fs::read(path).map_err(Error::custom)?).map_err(Error::custom)?)
    }
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes.
fn decode(bytes: Vec<u8>) -> Result<String, String> {
    let unit = match bytes[..] {
        [0xff, 0xfe, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] => u16::from_be_bytes,
        _ => {
            return String::from_utf8(bytes).map_err(|error| {
                let line = error.as_bytes()[..error.utf8_error().valid_up_to()]
                    .split(|byte| *byte == b'\n')
                    .count();
                format!("line {line} is not UTF-8; save the file as UTF-8")
            });
        }
    };
    let units: Vec<u16> = bytes[2..].as_chunks().0.iter().copied().map(unit).collect();
    String::from_utf16(&units)
        .map_err(|_| "the file is damaged UTF-16; save it as UTF-8".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utf16_is_decoded_and_errors_name_the_line() {
        assert_eq!(
            decode("\u{feff}a = 'ü'".encode_utf16().flat_map(u16::to_le_bytes).collect()).unwrap(),
            "a = 'ü'"
        );
        assert_eq!(
            decode(b"a = 1\n# caf\xe9".to_vec()).unwrap_err(),
            "line 2 is not UTF-8; save the file as UTF-8"
        );
        assert!(
            Toml::from_str::<toml::Table>("a = 1\nb =\u{a0}2")
                .unwrap_err()
                .to_string()
                .contains("Line 2 has a no-break space")
        );
    }
}

//! Masks secrets in the strings of a manifest: commands, JVM options, and settings that operators
//! pass on.

use std::mem;

use menagerie_zookeeper::log::{MASK, mask_secrets};
use serde_json::Value;

/// Endings of keys that refer to a secret instead of holding one.
const REFERENCE_SUFFIXES: [&str; 6] = ["name", "ref", "class", "path", "file", "location"];

/// Masks every string as a log line would be, together with the key or the arguments before it.
pub fn mask(value: &mut Value) {
    match value {
        Value::String(text) => {
            *text = text.split('\n').map(mask_secrets).collect::<Vec<_>>().join("\n")
        }
        Value::Array(items) => {
            // The two preceding arguments, enough to recognise `addauth digest`.
            let mut second_last = String::new();
            let mut last = String::new();
            for item in items {
                let text = item.as_str().unwrap_or_default().to_owned();
                let is_secret = !text.is_empty()
                    && !mask_secrets(&format!(" {second_last} {last} {text}"))
                        .ends_with(&mask_secrets(&text));
                if is_secret {
                    *item = MASK.into()
                } else {
                    mask(item)
                }
                if is_secret || text.contains([' ', '=', '\n']) {
                    second_last.clear();
                    last.clear();
                } else {
                    second_last = mem::replace(&mut last, text);
                }
            }
        }
        Value::Object(fields) => {
            // A probe's HTTP header is an object with a `name` and a `value`.
            let is_authorization =
                fields.get("name").and_then(Value::as_str).is_some_and(is_secret_header);
            for (key, value) in fields {
                match value {
                    Value::Object(variables) if key == "envOverrides" => {
                        variables.values_mut().for_each(|value| *value = MASK.into())
                    }
                    // Passwords have already been replaced by a description of their kind.
                    Value::String(_) if key.to_ascii_lowercase().contains("password") => {}
                    Value::String(_)
                        if holds_secret(key) || (is_authorization && key == "value") =>
                    {
                        *value = MASK.into()
                    }
                    _ => mask(value),
                }
            }
        }
        _ => {}
    }
}

fn is_secret_header(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name == "cookie"
        || name.ends_with("authorization")
        || (name.starts_with("x-") && holds_secret(&name))
}

fn holds_secret(key: &str) -> bool {
    let lowercase = key.to_ascii_lowercase();
    !REFERENCE_SUFFIXES.iter().any(|ending| lowercase.ends_with(ending))
        && is_secret_after(&format!("{key}="))
}

fn is_secret_after(prefix: &str) -> bool {
    mask_secrets(&format!("{prefix}value")).ends_with(MASK)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn secrets_in_commands_and_overrides_are_masked() {
        let mut manifest = json!({
            "command": [
                "sh",
                "-c",
                "echo 'Server { user_admin=\"hunter2\"; };' > jaas\nexec zkServer.sh \
                 start-foreground",
            ],
            "args": [
                "-Dzookeeper.ssl.keyStore.password=hunter2",
                "--password",
                "hunter2",
                "-Xmx1g",
            ],
            "additionalConfig": {
                "DigestAuthenticationProvider.superDigest": "super:hunter2",
                "tickTime": "2000",
            },
            "envOverrides": { "ANYTHING": "hunter2" },
            "jvmArgumentOverrides": { "add": ["-Dstore.pwd=hunter2"] },
            "probes": [
                ["curl", "-u", "admin:hunter2", "-m", "5"],
                ["zkCli.sh", "addauth", "digest", "super:hunter2"],
            ],
            "httpHeaders": [
                { "name": "Authorization", "value": "Basic hunter2" },
                { "name": "X-Api-Key", "value": "hunter2" },
            ],
            "secret": { "secretName": "zk-tls" },
        });
        mask(&mut manifest);
        let text = manifest.to_string();
        assert!(!text.contains("hunter2"), "{text}");
        for unmasked in ["exec zkServer.sh", "-Xmx1g", "-m", "2000", "ANYTHING", "zk-tls"] {
            assert!(text.contains(unmasked), "{unmasked} in {text}");
        }
    }
}

//! Secrets in the strings of a manifest: commands, JVM options, and settings that operators pass on.

use serde_json::Value;

use crate::zk::log::{MASK, masked};

/// Endings of keys that refer to a secret instead of holding one.
const REFERENCES: [&str; 6] = ["name", "ref", "class", "path", "file", "location"];

/// Masks every string as a log line would be, together with the key or option before it.
pub fn mask(value: &mut Value) {
    match value {
        Value::String(text) => *text = text.split('\n').map(masked).collect::<Vec<_>>().join("\n"),
        Value::Array(items) => {
            let mut option = String::new();
            for item in items {
                let is_secret = item.is_string() && option.starts_with('-') && is_secret_after(&format!("{option} "));
                option = item.as_str().filter(|text| !text.contains([' ', '='])).unwrap_or_default().to_owned();
                if is_secret { *item = MASK.into() } else { mask(item) }
            }
        }
        Value::Object(fields) => {
            for (key, value) in fields {
                match value {
                    Value::Object(variables) if key == "envOverrides" => variables.values_mut().for_each(|value| *value = MASK.into()),
                    // Passwords come replaced by a text that says which kind they are.
                    Value::String(_) if key.to_ascii_lowercase().contains("password") => {}
                    Value::String(_) if holds_secret(key) => *value = MASK.into(),
                    _ => mask(value),
                }
            }
        }
        _ => {}
    }
}

fn holds_secret(key: &str) -> bool {
    let lowercase = key.to_ascii_lowercase();
    !REFERENCES.iter().any(|ending| lowercase.ends_with(ending)) && is_secret_after(&format!("{key}="))
}

fn is_secret_after(prefix: &str) -> bool {
    masked(&format!("{prefix}value")).ends_with(MASK)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn secrets_in_commands_and_overrides_are_masked() {
        let mut manifest = json!({
            "command": ["sh", "-c", "echo 'Server { user_admin=\"hunter2\"; };' > jaas\nexec zkServer.sh start-foreground"],
            "args": ["-Dzookeeper.ssl.keyStore.password=hunter2", "--password", "hunter2", "-Xmx1g"],
            "additionalConfig": { "DigestAuthenticationProvider.superDigest": "super:hunter2", "tickTime": "2000" },
            "envOverrides": { "ANYTHING": "hunter2" },
            "jvmArgumentOverrides": { "add": ["-Dstore.pwd=hunter2"] },
            "secret": { "secretName": "zk-tls" },
        });
        mask(&mut manifest);
        let text = manifest.to_string();
        assert!(!text.contains("hunter2"), "{text}");
        for kept in ["exec zkServer.sh", "-Xmx1g", "2000", "ANYTHING", "zk-tls"] {
            assert!(text.contains(kept), "{kept} in {text}");
        }
    }
}

//! The `create` subcommand's arguments and request body.

use clap::Args;
use menagerie_wire::NewEnsemble;
use serde_json::{Map, Value, json};

use super::parse_key_value;
use crate::{Confirm, Failure, run::split_name};

/// Arguments of `create`.
#[derive(Args, Debug)]
pub struct Create {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// One of the configured versions.
    pub version: String,
    /// The number of voters.
    #[arg(long, default_value_t = 3)]
    pub members: u16,
    /// `field=value` with REST field names: cpu, memory, heapMb, storage, storageClass, driver,
    /// volumes, networkPolicy, nodeSelector, tolerations, antiAffinity, labels, annotations,
    /// logLevel, logFormat, jvmOptions, nodeAffinity, zoneSpread, cpuLimit, imagePullSecrets,
    /// priorityClass, serviceAccount, readOnlyRoot, settings, metrics, tls, plaintext, memberSasl,
    /// requireSasl, addUsers, observers; `\n` between lines.
    #[arg(value_parser = parse_key_value)]
    pub fields: Vec<(String, Option<String>)>,
    #[command(flatten)]
    pub confirm: Confirm,
}

impl Create {
    /// Builds the request body.
    ///
    /// The `field=value` arguments stay untyped JSON, so that the server decides which ones exist.
    pub(crate) fn body(&self, reason: String, plan: Option<String>) -> Result<Value, Failure> {
        let [cluster, namespace, name] = split_name(&self.ensemble, "cluster/namespace/name")?;
        let fields = self
            .fields
            .iter()
            .map(|(key, value)| Ok((key.clone(), parse_field(key, value.as_deref())?)));
        let mut body = fields.collect::<Result<Map<String, Value>, Failure>>()?;
        let ensemble = NewEnsemble {
            cluster: cluster.into(),
            namespace: namespace.into(),
            name: name.into(),
            version: self.version.clone(),
            members: self.members,
            reason,
            plan,
            ..NewEnsemble::default()
        };
        if let Value::Object(fixed_fields) = json!(ensemble) {
            body.extend(fixed_fields);
        }
        Ok(Value::Object(body))
    }
}

/// Converts a field's value to the JSON type that the REST API expects.
fn parse_field(key: &str, value: Option<&str>) -> Result<Value, Failure> {
    let Some(text) = value else { return Ok(Value::Null) };
    let invalid = |expected: &str| Failure::Usage(format!("{key}: `{text}` is not {expected}"));
    match key {
        "heapMb" | "observers" => {
            text.parse::<u32>().map(Value::from).map_err(|_| invalid("a whole number"))
        }
        "networkPolicy" | "takeOver" | "metrics" | "plaintext" | "memberSasl" | "requireSasl" => {
            text.parse::<bool>().map(Value::from).map_err(|_| invalid("true or false"))
        }
        _ => Ok(text.replace("\\n", "\n").into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_parse_to_their_json_types() {
        assert_eq!(parse_field("heapMb", Some("256")).unwrap(), json!(256));
        assert_eq!(parse_field("networkPolicy", Some("false")).unwrap(), json!(false));
        assert_eq!(parse_field("labels", Some(r"a=1\nb=2")).unwrap(), json!("a=1\nb=2"));
        assert_eq!(parse_field("storageClass", None).unwrap(), Value::Null);
        assert!(matches!(
            parse_field("heapMb", Some("much")),
            Err(Failure::Usage(message)) if message == "heapMb: `much` is not a whole number"
        ));
    }
}

//! Packages: folders of YAML files, stored in a Secret as `zstd(tar)`.

use std::{collections::BTreeMap, fs, io::Read, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use k8s_openapi::api::core::v1::Secret;
use kube::core::DynamicObject;
use ruzstd::{
    decoding::StreamingDecoder,
    encoding::{CompressionLevel, compress_to_vec},
};
use serde_json::{Value, json};

use crate::{api, platform::OperatorError};

pub struct Package {
    pub component: String,
    pub version: String,
    files: BTreeMap<String, String>,
}

impl Package {
    /// Unpacks the archive and parses its metadata. The other files are parsed on demand, so an
    /// invalid one is detected late.
    pub fn from_secret(secret: &Secret) -> Result<Self, OperatorError> {
        let to_error = |context: &str, error: &dyn std::fmt::Display| {
            OperatorError::Message(format!("{context}: {error}"))
        };
        let archive = secret
            .data
            .as_ref()
            .and_then(|data| data.get("package"))
            .ok_or_else(|| OperatorError::Message("secret has no key package".into()))?;
        let mut tar = Vec::new();
        let mut decoder = StreamingDecoder::new(archive.0.as_slice())
            .map_err(|error| to_error("decompress package", &error))?;
        decoder.read_to_end(&mut tar).map_err(|error| to_error("decompress package", &error))?;
        let files = unpack(&tar).map_err(|error| to_error("read package archive", &error))?;

        let metadata = files
            .get("metadata.yaml")
            .ok_or_else(|| OperatorError::Message("metadata.yaml not found in package".into()))?;
        let metadata: Value = serde_saphyr::from_str(metadata)
            .map_err(|error| to_error("parse metadata.yaml", &error))?;
        let text = |name: &str| {
            metadata[name]
                .as_str()
                .map(str::to_owned)
                .ok_or_else(|| OperatorError::Message(format!("metadata.yaml has no {name}")))
        };
        Ok(Self { component: text("name")?, version: text("version")?, files })
    }

    /// Rebuilds an installed package from its `MiddlewarePackage` and its objects, each with its
    /// kind.
    pub fn from_objects(package: &DynamicObject, objects: Vec<(&str, DynamicObject)>) -> Self {
        let to_file = |(index, (kind, object)): (usize, (&str, DynamicObject))| {
            let metadata =
                json!({"name": object.metadata.name, "annotations": object.metadata.annotations});
            let document = json!({"kind": kind, "metadata": metadata, "spec": object.data["spec"]});
            (format!("baselines/{index}.yaml"), document.to_string())
        };
        Self {
            component: api::text(package, "/spec/name").to_owned(),
            version: api::text(package, "/spec/version").to_owned(),
            files: objects.into_iter().enumerate().map(to_file).collect(),
        }
    }

    /// Parses all YAML files under `folder`. Fails at the first invalid one.
    pub fn documents(&self, folder: &str) -> Result<Vec<Value>, OperatorError> {
        let files = self
            .files
            .iter()
            .filter(|(path, _)| path.starts_with(folder) && path.ends_with(".yaml"));
        files
            .map(|(path, text)| {
                serde_saphyr::from_str(text)
                    .map_err(|error| OperatorError::Message(format!("parse {path}: {error}")))
            })
            .collect()
    }

    /// Returns the objects that installing the package creates.
    pub fn objects(&self) -> Result<Vec<Value>, OperatorError> {
        let folders = ["baselines/", "actions/", "configurations/"];
        Ok(folders
            .iter()
            .map(|folder| self.documents(folder))
            .collect::<Result<Vec<_>, _>>()?
            .concat())
    }

    pub fn find(&self, kind: &str, name: &str) -> Result<Value, OperatorError> {
        let matching = self
            .objects()?
            .into_iter()
            .find(|object| object["kind"] == kind && object["metadata"]["name"] == name);
        matching.ok_or_else(|| {
            OperatorError::Message(format!("get baseline error: {kind} \"{name}\" not found"))
        })
    }
}

/// Returns the archive's files, with paths relative to its root folder. Skips hidden files.
fn unpack(tar: &[u8]) -> std::io::Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for entry in tar::Archive::new(tar).entries()? {
        let mut entry = entry?;
        let path = entry.path()?.to_string_lossy().into_owned();
        let Some((_, relative)) = path.trim_start_matches("./").split_once('/') else { continue };
        if !entry.header().entry_type().is_file()
            || relative.split('/').any(|part| part.starts_with('.'))
        {
            continue;
        }
        let mut text = String::new();
        entry.read_to_string(&mut text)?;
        files.insert(relative.to_owned(), text);
    }
    Ok(files)
}

/// Packs a folder and returns the Secret that publishes it, as JSON.
pub fn pack(
    folder: &Path,
    version: Option<&str>,
    crd: Option<&Path>,
    namespace: &str,
) -> Result<Value, OperatorError> {
    let to_error = |error: &dyn std::fmt::Display| {
        OperatorError::Message(format!("could not pack {}: {error}", folder.display()))
    };
    let mut metadata: Value = serde_saphyr::from_str(
        &fs::read_to_string(folder.join("metadata.yaml")).map_err(|error| to_error(&error))?,
    )
    .map_err(|error| to_error(&error))?;
    if let Some(version) = version {
        metadata["version"] = json!(version);
    }
    let component = metadata["name"].as_str().unwrap_or_default();
    let version = metadata["version"].as_str().unwrap_or_default();
    let root = format!("{component}-{version}");

    let mut files = vec![(format!("{root}/metadata.yaml"), metadata.to_string())];
    for subfolder in ["baselines", "actions", "configurations", "manifests"] {
        for entry in fs::read_dir(folder.join(subfolder)).into_iter().flatten() {
            let path = entry.map_err(|error| to_error(&error))?.path();
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            files.push((
                format!("{root}/{subfolder}/{name}"),
                fs::read_to_string(&path).map_err(|error| to_error(&error))?,
            ));
        }
    }
    if let Some(crd) = crd {
        files.push((
            format!("{root}/crds/zookeeperclusters.yaml"),
            extend_crd(crd).map_err(|error| to_error(&error))?,
        ));
    }
    files.sort();

    let mut tar = tar::Builder::new(Vec::new());
    for (path, text) in &files {
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(u64::try_from(text.len()).unwrap_or_default());
        tar.append_data(&mut header, path, text.as_bytes()).map_err(|error| to_error(&error))?;
    }
    let tar = tar.into_inner().map_err(|error| to_error(&error))?;
    let archive = compress_to_vec(tar.as_slice(), CompressionLevel::Fastest);

    let name = root.to_lowercase();
    Ok(json!({
        "apiVersion": "v1",
        "kind": "Secret",
        "type": "Opaque",
        "immutable": true,
        "metadata": {
            "name": name,
            "namespace": namespace,
            "annotations": {"middleware.cn/install": "true"},
            "labels": {
                api::PROJECT: "opensaola",
                api::COMPONENT: component,
                api::PACKAGE_VERSION: version,
                api::PACKAGE_NAME: name,
                api::ENABLED: "false",
            },
        },
        "data": {"package": STANDARD.encode(archive)},
    }))
}

/// Extends the pravega operator's CRD to accept OpenSaola's fields: `sasl`, `version`,
/// `config.skipACL` and `status.phase`.
///
/// The real package ships its own CRD, which lacks fields of the public operator and would break
/// it. This is the union of the two.
fn extend_crd(crd: &Path) -> Result<String, Box<dyn std::error::Error>> {
    let mut crd: Value = serde_saphyr::from_str(&fs::read_to_string(crd)?)?;
    let schema = crd
        .pointer_mut("/spec/versions/0/schema/openAPIV3Schema/properties")
        .ok_or("the CRD has no schema")?;
    for pointer in ["/spec", "/spec/properties/config"] {
        schema.pointer_mut(pointer).ok_or("the CRD has no spec.config")?["x-kubernetes-preserve-unknown-fields"] =
            json!(true);
    }
    schema["status"]["properties"]["phase"] = json!({"type": "string"});
    Ok(crd.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn package_without_secret_keeps_its_baselines() {
        let object = |name: &str, spec: Value| {
            DynamicObject::new(name, &api::kind("Any")).data(json!({"spec": spec}))
        };
        let installed = object("zookeeper-1", json!({"name": "ZooKeeper", "version": "1"}));
        let spec = json!({"parameters": {"replicas": "{{ .Necessary.replicas }}"}});
        let package = Package::from_objects(
            &installed,
            vec![("MiddlewareBaseline", object("cluster", spec.clone()))],
        );
        assert_eq!(
            package
                .find("MiddlewareBaseline", "cluster")
                .ok()
                .map(|baseline| baseline["spec"].clone()),
            Some(spec)
        );
        assert!(package.find("MiddlewareOperatorBaseline", "cluster").is_err());
    }
}

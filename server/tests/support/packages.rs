//! Builds OpenSaola packages from the example package, and publishes them without going through
//! Menagerie.

use std::{
    collections::BTreeMap,
    fs,
    io::Write,
    path::{Path, PathBuf},
};

use flate2::{Compression, write::GzEncoder};
use k8s_openapi::{ByteString, api::core::v1::Secret};
use kube::{
    Api,
    api::{
        ApiResource, DeleteParams, DynamicObject, GroupVersionKind, Patch, PatchParams, PostParams,
    },
};
use ruzstd::encoding::{CompressionLevel, compress_to_vec};
use serde_json::json;

use super::{environment, members, test_server::PACKAGE_NAMESPACE};

/// Locks the test node's OpenSaola. A cluster has one enabled package, so tests that change or use
/// it must take turns.
pub async fn lock_platform() -> fs::File {
    environment::lock("platform").await
}

/// The contents of a package's files, by path.
pub type Files = BTreeMap<String, String>;

/// Returns the example package with this version.
pub fn example(version: &str) -> Files {
    let folder: PathBuf =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../end2end/fake-opensaola/package");
    let read = |path: PathBuf| fs::read_to_string(path).unwrap();
    let metadata = read(folder.join("metadata.yaml"))
        .replace("version: 1.3.1-0.1.0", &format!("version: {version}"));
    let mut files = Files::from([("metadata.yaml".into(), metadata)]);
    for subfolder in ["baselines", "actions", "configurations", "manifests"] {
        for entry in fs::read_dir(folder.join(subfolder)).unwrap() {
            let path = entry.unwrap().path();
            files.insert(
                format!("{subfolder}/{}", path.file_name().unwrap().to_string_lossy()),
                read(path),
            );
        }
    }
    files
}

fn tar(root: &str, files: &Files) -> Vec<u8> {
    let mut tar = tar::Builder::new(Vec::new());
    for (path, text) in files {
        let mut header = tar::Header::new_gnu();
        header.set_mode(0o644);
        header.set_size(text.len() as u64);
        tar.append_data(&mut header, format!("{root}/{path}"), text.as_bytes()).unwrap();
    }
    tar.into_inner().unwrap()
}

/// Packs the files as a user would for an upload.
pub fn tar_gz(files: &Files) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(&tar("package", files)).unwrap();
    encoder.finish().unwrap()
}

/// Publishes a package without validation, as OpenSaola's CLI does. Returns its name.
pub async fn publish_unchecked(version: &str, files: &Files) -> String {
    let name = format!("zookeeper-{version}");
    let labels = json!({
        "middleware.cn/project": "opensaola",
        "middleware.cn/component": "ZooKeeper",
        "middleware.cn/packageversion": version,
        "middleware.cn/packagename": name,
        "middleware.cn/enabled": "false",
    });
    let mut secret: Secret = serde_json::from_value(json!({
        "metadata": {
            "name": name,
            "labels": labels,
            "annotations": {"middleware.cn/install": "true"},
        },
        "immutable": true,
    }))
    .unwrap();
    let archive = compress_to_vec(
        tar(&format!("ZooKeeper-{version}"), files).as_slice(),
        CompressionLevel::Fastest,
    );
    secret.data = Some(BTreeMap::from([("package".to_owned(), ByteString(archive))]));
    Api::<Secret>::namespaced(members::kube_client().await, PACKAGE_NAMESPACE)
        .create(&PostParams::default(), &secret)
        .await
        .unwrap();
    name
}

/// Annotates a package's Secret directly. OpenSaola then reconciles it again, as it does at every
/// start.
pub async fn annotate(package: &str, annotation: &str) {
    let patch = json!({"metadata": {"annotations": {annotation: "true"}}});
    let secrets = Api::<Secret>::namespaced(members::kube_client().await, PACKAGE_NAMESPACE);
    secrets.patch(package, &PatchParams::default(), &Patch::Merge(patch)).await.unwrap();
}

/// Encodes a file upload form as a browser does. Returns the content type and the body.
pub fn multipart(fields: &[(&str, &[u8])]) -> (String, Vec<u8>) {
    const BOUNDARY: &str = "----menagerie-test";
    let mut body = Vec::new();
    for (name, bytes) in fields {
        let file = if *name == "archive" { "; filename=\"package.tar.gz\"" } else { "" };
        body.extend(
            format!(
                "--{BOUNDARY}\r\ncontent-disposition: form-data; name=\"{name}\"{file}\r\n\r\n"
            )
            .bytes(),
        );
        body.extend(*bytes);
        body.extend(b"\r\n");
    }
    body.extend(format!("--{BOUNDARY}--\r\n").bytes());
    (format!("multipart/form-data; boundary={BOUNDARY}"), body)
}

/// Creates a `MiddlewareAction` for a nonexistent ensemble, and returns its name.
pub async fn create_action(package: &str) -> String {
    let name = format!("restart-{:08x}", rand::random::<u32>());
    let version = package.trim_start_matches("zookeeper-");
    let labels = json!({
        "middleware.cn/component": "ZooKeeper",
        "middleware.cn/packagename": package,
        "middleware.cn/packageversion": version,
    });
    let action: DynamicObject = serde_json::from_value(json!({
        "apiVersion": "middleware.cn/v1",
        "kind": "MiddlewareAction",
        "metadata": {"name": name, "labels": labels},
        "spec": {"baseline": "zookeeper-restart", "middlewareName": "nobody"},
    }))
    .unwrap();
    actions().await.create(&PostParams::default(), &action).await.unwrap();
    name
}

/// Deletes an action, as OpenSaola does ten minutes after it has finished.
pub async fn delete_action(action: &str) {
    actions().await.delete(action, &DeleteParams::default()).await.unwrap();
}

async fn actions() -> Api<DynamicObject> {
    let resource =
        ApiResource::from_gvk(&GroupVersionKind::gvk("middleware.cn", "v1", "MiddlewareAction"));
    Api::namespaced_with(members::kube_client().await, PACKAGE_NAMESPACE, &resource)
}

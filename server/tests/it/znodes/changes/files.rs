//! Import and export of other tools' files and of plain folders.

use std::fs;

use super::*;

const SAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/samples/import");
const READ_TREE: &str = "def walk(p): return {p[len(root):]: (zk.get(p)[0] or b'').decode(), **{k: v for c in zk.get_children(p) for k, v in walk(f'{p}/{c}').items()}}
result = walk(root)";

impl Fixture {
    async fn import(&self, from: &str, target: &str, flags: &[&str]) -> (i32, String) {
        self.command(
            "import",
            &[&[from, "--under", &self.path(target), "--reason", "x"], flags].concat(),
        )
        .await
    }

    /// Uploads a sample file. Returns the preview page, or the page that a refusal redirects to.
    async fn upload(&self, sample: &str, to: &str) -> String {
        let (content_type, body) = multipart(&[
            ("file", &fs::read(format!("{SAMPLES}/{sample}")).unwrap()),
            ("to", self.path(to).as_bytes()),
        ]);
        let url = format!("{}{}/znodes/import", self.server.url, self.ensemble_url);
        let response = self
            .server
            .client
            .post(url)
            .header("content-type", content_type)
            .body(body)
            .send()
            .await
            .unwrap();
        match response.headers().get("location") {
            Some(location) => {
                self.server.get(location.to_str().unwrap()).await.text().await.unwrap()
            }
            None => response.text().await.unwrap(),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn command_imports_third_party_exports_and_folders() {
    let fixture = Fixture::new("files").await;
    for parent in ["/zkui", "/solr"] {
        fixture.seed(parent, b"stays").await;
    }
    for (sample, target) in [
        ("zoonavigator-export.gz", "/nav"),
        ("zk-shell-backup.json", "/shell"),
        ("zkui-export.txt", "/zkui"),
        ("solr-conf", "/solr"),
    ] {
        let (code, output) =
            fixture.import(&format!("{SAMPLES}/{sample}"), target, &["--replace"]).await;
        assert_eq!(code, 0, "{sample}: {output}");
    }
    let tree = fixture.kazoo(&[READ_TREE]).await;
    for (path, data) in [
        ("/nav/currency", "EUR"),
        ("/shell/retries", "3"),
        ("/zkui/currency", "EUR"),
        ("/zkui", "stays"),
        ("/solr", "stays"),
    ] {
        assert_eq!(tree[path], data, "{path}");
    }
    for file in ["solrconfig.xml", "managed-schema.xml", "lang/stopwords_de.txt"] {
        assert_eq!(
            tree[format!("/solr/{file}")],
            fs::read_to_string(format!("{SAMPLES}/solr-conf/{file}")).unwrap()
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn command_imports_nothing_if_last_line_is_invalid() {
    let fixture = Fixture::new("mistake").await;
    let file = tempfile::NamedTempFile::new().unwrap();
    let valid_lines: Vec<String> = (0..1_500).map(|n| format!("{{\"path\":\"/a/{n}\"}}")).collect();
    fs::write(
        &file,
        format!(
            "{{\"path\":\"/a\"}}\n{}\n{{\"path\":\"/a/b\",\"data\":1}}",
            valid_lines.join("\n")
        ),
    )
    .unwrap();
    let (code, output) = fixture.import(file.path().to_str().unwrap(), "/a", &[]).await;
    assert!(code != 0 && output.contains("Line 1502: Unknown key “data”"), "{output}");
    assert_eq!(fixture.bytes("/a").await, None);
    let (code, output) = fixture.import(&format!("{SAMPLES}/export-empty.jsonl"), "/a", &[]).await;
    assert!(code != 0 && output.contains("The file has no znodes"), "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_checks_the_same_files_as_the_command() {
    let fixture = Fixture::new("uploads").await;
    grant_editor_role(&fixture.server).await;
    for (sample, expected) in [
        ("zoonavigator-export.gz", "3 znodes to create"),
        ("zkui-export.txt", "4 znodes to create"),
        ("export-utf16.jsonl", "4 znodes to create"),
        ("export-array.json", "4 znodes to create"),
        ("backup.jsonl.gz", "znodes to create"),
        ("snapshot.a", "ZooKeeper snapshot"),
        ("zkcli-script.txt", "zkCli script"),
        ("export-empty.jsonl", "The file has no znodes"),
    ] {
        let page = fixture.upload(sample, "/new").await;
        assert!(page.contains(expected), "{sample}: {page}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn export_refuses_names_that_collide_on_disk() {
    let fixture = Fixture::new("case").await;
    fixture.seed("/App", b"upper").await;
    let folder = tempfile::tempdir().unwrap();
    let export = async || {
        fixture.command("export", &[&fixture.root, "--to", folder.path().to_str().unwrap()]).await
    };
    assert_eq!(export().await.0, 0);
    fixture.seed("/app", b"lower").await;
    // Simulates a case-insensitive file system. On a real one the link isn't needed, and creating
    // it fails.
    drop(std::os::unix::fs::symlink("App", folder.path().join("app")));
    let (code, output) = export().await;
    assert!(code != 0 && output.contains("this file system"), "{output}");
    assert_eq!(fs::read(folder.path().join("App/%data")).unwrap(), b"upper");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_imports_hidden_digests_with_a_substitute_acl() {
    let fixture = Fixture::new("substitute").await;
    grant_editor_role(&fixture.server).await;
    let line =
        json!({ "path": fixture.path("/a"), "acl": ["world:anyone:r", "digest:app:x:cdrwa"] })
            .to_string();
    let (preview, _) = fixture.post_import(&[("file", &line)]).await;
    assert!(preview.contains("upload="), "the file is kept: {preview}");
    let upload = preview.split_once("upload=").unwrap().1.split('&').next().unwrap();
    for (acl, is_refused) in [("", true), ("ip:10.0.0.1:a", false)] {
        let (location, _) =
            fixture.post_import(&[("upload", upload), ("acl", acl), ("reason", "x")]).await;
        assert_eq!(location.contains("problem="), is_refused, "{acl}");
    }
    assert_eq!(
        fixture.kazoo(&["result = [entry.id.id for entry in zk.get_acls(root + '/a')[0]]"]).await,
        json!(["anyone", "10.0.0.1"])
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn rest_refuses_oversized_substitute_acl() {
    let fixture = Fixture::new("long-substitute").await;
    let znodes: Vec<_> = (0..500)
        .map(|n| json!({ "path": fixture.path(&format!("/{n}")), "acl": ["digest:app:x:cdrwa"] }))
        .collect();
    let import = |entries: usize| {
        let acl: Vec<_> =
            (0..entries).map(|n| format!("ip:10.0.{}.{}:r", n / 250, n % 250)).collect();
        json!({ "znodes": znodes, "substituteAcl": acl })
    };
    assert_eq!(fixture.apply("import?dryRun=true", import(2)).await["created"], 500);
    let (status, problem) = fixture.request("import?dryRun=true", import(900)).await;
    assert!(status == 422 && problem.to_string().contains("too large"), "{status} {problem}");
}

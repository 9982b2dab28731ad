//! Data passes through the command unchanged, and missing data never empties a znode.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn redirected_get_and_set_keep_every_byte() {
    let fixture = Fixture::new("raw").await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("data");
    let file = file.to_str().unwrap();
    let shell = Shell::new(&fixture.server.url, &fixture.editor.secret);
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let gzip = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\x4b\x04\0\x43\xbe\xb7\xe8\x01\0\0\0";
    let samples: [(&str, &[u8]); 5] = [
        ("/json", br#"{"a":1}"#),
        ("/binary", b"\0\xff\r\n"),
        ("/gzip", gzip),
        ("/long", &b"x\n".repeat(100_000)),
        ("/empty", b""),
    ];
    for (subpath, data) in samples {
        fixture.seed(subpath, data).await;
        fixture
            .apply("create", json!({ "path": fixture.path("/caught-up-"), "mode": "sequential" }))
            .await;
        let path = fixture.path(subpath);
        assert_eq!(
            shell.run_piped(&["znodes", "get", ensemble, &path], &format!("cat >{file}")).await.0,
            0
        );
        assert_eq!(
            fixture.command("set", &[&path, "--file", file, "--reason", "x"]).await.0,
            0,
            "{subpath}"
        );
        assert!(fixture.bytes(subpath).await.unwrap() == data, "{subpath}");
    }
    let (_, table) = fixture.command("get", &[&fixture.path("/json"), "-o", "table"]).await;
    assert!(table.contains("version 1  7 bytes"), "{table}");
}

#[tokio::test(flavor = "multi_thread")]
async fn write_without_data_is_refused() {
    let fixture = Fixture::new("no-data").await;
    let (status, problem) =
        fixture.request("write", json!({ "path": fixture.root, "version": 0 })).await;
    assert_eq!(status, 422, "{problem}");
    let (_, imported) = fixture
        .request("import", json!({ "znodes": [{ "path": fixture.root }], "replace": true }))
        .await;
    assert_eq!(imported["replaced"], 0, "{imported}");
    // An empty file is what a failed `get` leaves.
    for data in [&[][..], &["--file", "/dev/null"]] {
        assert_eq!(
            fixture.command("set", &[&[&fixture.root, "--reason", "x"], data].concat()).await.0,
            2,
            "{data:?}"
        );
    }
    assert_eq!(fixture.bytes("").await.unwrap(), b"root");

    assert_eq!(fixture.command("set", &[&fixture.root, "--text", "", "--reason", "x"]).await.0, 0);
    assert_eq!(fixture.bytes("").await.unwrap(), b"");
}

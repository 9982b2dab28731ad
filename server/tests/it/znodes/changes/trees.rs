//! Searching, comparing, exporting and importing trees, within the limits of path scopes and ACLs.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn path_scope_exposes_only_subtree_and_ancestors() {
    let fixture = Fixture::new("paths").await;
    for subpath in ["/ours", "/ours/a", "/theirs", "/theirs/secret"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath), "text": "hush" })).await;
    }
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let scope = format!("{ensemble}:{}", fixture.path("/ours"));
    let scoped_client = api_client(&fixture.server, "editor", &scope).await;
    let read = async |path: String| {
        scoped_client.get(&format!("{}/znode?path={path}", fixture.ensemble_url)).await.0
    };
    assert_eq!(
        (
            read(fixture.path("/ours/a")).await,
            read(fixture.path("/theirs")).await,
            read("/".into()).await
        ),
        (200, 404, 404)
    );
    let write = async |path: String| {
        scoped_client
            .post(
                &format!("{}/znode/create", fixture.ensemble_url),
                &json!({ "path": path, "reason": "x" }),
            )
            .await
            .0
    };
    assert_eq!(
        (
            write(fixture.path("/ours/b")).await,
            write(fixture.path("/theirs/b")).await,
            write(fixture.path("/oursome")).await
        ),
        (200, 404, 404)
    );
    let copy =
        json!({ "path": fixture.path("/theirs"), "to": fixture.path("/ours/c"), "reason": "x" });
    assert_eq!(
        scoped_client.post(&format!("{}/znode/copy", fixture.ensemble_url), &copy).await.0,
        404
    );
    assert_eq!(
        scoped_client
            .get(&format!("{}/znode/changes?path={}", fixture.ensemble_url, fixture.root))
            .await
            .0,
        404
    );

    let our_path = fixture.path("/ours");
    let their_path = fixture.path("/theirs");
    for query in [
        "find?text=hush&path",
        "export?path",
        "usage?path",
        &format!("compare?path={our_path}&other"),
        &format!("compare?other={our_path}&path"),
    ] {
        let status = async |path: &str| {
            scoped_client
                .request("GET", &format!("{}/znode/{query}={path}", fixture.ensemble_url))
                .send()
                .await
                .unwrap()
                .status()
        };
        assert_eq!([status(&our_path).await, status(&their_path).await], [200, 404], "{query}");
    }
    assert_eq!(
        scoped_client.get(&format!("{}/znode/usage", fixture.ensemble_url)).await.1["total"]["znodes"],
        3,
        "only znodes in scope are counted"
    );

    let user = signed_in_user(&fixture.server, "ours", "editor", &scope).await;
    let page = user.get_text(&format!("{}/znodes", fixture.ensemble_url)).await;
    assert!(page.contains(&fixture.path("/ours")) && !page.contains("theirs"), "{page}");
    let scale = user.get(&format!("{}/scale?to=3", fixture.ensemble_url)).await;
    assert_eq!(scale.status(), 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn viewer_cannot_copy_a_digest_to_a_path_that_they_edit() {
    let fixture = Fixture::new("digest-copy").await;
    let acl = ["digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "world:anyone:cdrwa"];
    fixture.apply("create", json!({ "path": fixture.path("/theirs"), "acl": acl })).await;
    fixture.apply("create", json!({ "path": fixture.path("/ours") })).await;
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let user = signed_in_user(
        &fixture.server,
        "ours",
        "editor",
        &format!("{ensemble}:{}", fixture.path("/ours")),
    )
    .await;
    fixture
        .server
        .app
        .services
        .access()
        .bind_role(&crate::support::actor::admin("admin"), &user.id, "viewer", ensemble)
        .await
        .unwrap();
    let copy = async |from: &str| {
        let from = fixture.path(from);
        let to = fixture.path("/ours/copy");
        let form = [("path", from.as_str()), ("to", to.as_str()), ("reason", "x")];
        user.post(&format!("{}/znodes/copy", fixture.ensemble_url), &form).await.status()
    };
    assert_eq!(copy("/theirs").await, 409);
    fixture.apply("create", json!({ "path": fixture.path("/open") })).await;
    assert_eq!(copy("/open").await, 303);
}

#[tokio::test(flavor = "multi_thread")]
async fn paginated_search_finds_each_match_once() {
    let fixture = Fixture::new("found").await;
    let client = fixture.zk_client().await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    for group in 0..4 {
        client.create(&fixture.path(&format!("/g{group}")), b"", &options).await.unwrap();
        let mut writes = client.new_multi_writer();
        for n in 0..500 {
            let data = if n % 10 == 0 { "holds a Needle here" } else { "hay" };
            writes
                .add_create(&fixture.path(&format!("/g{group}/n{n:03}")), data.as_bytes(), &options)
                .unwrap();
        }
        writes.commit().await.unwrap();
    }
    client.create(&fixture.path("/g1/needle"), b"", &options).await.unwrap();
    let hidden = [zookeeper_client::Acl::new(
        zookeeper_client::Permission::ALL,
        zookeeper_client::AuthId::new("ip", "203.0.113.1"),
    )];
    client
        .create(
            &fixture.path("/g2/secret-needle"),
            b"",
            &CreateMode::Persistent.with_acls(Acls::new(&hidden)),
        )
        .await
        .unwrap();

    let mut hits = Vec::new();
    let mut cursor = String::new();
    loop {
        let url = format!(
            "{}/znode/find?path={}&text=needle{cursor}",
            fixture.ensemble_url, fixture.root
        );
        let (status, page) = fixture.editor.get(&url).await;
        assert_eq!(status, 200, "{page}");
        hits.extend(
            page["items"]
                .as_array()
                .unwrap()
                .iter()
                .map(|hit| hit["path"].as_str().unwrap().to_owned()),
        );
        let Some(next) = page["next"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(hits.len(), 4 * 50 + 1, "{hits:?}");
    assert!(hits.is_sorted() && hits.contains(&fixture.path("/g1/needle")), "{hits:?}");

    grant_editor_role(&fixture.server).await;
    let page = fixture
        .server
        .get(&format!("{}/znodes/find?path={}&text=NEEDLE", fixture.ensemble_url, fixture.root))
        .await
        .text()
        .await
        .unwrap();
    assert!(page.contains("<mark>Needle") && page.contains("Continue"), "{page}");
    let redirect =
        fixture.server.get(&format!("{}/znodes?path=needle", fixture.ensemble_url)).await;
    assert!(TestServer::location(&redirect).ends_with("/znodes/find?text=needle"), "{redirect:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_round_trips_through_export_and_import() {
    let fixture = Fixture::new("taken").await;
    let client = fixture.zk_client().await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    client.create(&fixture.path("/binary"), &[0, 255], &options).await.unwrap();
    client
        .create(&fixture.path("/held"), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all()))
        .await
        .unwrap();
    let mut writes = client.new_multi_writer();
    for n in 0..900 {
        writes
            .add_create(
                &fixture.path(&format!("/n{n:03}")),
                format!("value {n}").as_bytes(),
                &options,
            )
            .unwrap();
    }
    writes.commit().await.unwrap();
    let exported = fixture
        .editor
        .request("GET", &format!("{}/znode/export?path={}", fixture.ensemble_url, fixture.root))
        .send()
        .await
        .unwrap()
        .text()
        .await
        .unwrap();
    let mut znodes: Vec<Value> =
        exported.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(
        (znodes.len(), &znodes[0]["path"], &znodes[1]["base64"]),
        (902, &json!(fixture.root), &json!("AP8="))
    );

    let other_root = format!("{}-other", fixture.root);
    for znode in &mut znodes {
        znode["path"] =
            znode["path"].as_str().unwrap().replacen(&fixture.root, &other_root, 1).into();
    }
    let import = async |query: &str, replace: bool| {
        let body = json!({ "znodes": znodes, "replace": replace, "reason": "CHG-9" });
        fixture.editor.post(&format!("{}/znode/import{query}", fixture.ensemble_url), &body).await
    };
    let (_, plan) = import("?dryRun=true", false).await;
    assert_eq!((&plan["created"], &plan["number"]), (&json!(902), &Value::Null));
    let (_, imported) = import("", false).await;
    assert_eq!(imported["created"], 902, "{imported}");
    client.set_data(&format!("{other_root}/n007"), b"theirs", None).await.unwrap();
    let (_, reimported) = import("", false).await;
    assert_eq!(
        (&reimported["same"], &reimported["first"]),
        (&json!(901), &json!([format!("{other_root}/n007")]))
    );
    assert_eq!(import("", true).await.1["replaced"], 1);
    assert_eq!(client.get_data(&format!("{other_root}/n007")).await.unwrap().0, b"value 7");
}

#[tokio::test(flavor = "multi_thread")]
async fn import_and_copy_create_missing_parents_and_undo_removes_them() {
    let fixture = Fixture::new("parents").await;
    let znodes = json!([{ "path": fixture.path("/a/b/leaf"), "text": "x" }]);
    let imported = fixture.apply("import", json!({ "znodes": znodes })).await;
    let copy = json!({ "path": fixture.path("/a/b/leaf"), "to": fixture.path("/c/d/leaf") });
    let copied = fixture.apply("copy", copy).await;
    assert_eq!(fixture.bytes("/c/d/leaf").await.unwrap(), b"x");
    for change in [copied, imported] {
        assert_eq!(fixture.undo(&change).await.0, 200, "{change}");
    }
    assert_eq!(fixture.kazoo(&["result = zk.get_children(root)"]).await, json!([]));
}

#[tokio::test(flavor = "multi_thread")]
async fn page_previews_file_before_import() {
    let fixture = Fixture::new("imported").await;
    fixture.apply("create", json!({ "path": fixture.path("/a"), "text": "theirs" })).await;
    grant_editor_role(&fixture.server).await;
    let to = fixture.path("/b");
    // A byte order mark and CRLF line endings, as a Windows editor saves them.
    let file =
        "\u{feff}{\"path\":\"/x\",\"text\":\"<b>\"}\r\n\r\n{\"path\":\"/x/c\",\"text\":\"2\"}\r\n";
    let send = async |fields: &[(&str, &str)]| fixture.post_import(fields).await;
    let (_, preview) = send(&[("file", file), ("to", &to)]).await;
    assert!(preview.contains("2 znodes to create, 0 to replace, 0 unchanged"), "{preview}");
    assert_eq!(fixture.znode("/b").await.0, 404, "the preview must not write anything");
    let (_, conflict) = send(&[("file", file), ("to", &fixture.path("/a"))]).await;
    assert!(
        conflict.contains("1 znode to create")
            && conflict.contains("1 znode with other data will be left alone"),
        "{conflict}"
    );
    let (_, error_page) = send(&[("file", "{\"path\":\"/x\"}\n{\"path\":\"x\"}")]).await;
    assert!(error_page.contains("Line 2: It must start with"), "{error_page}");
    let upload = upload_id(&preview);
    let (location, page) = send(&[("upload", &upload), ("to", &to), ("reason", "CHG-8")]).await;
    assert!(location.contains("/znodes?path=") && page.contains("Imported"), "{location}");
    assert_eq!(
        [fixture.text("/b").await, fixture.text("/b/c").await, fixture.text("/a").await],
        ["<b>", "2", "theirs"]
    );

    fixture.apply("create", json!({ "path": fixture.path("/a/only-now") })).await;
    let (_, preview) = send(&[("file", file), ("to", &fixture.path("/a"))]).await;
    assert!(preview.contains("/a/only-now"), "znodes missing from the file are listed");
    send(&[
        ("upload", &upload_id(&preview)),
        ("to", &fixture.path("/a")),
        ("on", &fixture.path("/a/c")),
        ("only", "chosen"),
        ("reason", "CHG-9"),
    ])
    .await;
    assert_eq!([fixture.text("/a").await, fixture.text("/a/c").await], ["theirs", "2"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_import_keeps_ticked_rows_and_reason() {
    let fixture = Fixture::new("ticked").await;
    grant_editor_role(&fixture.server).await;
    let (to, ticked) = (fixture.path("/b"), fixture.path("/b/c"));
    let file = "{\"path\":\"/x\"}\n{\"path\":\"/x/c\"}\n{\"path\":\"/x/d\"}";
    let (_, preview) = fixture.post_import(&[("to", &to), ("file", file)]).await;
    let upload = upload_id(&preview);
    let too_long = "CHG-9 ".repeat(200);
    let confirmation = [
        ("upload", upload.as_str()),
        ("to", to.as_str()),
        ("on", ticked.as_str()),
        ("only", "chosen"),
        ("reason", too_long.as_str()),
    ];
    let (_, page) = fixture.post_import(&confirmation).await;

    assert_eq!(fixture.znode("/b").await.0, 404);
    let checked: Vec<&str> = page
        .split('<')
        .filter(|tag| tag.contains(" name=\"on\"") && tag.contains(" checked"))
        .collect();
    assert!(checked.len() == 1 && checked[0].contains(&ticked), "{page}");
    let reason = page.split('<').find(|tag| tag.contains(" name=\"reason\""));
    assert!(reason.is_some_and(|tag| tag.contains(too_long.trim())), "{page}");
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_paginates_and_copies_differences() {
    let fixture = Fixture::new("compared").await;
    let client = fixture.zk_client().await;
    let options = CreateMode::Persistent.with_acls(Acls::anyone_all());
    for side in ["/one", "/two"] {
        client.create(&fixture.path(side), b"", &options).await.unwrap();
        let mut writes = client.new_multi_writer();
        for n in 0..600 {
            // The second tree has only every other znode, with the same data as in the first.
            if side == "/one" || n % 2 == 0 {
                writes
                    .add_create(&fixture.path(&format!("{side}/n{n:03}")), b"same", &options)
                    .unwrap();
            }
        }
        writes.commit().await.unwrap();
    }
    client.create(&fixture.path("/two/only"), b"there", &options).await.unwrap();
    client.set_data(&fixture.path("/two/n000"), b"other data", None).await.unwrap();
    let list_differences = async || {
        let mut differences = Vec::new();
        let mut cursor = String::new();
        loop {
            let url = format!(
                "{}/znode/compare?path={}&other={}{cursor}",
                fixture.ensemble_url,
                fixture.path("/one"),
                fixture.path("/two")
            );
            let (status, page) = fixture.editor.get(&url).await;
            assert_eq!(status, 200, "{page}");
            differences.extend(page["items"].as_array().unwrap().clone());
            let Some(next) = page["next"].as_str() else { return differences };
            cursor = format!("&cursor={next}");
        }
    };
    let differences = list_differences().await;
    assert_eq!(differences.len(), 302, "{differences:?}");
    assert_eq!(differences[0], json!({ "below": "n000", "here": 4, "there": 10 }));
    assert_eq!(differences[301], json!({ "below": "only", "here": null, "there": 5 }));

    grant_editor_role(&fixture.server).await;
    let first_tree = fixture.path("/one");
    let second_tree = fixture.path("/two");
    let form = [
        ("path", first_tree.as_str()),
        ("other", second_tree.as_str()),
        ("on", "n000"),
        ("on", "n001"),
        ("reason", "CHG-10"),
    ];
    let response =
        fixture.server.post(&format!("{}/znodes/carry", fixture.ensemble_url), &form).await;
    let page = fixture.server.get(&TestServer::location(&response)).await.text().await.unwrap();
    assert!(page.contains("n003") && !page.contains("n001") && !page.contains("n000"), "{page}");
    assert_eq!(
        (fixture.text("/two/n000").await, fixture.text("/two/n001").await),
        ("same".into(), "same".into())
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_reports_branches_hidden_by_acls() {
    let fixture = Fixture::new("hidden").await;
    for subpath in ["/one", "/one/a", "/one/a/b", "/two", "/two/a"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath) })).await;
    }
    fixture
        .apply(
            "acl",
            json!({
                "path": fixture.path("/two/a"),
                "version": 0,
                "acl": ["world:anyone:a"],
                "allowLockout": true,
            }),
        )
        .await;
    let trees = format!("compare?path={}&other={}", fixture.path("/one"), fixture.path("/two"));
    let page = fixture
        .server
        .get(&format!("{}/znodes/{trees}", fixture.ensemble_url))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        page.contains("ACLs hide 1 branch") && page.contains("0 differences in 1 znode"),
        "{page}"
    );

    fixture.apply("create", json!({ "path": fixture.path("/one/a/c") })).await;
    let resumed = fixture
        .server
        .get(&format!("{}/znodes/{trees}&after=a/b", fixture.ensemble_url))
        .await
        .text()
        .await
        .unwrap();
    assert!(
        resumed.contains("ACLs hide 1 branch") && resumed.contains("0 differences"),
        "{resumed}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_of_large_znodes_is_copied_and_deleted() {
    let fixture = Fixture::new("large").await;
    fixture
        .kazoo(&[
            "zk.create(root + '/t')",
            "for n in range(10): zk.create(f'{root}/t/{n}', bytes([n]) * 1_000_000)",
        ])
        .await;
    fixture.apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path("/copy") })).await;
    let is_copied =
        "result = all(zk.get(f'{root}/copy/{n}')[0] == bytes([n]) * 1_000_000 for n in range(10))";
    assert_eq!(fixture.kazoo(&[is_copied]).await, true);
    let plan = fixture.apply("delete?dryRun=true", json!({ "path": fixture.root })).await;
    assert_eq!(plan["below"]["bytes"], 20_000_000 + "root".len());
    fixture.apply("delete", json!({ "path": fixture.root, "below": 23 })).await;
    assert_eq!(fixture.bytes("").await, None);
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_of_deep_tree_terminates() {
    let fixture = Fixture::new("deep").await;
    fixture
        .kazoo(&[
            "zk.create(root + '/two')",
            "for depth in range(451): zk.create(root + '/one' + '/a' * depth)",
        ])
        .await;
    fixture.apply("create", json!({ "path": fixture.path("/caught-up") })).await;
    let mut differences = 0;
    let mut cursor = String::new();
    loop {
        let url = format!(
            "{}/znode/compare?path={}&other={}{cursor}",
            fixture.ensemble_url,
            fixture.path("/one"),
            fixture.path("/two")
        );
        let (status, page) = fixture.editor.get(&url).await;
        assert_eq!(status, 200, "{page}");
        differences += page["items"].as_array().unwrap().len();
        assert!(differences <= 450, "the comparison restarted");
        let Some(next) = page["next"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(differences, 450);
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_with_large_acls_is_copied_and_exported() {
    let fixture = Fixture::new("large-acls").await;
    // The ACL is large because its entries are long. Many entries would stall the shared ensemble,
    // because ZooKeeper compares each with every other.
    let fill = [
        "from kazoo.security import make_digest_acl",
        "acl = [make_digest_acl(f'{n:02}' * 1_000, 'secret', read=True) for n in range(30)]",
        "acl.append(make_acl('world', 'anyone', all=True))",
        "zk.create(root + '/t')",
        "for n in range(70): zk.create(f'{root}/t/{n:02}', acl=acl)",
    ];
    fixture.kazoo(&fill).await;
    fixture.apply("copy", json!({ "path": fixture.path("/t"), "to": fixture.path("/copy") })).await;
    let entries = "zk.sync(root); acl = zk.get_acls(root + '/t/00')[0]
result = [len(acl), sum(zk.get_acls(f'{root}/copy/{n:02}')[0] == acl for n in range(70))]";
    assert_eq!(fixture.kazoo(&[entries]).await, json!([31, 70]));
    let (code, exported) = fixture.command("export", &[&fixture.path("/t")]).await;
    let paths: Vec<Value> =
        exported.lines().map(|line| line.parse::<Value>().unwrap()["path"].take()).collect();
    let expected: Vec<String> = [fixture.path("/t")]
        .into_iter()
        .chain((0..70).map(|n| fixture.path(&format!("/t/{n:02}"))))
        .collect();
    assert_eq!((code, json!(paths)), (0, json!(expected)));
}

#[tokio::test(flavor = "multi_thread")]
async fn export_refuses_excessively_deep_cursor() {
    let fixture = Fixture::new("cursor").await;
    for (levels, expected) in [(1_000, 200), (5_000, 422)] {
        let url = format!(
            "{}/znode/export?path={}&after={}",
            fixture.ensemble_url,
            fixture.path(""),
            fixture.path(&"/a".repeat(levels))
        );
        assert_eq!(fixture.editor.get(&url).await.0, expected, "{levels} levels");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn export_of_3000_levels_is_imported_under_a_missing_parent() {
    let fixture = Fixture::new("chain").await;
    let helpers = "def chain(top): return [root + top + '/a' * depth for depth in range(3_000)]
def commit(paths, add):
    for start in range(0, len(paths), 100):
        transaction = zk.transaction()
        for path in paths[start:start + 100]: add(transaction, path)
        assert not any(isinstance(reply, Exception) for reply in transaction.commit())";
    let create = "commit(chain('/t'), lambda transaction, path: transaction.create(path, b'%d' % \
        path.count('/')))";
    fixture.kazoo(&[helpers, create]).await;
    let (code, exported) = fixture.command("export", &[&fixture.path("/t")]).await;
    assert_eq!((code, exported.lines().count()), (0, 3_000), "{exported:.500}");
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("chain.jsonl");
    std::fs::write(&file, exported).unwrap();
    let target = fixture.path("/missing/t");
    let arguments = [file.to_str().unwrap(), "--under", target.as_str(), "--reason", "x"];
    let (code, output) = fixture.command("import", &arguments).await;

    // The chains go before anything is judged, because other tests walk the whole ensemble.
    let compare_and_delete = [
        helpers,
        "delete = lambda transaction, path: transaction.delete(path)",
        "commit(chain('/t')[::-1], delete)",
        "stats = [(path, zk.exists_async(path)) for path in chain('/missing/t')]",
        "found = [(path, zk.get_async(path)) for path, stat in stats if stat.get()]",
        "result = sum(reply.get()[0] == b'%d' % (path.count('/') - 1) for path, reply in found)",
        "commit([path for path, _ in reversed(found)], delete)",
    ];
    let equal = fixture.kazoo(&compare_and_delete).await;
    assert_eq!((code, equal), (0, json!(3_000)), "{output:.500}");
}

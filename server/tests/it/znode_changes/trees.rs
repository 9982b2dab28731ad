//! Searching, comparing, exporting and importing trees, within the limits of path scopes and ACLs.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn path_scope_exposes_only_subtree_and_ancestors() {
    let desk = Desk::new("paths").await;
    for below in ["/ours", "/ours/a", "/theirs", "/theirs/secret"] {
        desk.done("create", json!({ "path": desk.at(below), "text": "hush" })).await;
    }
    let ensemble = desk.address.trim_start_matches("/ensembles/");
    let scope = format!("{ensemble}:{}", desk.at("/ours"));
    let ours = program(&desk.panel, "editor", &scope).await;
    let read = async |path: String| ours.get(&format!("{}/znode?path={path}", desk.address)).await.0;
    assert_eq!((read(desk.at("/ours/a")).await, read(desk.at("/theirs")).await, read("/".into()).await), (200, 404, 404));
    let write = async |path: String| ours.post(&format!("{}/znode/create", desk.address), &json!({ "path": path, "reason": "x" })).await.0;
    assert_eq!((write(desk.at("/ours/b")).await, write(desk.at("/theirs/b")).await, write(desk.at("/oursome")).await), (200, 404, 404));
    let copy = json!({ "path": desk.at("/theirs"), "to": desk.at("/ours/c"), "reason": "x" });
    assert_eq!(ours.post(&format!("{}/znode/copy", desk.address), &copy).await.0, 404);
    assert_eq!(ours.get(&format!("{}/znode/changes?path={}", desk.address, desk.root)).await.0, 404);

    let (own, theirs) = (desk.at("/ours"), desk.at("/theirs"));
    for asked in
        ["find?text=hush&path", "export?path", "usage?path", &format!("compare?path={own}&other"), &format!("compare?other={own}&path")]
    {
        let status = async |path: &str| ours.ask("GET", &format!("{}/znode/{asked}={path}", desk.address)).send().await.unwrap().status();
        assert_eq!([status(&own).await, status(&theirs).await], [200, 404], "{asked}");
    }
    assert_eq!(ours.get(&format!("{}/znode/usage", desk.address)).await.1["total"]["znodes"], 3, "only znodes in scope are counted");

    let person = somebody(&desk.panel, "ours", "editor", &scope).await;
    let page = person.read(&format!("{}/znodes", desk.address)).await;
    assert!(page.contains(&desk.at("/ours")) && !page.contains("theirs"), "{page}");
    let scale = person.get(&format!("{}/scale?to=3", desk.address)).await;
    assert_eq!(scale.status(), 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn viewer_cannot_copy_a_digest_to_a_path_that_they_edit() {
    let desk = Desk::new("digest-copy").await;
    let acl = ["digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "world:anyone:cdrwa"];
    desk.done("create", json!({ "path": desk.at("/theirs"), "acl": acl })).await;
    desk.done("create", json!({ "path": desk.at("/ours") })).await;
    let ensemble = desk.address.trim_start_matches("/ensembles/");
    let person = somebody(&desk.panel, "ours", "editor", &format!("{ensemble}:{}", desk.at("/ours"))).await;
    desk.panel.panel.services.bind_role(&crate::support::actor::admin("admin"), &person.id, "viewer", ensemble).await.unwrap();
    let copy = async |from: &str| {
        let (from, to) = (desk.at(from), desk.at("/ours/copy"));
        let form = [("path", from.as_str()), ("to", to.as_str()), ("reason", "x")];
        person.post(&format!("{}/znodes/copy", desk.address), &form).await.status()
    };
    assert_eq!(copy("/theirs").await, 409);
    desk.done("create", json!({ "path": desk.at("/open") })).await;
    assert_eq!(copy("/open").await, 303);
}

#[tokio::test(flavor = "multi_thread")]
async fn paginated_search_finds_each_match_once() {
    let desk = Desk::new("found").await;
    let (client, options) = (desk.other().await, CreateMode::Persistent.with_acls(Acls::anyone_all()));
    for group in 0..4 {
        client.create(&desk.at(&format!("/g{group}")), b"", &options).await.unwrap();
        let mut writes = client.new_multi_writer();
        for n in 0..500 {
            let data = if n % 10 == 0 { "holds a Needle here" } else { "hay" };
            writes.add_create(&desk.at(&format!("/g{group}/n{n:03}")), data.as_bytes(), &options).unwrap();
        }
        writes.commit().await.unwrap();
    }
    client.create(&desk.at("/g1/needle"), b"", &options).await.unwrap();
    let hidden = [zookeeper_client::Acl::new(zookeeper_client::Permission::ALL, zookeeper_client::AuthId::new("ip", "203.0.113.1"))];
    client.create(&desk.at("/g2/secret-needle"), b"", &CreateMode::Persistent.with_acls(Acls::new(&hidden))).await.unwrap();

    let (mut found, mut cursor) = (Vec::new(), String::new());
    loop {
        let address = format!("{}/znode/find?path={}&text=needle{cursor}", desk.address, desk.root);
        let (status, piece) = desk.editor.get(&address).await;
        assert_eq!(status, 200, "{piece}");
        found.extend(piece["items"].as_array().unwrap().iter().map(|hit| hit["path"].as_str().unwrap().to_owned()));
        let Some(next) = piece["next"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(found.len(), 4 * 50 + 1, "{found:?}");
    assert!(found.is_sorted() && found.contains(&desk.at("/g1/needle")), "{found:?}");

    edits(&desk.panel).await;
    let page = desk.panel.get(&format!("{}/znodes/find?path={}&text=NEEDLE", desk.address, desk.root)).await.text().await.unwrap();
    assert!(page.contains("<mark>Needle") && page.contains("Continue"), "{page}");
    let leads = desk.panel.get(&format!("{}/znodes?path=needle", desk.address)).await;
    assert!(TestPanel::leads_to(&leads).ends_with("/znodes/find?text=needle"), "{leads:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_round_trips_through_export_and_import() {
    let desk = Desk::new("taken").await;
    let (client, options) = (desk.other().await, CreateMode::Persistent.with_acls(Acls::anyone_all()));
    client.create(&desk.at("/binary"), &[0, 255], &options).await.unwrap();
    client.create(&desk.at("/held"), b"", &CreateMode::Ephemeral.with_acls(Acls::anyone_all())).await.unwrap();
    let mut writes = client.new_multi_writer();
    for n in 0..900 {
        writes.add_create(&desk.at(&format!("/n{n:03}")), format!("value {n}").as_bytes(), &options).unwrap();
    }
    writes.commit().await.unwrap();
    let exported =
        desk.editor.ask("GET", &format!("{}/znode/export?path={}", desk.address, desk.root)).send().await.unwrap().text().await.unwrap();
    let mut znodes: Vec<Value> = exported.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!((znodes.len(), &znodes[0]["path"], &znodes[1]["base64"]), (902, &json!(desk.root), &json!("AP8=")));

    let other = format!("{}-other", desk.root);
    for znode in &mut znodes {
        znode["path"] = znode["path"].as_str().unwrap().replacen(&desk.root, &other, 1).into();
    }
    let import = async |query: &str, replace: bool| {
        let body = json!({ "znodes": znodes, "replace": replace, "reason": "CHG-9" });
        desk.editor.post(&format!("{}/znode/import{query}", desk.address), &body).await
    };
    let (_, plan) = import("?dryRun=true", false).await;
    assert_eq!((&plan["created"], &plan["number"]), (&json!(902), &Value::Null));
    let (_, done) = import("", false).await;
    assert_eq!(done["created"], 902, "{done}");
    client.set_data(&format!("{other}/n007"), b"theirs", None).await.unwrap();
    let (_, again) = import("", false).await;
    assert_eq!((&again["same"], &again["first"]), (&json!(901), &json!([format!("{other}/n007")])));
    assert_eq!(import("", true).await.1["replaced"], 1);
    assert_eq!(client.get_data(&format!("{other}/n007")).await.unwrap().0, b"value 7");
}

#[tokio::test(flavor = "multi_thread")]
async fn page_previews_file_before_import() {
    let desk = Desk::new("imported").await;
    desk.done("create", json!({ "path": desk.at("/a"), "text": "theirs" })).await;
    edits(&desk.panel).await;
    let address = format!("{}/znodes/import", desk.address);
    let to = desk.at("/b");
    // A byte order mark and CRLF line endings, as a Windows editor saves them.
    let file = "\u{feff}{\"path\":\"/x\",\"text\":\"<b>\"}\r\n\r\n{\"path\":\"/x/c\",\"text\":\"2\"}\r\n";
    let send = async |fields: &[(&str, &str)]| {
        let fields: Vec<_> = fields.iter().map(|(name, value)| (*name, value.as_bytes())).collect();
        let (kind, body) = multipart(&fields);
        let request = desk.panel.client.post(format!("{}{address}", desk.panel.url)).header("content-type", kind).body(body);
        let answer = request.send().await.unwrap();
        match answer.headers().get("location") {
            Some(to) => (to.to_str().unwrap().to_owned(), desk.panel.get(to.to_str().unwrap()).await.text().await.unwrap()),
            None => (address.clone(), answer.text().await.unwrap()),
        }
    };
    let (_, checked) = send(&[("file", file), ("to", &to)]).await;
    assert!(checked.contains("2 znodes to create, 0 to replace, 0 unchanged"), "{checked}");
    assert_eq!(desk.znode("/b").await.0, 404, "the preview must not write anything");
    let (_, conflict) = send(&[("file", file), ("to", &desk.at("/a"))]).await;
    assert!(conflict.contains("1 znode to create") && conflict.contains("1 znode with other data will be left alone"), "{conflict}");
    let (_, wrong) = send(&[("file", "{\"path\":\"/x\"}\n{\"path\":\"x\"}")]).await;
    assert!(wrong.contains("Line 2: It must start with"), "{wrong}");
    let (led_to, page) = send(&[("lines", file), ("to", &to), ("reason", "CHG-8")]).await;
    assert!(led_to.contains("/znodes?path=") && page.contains("Imported"), "{led_to}");
    assert_eq!([desk.text("/b").await, desk.text("/b/c").await, desk.text("/a").await], ["<b>", "2", "theirs"]);

    desk.done("create", json!({ "path": desk.at("/a/only-now") })).await;
    assert!(send(&[("file", file), ("to", &desk.at("/a"))]).await.1.contains("/a/only-now"), "znodes missing from the file are listed");
    send(&[("lines", file), ("to", &desk.at("/a")), ("on", &desk.at("/a/c")), ("only", "chosen"), ("reason", "CHG-9")]).await;
    assert_eq!([desk.text("/a").await, desk.text("/a/c").await], ["theirs", "2"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_paginates_and_copies_differences() {
    let desk = Desk::new("compared").await;
    let (client, options) = (desk.other().await, CreateMode::Persistent.with_acls(Acls::anyone_all()));
    for side in ["/one", "/two"] {
        client.create(&desk.at(side), b"", &options).await.unwrap();
        let mut writes = client.new_multi_writer();
        for n in 0..600 {
            // The second tree has only every other znode, with the same data as in the first.
            if side == "/one" || n % 2 == 0 {
                writes.add_create(&desk.at(&format!("{side}/n{n:03}")), b"same", &options).unwrap();
            }
        }
        writes.commit().await.unwrap();
    }
    client.create(&desk.at("/two/only"), b"there", &options).await.unwrap();
    client.set_data(&desk.at("/two/n000"), b"other data", None).await.unwrap();
    let differences = async || {
        let (mut found, mut cursor) = (Vec::new(), String::new());
        loop {
            let address = format!("{}/znode/compare?path={}&other={}{cursor}", desk.address, desk.at("/one"), desk.at("/two"));
            let (status, piece) = desk.editor.get(&address).await;
            assert_eq!(status, 200, "{piece}");
            found.extend(piece["items"].as_array().unwrap().clone());
            let Some(next) = piece["next"].as_str() else { return found };
            cursor = format!("&cursor={next}");
        }
    };
    let found = differences().await;
    assert_eq!(found.len(), 302, "{found:?}");
    assert_eq!(found[0], json!({ "below": "n000", "here": 4, "there": 10 }));
    assert_eq!(found[301], json!({ "below": "only", "here": null, "there": 5 }));

    edits(&desk.panel).await;
    let (one, two) = (desk.at("/one"), desk.at("/two"));
    let form = [("path", one.as_str()), ("other", two.as_str()), ("on", "n000"), ("on", "n001"), ("reason", "CHG-10")];
    let carried = desk.panel.post(&format!("{}/znodes/carry", desk.address), &form).await;
    let page = desk.panel.get(&TestPanel::leads_to(&carried)).await.text().await.unwrap();
    assert!(page.contains("n003") && !page.contains("n001") && !page.contains("n000"), "{page}");
    assert_eq!((desk.text("/two/n000").await, desk.text("/two/n001").await), ("same".into(), "same".into()));
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_reports_branches_hidden_by_acls() {
    let desk = Desk::new("hidden").await;
    for below in ["/one", "/one/a", "/one/a/b", "/two", "/two/a"] {
        desk.done("create", json!({ "path": desk.at(below) })).await;
    }
    desk.done("acl", json!({ "path": desk.at("/two/a"), "version": 0, "acl": ["world:anyone:a"] })).await;
    let trees = format!("compare?path={}&other={}", desk.at("/one"), desk.at("/two"));
    let page = desk.panel.get(&format!("{}/znodes/{trees}", desk.address)).await.text().await.unwrap();
    assert!(page.contains("ACLs hide 1 branch") && page.contains("0 differences in 1 znode"), "{page}");

    desk.done("create", json!({ "path": desk.at("/one/a/c") })).await;
    let resumed = desk.panel.get(&format!("{}/znodes/{trees}&after=a/b", desk.address)).await.text().await.unwrap();
    assert!(resumed.contains("ACLs hide 1 branch") && resumed.contains("0 differences"), "{resumed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn large_tree_can_be_deleted_but_not_copied() {
    let desk = Desk::new("large").await;
    desk.kazoo(&["zk.create(root + '/t')", "for n in range(34): zk.create(f'{root}/t/{n}', bytes(1_000_000))"]).await;
    assert!(desk.refused("copy", json!({ "path": desk.at("/t"), "to": desk.at("/copy") })).await.contains("holds more than"));
    let plan = desk.done("delete?dryRun=true", json!({ "path": desk.at("/t") })).await;
    assert_eq!(plan["below"]["bytes"], 34_000_000);
    desk.done("delete", json!({ "path": desk.at("/t"), "below": 35 })).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn comparison_of_deep_tree_terminates() {
    let desk = Desk::new("deep").await;
    desk.kazoo(&["zk.create(root + '/two')", "for depth in range(451): zk.create(root + '/one' + '/a' * depth)"]).await;
    desk.done("create", json!({ "path": desk.at("/caught-up") })).await;
    let (mut differences, mut cursor) = (0, String::new());
    loop {
        let address = format!("{}/znode/compare?path={}&other={}{cursor}", desk.address, desk.at("/one"), desk.at("/two"));
        let (status, piece) = desk.editor.get(&address).await;
        assert_eq!(status, 200, "{piece}");
        differences += piece["items"].as_array().unwrap().len();
        assert!(differences <= 450, "the comparison restarted");
        let Some(next) = piece["next"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    assert_eq!(differences, 450);
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_with_large_acls_can_be_exported_but_not_copied() {
    let desk = Desk::new("large-acls").await;
    let fill = [
        "acl = [make_acl('world', 'anyone', all=True)] + [make_acl('ip', f'10.0.{n // 250}.{n % 250}', read=True) for n in range(2_000)]",
        "zk.create(root + '/t')",
        "for n in range(70): zk.create(f'{root}/t/{n:02}', acl=acl)",
    ];
    desk.kazoo(&fill).await;
    assert!(desk.refused("copy", json!({ "path": desk.at("/t"), "to": desk.at("/copy") })).await.contains("holds more than"));
    let (code, exported) = desk.command("export", &[&desk.at("/t")]).await;
    let paths: Vec<Value> = exported.lines().map(|line| line.parse::<Value>().unwrap()["path"].take()).collect();
    let expected: Vec<String> = [desk.at("/t")].into_iter().chain((0..70).map(|n| desk.at(&format!("/t/{n:02}")))).collect();
    assert_eq!((code, json!(paths)), (0, json!(expected)));
}

#[tokio::test(flavor = "multi_thread")]
async fn export_refuses_excessively_deep_cursor() {
    let desk = Desk::new("cursor").await;
    for (levels, expected) in [(1_000, 200), (5_000, 422)] {
        let address = format!("{}/znode/export?path={}&after={}", desk.address, desk.at(""), desk.at(&"/a".repeat(levels)));
        assert_eq!(desk.editor.get(&address).await.0, expected, "{levels} levels");
    }
}

//! The reads of the znode explorer.

use menagerie_view::znodes::explorer::ExplorerPage;

use super::*;

/// Returns the URL of a page's read on the fixture's ensemble.
fn read_url(fixture: &Fixture, endpoint: &str, arguments: &str) -> String {
    let name: Vec<&str> = fixture.ensemble_url.split('/').skip(2).collect();
    format!(
        "/ui/{endpoint}?name[cluster]={}&name[namespace]={}&name[name]={}&{arguments}",
        name[0], name[1], name[2]
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn table_sorts_all_children_but_not_at_each_refresh() {
    let fixture = Fixture::new("sorted").await;
    let client = fixture.zk_client().await;
    let mut writes = client.new_multi_writer();
    for n in 0..1_001 {
        let data: &[u8] = if n == 987 { b"largest" } else { b"x" };
        writes
            .add_create(
                &fixture.path(&format!("/n{n:04}")),
                data,
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .unwrap();
    }
    writes.commit().await.unwrap();
    // After a write of its own, Menagerie's session sees all earlier ones.
    fixture
        .apply("write", json!({ "path": fixture.path("/n0600"), "version": 0, "text": "" }))
        .await;
    let table = async |arguments: &str| {
        let url =
            read_url(&fixture, "get_znode", &format!("query[path]={}&{arguments}", fixture.root));
        let page: Value =
            fixture.server.get(&url).await.error_for_status().unwrap().json().await.unwrap();
        page["table"].clone()
    };
    for (sort, first) in [
        ("-size", "n0987"),
        ("size", "n0600"),
        ("-version", "n0600"),
        ("-name", "n1000"),
        ("-nonsense", "n0000"),
    ] {
        assert_eq!(table(&format!("query[sort]={sort}")).await["rows"][0]["name"], first, "{sort}");
    }
    let refresh = "query[sort]=-size&options[is_refresh]=true";
    assert!(table(refresh).await.is_null());
    assert!(table(&format!("{refresh}&query[prefix]=n0")).await.is_null());
    assert_eq!(table(&format!("{refresh}&query[prefix]=n09")).await["rows"][0]["name"], "n0987");
}

#[tokio::test(flavor = "multi_thread")]
async fn table_has_each_childs_stat_inside_and_outside_the_branchs_window() {
    let fixture = Fixture::new("window").await;
    let client = fixture.zk_client().await;
    let mut writes = client.new_multi_writer();
    for n in 0..250 {
        writes
            .add_create(
                &fixture.path(&format!("/n{n:03}")),
                &vec![b'x'; n],
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .unwrap();
    }
    writes.commit().await.unwrap();
    // After a write of its own, Menagerie's session sees all earlier ones.
    fixture
        .apply("write", json!({ "path": fixture.path("/n000"), "version": 0, "text": "" }))
        .await;
    let arguments = format!(
        "query[path]={}&query[sort]=-name&query[offset]=125&options[has_tree]=true",
        fixture.root
    );
    let response = fixture.server.get(&read_url(&fixture, "get_znode", &arguments)).await;
    let page: ExplorerPage = response.error_for_status().unwrap().json().await.unwrap();
    assert_eq!(
        page.levels.iter().map(|level| (level.children.len(), level.total)).collect::<Vec<_>>(),
        [(100, 250)]
    );
    let sizes: Vec<_> = page
        .table
        .unwrap()
        .rows
        .into_iter()
        .map(|row| (row.name, row.stat.unwrap().data_length))
        .collect();
    assert_eq!(sizes, (75..125).rev().map(|n| (format!("n{n:03}"), n)).collect::<Vec<_>>());
}

#[tokio::test(flavor = "multi_thread")]
async fn branches_and_missing_znodes_show_only_readable_paths() {
    let fixture = Fixture::new("branches").await;
    for subpath in ["/ours", "/ours/visible", "/theirs", "/theirs/hush"] {
        fixture.apply("create", json!({ "path": fixture.path(subpath), "text": "" })).await;
    }
    let scope = format!(
        "{}:{}",
        fixture.ensemble_url.trim_start_matches("/ensembles/"),
        fixture.path("/ours")
    );
    let user = signed_in_user(&fixture.server, "ours", "editor", &scope).await;
    for (subpath, total, first) in [
        ("", 1, Some("ours")),
        ("/ours", 1, Some("visible")),
        ("/theirs", 0, None),
        ("/nowhere", 0, None),
    ] {
        let url = read_url(
            &fixture,
            "list_znode_branches",
            &format!("windows[0][path]={}", fixture.path(subpath)),
        );
        let levels: Value = serde_json::from_str(&user.get_text(&url).await).unwrap();
        assert_eq!(
            (levels[0]["total"].as_u64(), levels[0]["children"][0]["name"].as_str()),
            (Some(total), first),
            "{subpath}"
        );
    }

    let missing = user
        .get(&format!("{}/znodes?path={}", fixture.ensemble_url, fixture.path("/ours/gone/too")))
        .await;
    assert_eq!(missing.status(), 404);
    let page = missing.text().await.unwrap();
    assert!(
        page.contains(">visible<")
            && page.contains(&format!(">Open {}<", fixture.path("/ours")))
            && !page.contains("theirs"),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn sort_finds_large_and_hidden_znodes_among_small_ones() {
    let fixture = Fixture::new("mixed").await;
    let client = fixture.zk_client().await;
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let mut writes = client.new_multi_writer();
    for n in 0..1_200 {
        writes.add_create(&fixture.path(&format!("/n{n:04}")), b"x", &open).unwrap();
    }
    writes.commit().await.unwrap();
    // Together they exceed what the relay passes on of one reply.
    for (name, kilobytes) in [("/n0701", 900), ("/n0702", 700), ("/n0703", 800)] {
        client.set_data(&fixture.path(name), &vec![b'x'; kilobytes * 1_000], None).await.unwrap();
    }
    let largest = async || {
        let url = read_url(
            &fixture,
            "get_znode",
            &format!("query[path]={}&query[sort]=-size", fixture.root),
        );
        let page: Value =
            fixture.server.get(&url).await.error_for_status().unwrap().json().await.unwrap();
        page["table"]["rows"]
            .as_array()
            .unwrap()
            .iter()
            .take(3)
            .map(|row| row["name"].clone())
            .collect::<Vec<_>>()
    };
    // After a write of its own, Menagerie's session sees all earlier ones.
    fixture
        .apply("write", json!({ "path": fixture.path("/n0000"), "version": 0, "text": "" }))
        .await;
    assert_eq!(largest().await, ["n0701", "n0703", "n0702"]);

    let acl = [zookeeper_client::Acl::new(
        zookeeper_client::Permission::DELETE,
        zookeeper_client::AuthId::anyone(),
    )];
    client.set_acl(&fixture.path("/n0650"), &acl, None).await.unwrap();
    fixture
        .apply("write", json!({ "path": fixture.path("/n0000"), "version": 1, "text": "" }))
        .await;
    assert_eq!(largest().await, ["n0701", "n0703", "n0702"]);
}

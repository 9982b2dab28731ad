//! ACLs with unusual entries, and those that would lock Menagerie out.

use super::*;

#[tokio::test(flavor = "multi_thread")]
async fn entries_keep_commas_spaces_and_empty_permissions() {
    let fixture = Fixture::new("entries").await;
    let acl =
        ["world:anyone:cdrwa", "digest:Lee, Ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=:r", "ip:10.0.0.0/8:"];
    fixture.apply("create", json!({ "path": fixture.path("/a"), "acl": acl })).await;
    let before = fixture.zk_client().await.get_acl(&fixture.path("/a")).await.unwrap().0;
    let ids: Vec<_> = before.iter().map(zookeeper_client::Acl::id).collect();
    assert_eq!(ids, ["anyone", "Lee, Ann:xQJmxLMiHGwaqBvst5y6rkB6HQs=", "10.0.0.0/8"]);

    grant_editor_role(&fixture.server).await;
    let page = fixture.form("acl", "/a").await;
    let masked_acl = "world:anyone:cdrwa\ndigest:Lee, Ann:x:r\nip:10.0.0.0/8:\n";
    assert!(page.contains(masked_acl), "{page}");
    assert_eq!(fixture.submit("acl", &page, &[("acl", masked_acl)]).await.0, 303);
    assert_eq!(fixture.zk_client().await.get_acl(&fixture.path("/a")).await.unwrap().0, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn password_in_place_of_a_digest_is_refused() {
    let fixture = Fixture::new("password").await;
    let error = fixture
        .expect_refusal(
            "acl",
            json!({
                "path": fixture.root,
                "version": 0,
                "acl": ["digest:app:example-password:cdrwa"],
            }),
        )
        .await;
    assert!(error.contains("takes a hash") && !error.contains("example-password"), "{error}");
    assert_eq!(fixture.bytes("").await.unwrap(), b"root");
}

#[tokio::test(flavor = "multi_thread")]
async fn lockout_warning_appears_despite_unreadable_child() {
    let fixture = Fixture::new("closed-child").await;
    grant_editor_role(&fixture.server).await;
    let restricted_acl = "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa";
    fixture.apply("create", json!({ "path": fixture.path("/a") })).await;
    fixture
        .apply(
            "create",
            json!({
                "path": fixture.path("/a/closed"),
                "acl": [restricted_acl],
                "allowLockout": true,
            }),
        )
        .await;
    let page = fixture.form("acl", "/a").await;
    assert!(page.contains("Save ACL"), "{page}");
    let ensemble = fixture.ensemble_url.trim_start_matches("/ensembles/");
    let path = fixture.path("/a");
    let arguments = ["znodes", "acl", ensemble, &path, restricted_acl, "--reason", "x", "2>&1"];
    let (code, output) =
        Shell::new(&fixture.server.url, &fixture.editor.secret).run_piped(&arguments, "cat").await;
    assert!(output.contains("may lock Menagerie out"), "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn lockout_is_saved_only_after_a_warning() {
    let fixture = Fixture::new("lockout").await;
    grant_editor_role(&fixture.server).await;
    fixture.apply("create", json!({ "path": fixture.path("/a") })).await;
    let restricted_acl = "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa";
    for (acl, expected) in
        [(restricted_acl, true), ("world:anyone:r", true), ("world:anyone:ra", false)]
    {
        assert_eq!(
            fixture
                .apply("acl?dryRun=true", json!({ "path": fixture.path("/a"), "acl": [acl] }))
                .await["locksOut"],
            expected,
            "{acl}"
        );
    }
    let (status, page) =
        fixture.submit("acl", &fixture.form("acl", "/a").await, &[("acl", restricted_acl)]).await;
    assert!(
        status == 409
            && page.contains("may lock Menagerie out")
            && fixture.bytes("/a").await.is_some(),
        "{page}"
    );
    assert_eq!(
        fixture.submit("acl", &page, &[("acl", restricted_acl), ("lockout", "yes")]).await.0,
        303
    );
    assert_eq!(fixture.bytes("/a").await, None);

    let body = json!({
        "znodes": [{ "path": fixture.path("/b"), "acl": ["digest:app:example-password:cdrwa"] }],
    });
    assert!(fixture.expect_refusal("import", body).await.contains("takes a hash"));
}

const CLOSED: &str = "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa";

#[tokio::test(flavor = "multi_thread")]
async fn form_and_dry_run_say_why_the_subtree_cannot_be_changed() {
    let fixture = Fixture::new("closed-subtree").await;
    grant_editor_role(&fixture.server).await;
    fixture
        .apply(
            "create",
            json!({ "path": fixture.path("/closed"), "acl": [CLOSED], "allowLockout": true }),
        )
        .await;
    let reason = format!("The ACL of {}", fixture.path("/closed"));
    assert!(fixture.form("acl", "").await.contains(&reason));
    let mut body = json!({ "path": fixture.root, "acl": ["world:anyone:cdrwa"] });
    let plan = fixture.apply("acl?dryRun=true", body.clone()).await;
    assert_eq!(plan["belowRefused"]["kind"], "znode_denied", "{plan}");
    body["below"] = 2.into();
    assert!(fixture.expect_refusal("acl?dryRun=true", body).await.contains(&reason));
}

#[tokio::test(flavor = "multi_thread")]
async fn import_and_its_dry_run_name_the_parent_that_refuses_children() {
    let fixture = Fixture::new("closed-parent").await;
    fixture
        .apply(
            "create",
            json!({
                "path": fixture.path("/old"),
                "acl": ["world:anyone:r"],
                "allowLockout": true,
            }),
        )
        .await;
    let new_parent = json!({ "path": fixture.path("/new"), "acl": [CLOSED] });
    let child = |parent: &str| json!({ "path": fixture.path(&format!("{parent}/inner")) });
    for (parent, znodes) in
        [("/new", json!([new_parent, child("/new")])), ("/old", json!([child("/old")]))]
    {
        let reason = format!(
            "The ACL of {} doesn't allow Menagerie to create children",
            fixture.path(parent)
        );
        for action in ["import?dryRun=true", "import"] {
            let error = fixture.expect_refusal(action, json!({ "znodes": znodes })).await;
            assert!(error.contains(&reason), "{action}: {error}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn import_names_the_znode_that_it_cannot_read() {
    let fixture = Fixture::new("closed-target").await;
    fixture
        .apply(
            "create",
            json!({ "path": fixture.path("/closed"), "acl": [CLOSED], "allowLockout": true }),
        )
        .await;
    let znodes = json!([{ "path": fixture.path("/open") }, { "path": fixture.path("/closed") }]);
    let error = fixture.expect_refusal("import", json!({ "znodes": znodes })).await;
    assert!(error.contains(&format!("The ACL of {}", fixture.path("/closed"))), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn refusal_says_when_the_token_is_the_limit() {
    let fixture = Fixture::new("narrow-token").await;
    let admin = api_client(&fixture.server, "admin", "*").await;
    let body = json!({ "path": fixture.path("/a"), "reason": "CHG-7" });
    let (status, problem) =
        admin.post(&format!("{}/znode/create", fixture.ensemble_url), &body).await;
    assert_eq!((status, &problem["kind"]), (403, &json!("forbidden")));
    assert!(
        problem["detail"].as_str().unwrap().contains("token is limited to the role admin"),
        "{problem}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn user_and_password_open_the_znode_and_return_to_no_page() {
    let fixture = Fixture::new("login").await;
    grant_editor_role(&fixture.server).await;
    fixture.seed("/a", b"plan").await;
    let login = [
        ("login_user", "app"),
        ("login_password", "open: sesame 芝麻"),
        ("login_permissions", "cdrwa"),
    ];
    let (status, page) = fixture
        .submit("acl", &fixture.form("acl", "/a").await, &[&login[..], &[("acl", "")]].concat())
        .await;
    assert!(
        status != 303 && page.contains("digest:app:") && !page.contains("sesame"),
        "{status} {page}"
    );

    assert_eq!(
        fixture
            .submit("acl", &page, &[&login[..], &[("acl", ""), ("lockout", "yes")]].concat())
            .await
            .0,
        303
    );
    assert_eq!(fixture.bytes("/a").await, None);
    let address = Members::shared().await.addresses[0].to_string();
    let app = connector()
        .with_auth("digest", "app:open: sesame 芝麻".as_bytes())
        .connect(&address)
        .await
        .unwrap();
    assert_eq!(app.get_data(&fixture.path("/a")).await.unwrap().0, b"plan");
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_deletion_names_the_missing_permission() {
    let fixture = Fixture::new("read-only").await;
    fixture.seed("/a", b"").await;
    fixture.seed("/a/b", b"").await;
    let acl = ["world:anyone:r", "digest:app:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa"];
    for path in ["/a/b", "/a"] {
        fixture
            .apply(
                "acl",
                json!({
                    "path": fixture.path(path),
                    "version": 0,
                    "acl": acl,
                    "allowLockout": true,
                }),
            )
            .await;
    }
    grant_editor_role(&fixture.server).await;
    let (_, page) = fixture
        .submit(
            "delete",
            &fixture.form("delete", "/a").await,
            &[("below", "yes"), ("undoable", "")],
        )
        .await;
    assert!(page.contains("allow Menagerie to delete") && !page.contains("to read it"), "{page}");
    assert!(fixture.bytes("/a/b").await.is_some());
}

#[tokio::test(flavor = "multi_thread")]
async fn confirmed_dialog_keeps_the_entries_and_limits_of_others() {
    let fixture = Fixture::new("acl-meanwhile").await;
    grant_editor_role(&fixture.server).await;
    fixture.apply("quota", json!({ "path": fixture.root, "znodes": 10 })).await;
    let (acl, quota) = (fixture.form("acl", "").await, fixture.form("quota", "").await);
    fixture
        .apply(
            "acl",
            json!({
                "path": fixture.root,
                "version": 0,
                "acl": ["world:anyone:cdrwa", "ip:10.0.0.1:r"],
            }),
        )
        .await;
    fixture.apply("quota", json!({ "path": fixture.root, "znodes": 20 })).await;
    for (action, page, mut fields) in [
        ("acl", acl, vec![("acl", "world:anyone:cdrwa\nip:10.0.0.2:r")]),
        ("quota", quota, vec![("znodes", "10"), ("bytes", "5000")]),
    ] {
        assert_eq!(fixture.submit(action, &page, &fields).await.0, 409, "{action}");
        // The dialog sends the version that it has shown since.
        fields.push(("version", "1"));
        assert_eq!(fixture.submit(action, &page, &fields).await.0, 303, "{action}");
    }
    let read = "result = [sorted(entry.id.id for entry in zk.get_acls(root)[0]), \
        zk.get(f'/zookeeper/quota{root}/zookeeper_limits')[0].decode()]";
    let stored = fixture.kazoo(&[read]).await;
    assert_eq!(stored[0], json!(["10.0.0.1", "10.0.0.2", "anyone"]));
    assert!(stored[1].as_str().unwrap().starts_with("count=20,bytes=5000"), "{stored}");
}

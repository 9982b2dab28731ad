//! An export that ends early can't be taken for a whole one.

use std::fs;

use serde_json::{Value, json};

use super::fixture::{Fixture, SOURCE};
use crate::support::{
    kazoo::kazoo, preview::unescape, shell::Shell, test_server::TestServer, users::api_client,
};

async fn start(tree: &[&str]) -> (Fixture, Shell) {
    let fixture = Fixture::start(|config| config.backup.ensembles.clear()).await;
    kazoo(&fixture.machine.connect_string(), "/app", tree).await;
    let shell =
        Shell::new(&fixture.server.url, &api_client(&fixture.server, "editor", "*").await.secret);
    (fixture, shell)
}

async fn has_copy(fixture: &Fixture) -> bool {
    kazoo(&fixture.machine.connect_string(), "/copy", &["result = zk.exists(root) is not None"])
        .await
        == true
}

#[tokio::test(flavor = "multi_thread")]
async fn export_that_is_cut_at_any_line_is_not_imported() {
    let (fixture, shell) =
        start(&["for name in 'abc': zk.create(f'{root}/{name}', b'x', makepath=True)"]).await;
    let file = fixture.folder.path().join("export");
    let import = async |text: &str| {
        fs::write(&file, text).unwrap();
        shell
            .run(&[
                "znodes",
                "import",
                SOURCE,
                file.to_str().unwrap(),
                "--under",
                "/copy",
                "--reason",
                "a test",
            ])
            .await
    };
    let (_, whole) = shell.run(&["znodes", "export", SOURCE, "/app"]).await;
    let znodes: Vec<Value> = whole.lines().map(|line| line.parse().unwrap()).collect();
    assert_eq!(
        json!(znodes.iter().map(|znode| &znode["path"]).collect::<Vec<_>>()),
        json!(["/app", "/app/a", "/app/b", "/app/c"])
    );

    let first_lines = |count| whole.split_inclusive('\n').take(count).collect::<String>();
    for cut in [
        first_lines(1),
        first_lines(3),
        first_lines(2) + &whole,
        format!("{:#}", json!(znodes[..3])),
    ] {
        let (code, output) = import(&cut).await;
        assert!(code != 0 && output.contains("ends early"), "{code} {output} {cut}");
    }
    assert!(!has_copy(&fixture).await);
    kazoo(&fixture.machine.connect_string(), "/app/d", &["zk.create(root)"]).await;
    let (_, single) = shell.run(&["znodes", "export", SOURCE, "/app/d"]).await;
    let (code, output) = import(&(whole + &single)).await;
    assert!(code == 0 && has_copy(&fixture).await, "{code} {output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn export_that_meets_a_protected_znode_names_it_and_leaves_nothing_to_import() {
    let tree = [
        "zk.create(root)",
        "batch = zk.transaction()",
        "for n in range(1500): batch.create(f'{root}/n{n:04}')",
        "batch.commit()",
        "zk.create(root + '/protected', b'x', acl=[make_digest_acl('app', 'sesame', all=True)])",
    ];
    let (fixture, shell) = start(&tree).await;
    let [file, folder] =
        ["export", "exported"].map(|name| fixture.folder.path().join(name).display().to_string());
    assert_ne!(
        shell.run_piped(&["znodes", "export", SOURCE, "/app"], &format!("cat > {file}")).await.0,
        0
    );
    let (code, output) = shell.run(&["znodes", "export", SOURCE, "/app", "--to", &folder]).await;
    assert!(code != 0 && output.contains("/app/protected"), "{code} {output}");
    for source in [&file, &folder] {
        let (code, output) = shell
            .run(&["znodes", "import", SOURCE, source, "--under", "/copy", "--reason", "a test"])
            .await;
        assert!(code != 0 && output.contains("ends early"), "{source}: {code} {output}");
    }
    assert!(!has_copy(&fixture).await);
    assert!(fs::read_to_string(&file).unwrap().lines().next_back().unwrap().contains("incomplete"));

    let page = fixture
        .server
        .get(&format!("/ensembles/{SOURCE}/znodes?path=/app"))
        .await
        .text()
        .await
        .unwrap();
    let link = unescape(page.split('"').find(|part| part.contains("/export?path=")).unwrap());
    let refusal = fixture
        .server
        .get(&TestServer::location(&fixture.server.get(&link).await))
        .await
        .text()
        .await
        .unwrap();
    assert!(refusal.contains("/app/protected"), "{refusal}");
    let download = fixture.server.get(&format!("{link}/n0001")).await;
    assert!(
        fixture
            .server
            .get(&TestServer::location(&download))
            .await
            .text()
            .await
            .unwrap()
            .starts_with(r#"{"path":"/app/n0001""#)
    );

    assert_eq!(shell.run(&["znodes", "export", SOURCE, "/app/n0001", "--to", &folder]).await.0, 0);
    assert_eq!(
        shell
            .run(&["znodes", "import", SOURCE, &folder, "--under", "/copy", "--reason", "a test"])
            .await
            .0,
        0
    );
}

//! Writes follow the ensemble's `jute.maxbuffer`, whether it was raised or lowered. No size of tree
//! or input exhausts the memory.

use std::io::Write;

use flate2::{Compression, write::GzEncoder};
use menagerie_core::tls::http_client;
use menagerie_model::backups::BackupState;
use reqwest::RequestBuilder;
use serde_json::json;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    kazoo::kazoo,
    operations::{wait_until, wait_until_healthy},
    packages::multipart,
    postgres::TestDatabase,
    process::ServerProcess,
    shell::Shell,
    test_server::{TestServer, config, signed_in, signed_in_to, test_cluster},
    users::api_client,
};

/// The memory that one request may add.
const MAX_ADDED_KB: u64 = 64_000;

/// Starts a server that walks no tree by itself, because that walk's memory would be laid on
/// whichever request runs meanwhile.
fn start_measured_process(database: &TestDatabase, ensemble: &TestEnsemble) -> ServerProcess {
    let variables = [
        ("MENAGERIE_PROBE__SURVEY_INTERVAL_S", "0".to_owned()),
        ("MENAGERIE_ZNODES__MEASURE_DAILY", "false".to_owned()),
    ];
    ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &variables)
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_follow_jute_maxbuffer() {
    let start = async |bytes| {
        TestEnsemble::with_options(
            &test_cluster(),
            1,
            &EnsembleOptions { max_buffer: Some(bytes), ..EnsembleOptions::default() },
        )
        .await
    };
    let raised = start(4_000_000).await;
    let lowered = start(100_000).await;
    let (server, _database) = signed_in().await;
    for ensemble in [&raised, &lowered] {
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
    }
    let editor = api_client(&server, "editor", "*").await;
    let post = async |ensemble: &TestEnsemble, action: &str, body| {
        editor.post(&format!("/ensembles/{}/znode/{action}", ensemble.name()), &body).await
    };
    let tree = [
        "for n in range(30): zk.create(f'/small/{n}', bytes(20_000), makepath=True)",
        "zk.create('/large')",
    ];
    kazoo(&raised.client_address().await, "/", &tree).await;
    let write =
        json!({ "path": "/large", "version": 0, "text": "x".repeat(3_100_000), "reason": "x" });
    assert_eq!(post(&raised, "write", write).await.0, 200);
    assert_eq!(
        kazoo(&raised.client_address().await, "/", &["result = len(zk.get('/large')[0])"]).await,
        3_100_000
    );
    let write =
        json!({ "path": "/large", "version": 1, "text": "y".repeat(3_100_000), "reason": "x" });
    let (_, written) = post(&raised, "write", write).await;
    assert_eq!(post(&raised, "undo", json!({ "number": written["number"] })).await.0, 200);
    let is_undone = ["result = zk.get('/large')[0] == b'x' * 3_100_000"];
    assert_eq!(kazoo(&raised.client_address().await, "/", &is_undone).await, true);

    let shell = Shell::new(&server.url, &editor.secret);
    let from = raised.name().to_string();
    let to = lowered.name().to_string();
    let (code, output) =
        shell.run(&["znodes", "transfer", &from, "/large", &to, "--reason", "x"]).await;
    assert!(
        code != 0 && output.contains("/large has 3") && output.contains("jute.maxbuffer"),
        "{output}"
    );
    let (code, output) =
        shell.run(&["znodes", "transfer", &from, "/small", &to, "--reason", "x"]).await;
    assert!(code == 0 && output.starts_with("created 31"), "in several transactions: {output}");

    // A request to set the data of `/small` has 26 bytes of overhead.
    for (bytes, expected) in [(99_975, 422), (99_974, 200)] {
        let write =
            json!({ "path": "/small", "version": 0, "text": "x".repeat(bytes), "reason": "x" });
        assert_eq!(post(&lowered, "write", write).await.0, expected, "{bytes}");
    }
    let many = json!({ "znodes": vec![json!({ "path": "/a" }); 300_000], "reason": "x" });
    assert_eq!(post(&raised, "import", many).await.0, 413);
}

#[tokio::test(flavor = "multi_thread")]
async fn no_request_adds_more_than_64_mb() {
    let ensemble = TestEnsemble::with_options(
        &test_cluster(),
        1,
        &EnsembleOptions { heap_mb: Some(768), ..EnsembleOptions::default() },
    )
    .await;
    let (server, database) = signed_in_to(ensemble.cluster()).await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    // Large znodes follow small siblings, so a walk can't predict their size.
    let tree = [
        "zk.create('/t')",
        "t = zk.transaction()",
        "for n in range(3_000): t.create(f'/t/a{n}')",
        "t.commit()",
        "for n in range(100): zk.create(f'/t/b{n}', b'x' * 900_000)",
        "zk.create('/t/c', b'needle')",
    ];
    kazoo(&ensemble.client_address().await, "/", &tree).await;
    let process = start_measured_process(&database, &ensemble);
    let url = format!("http://{}", process.address().await);
    let editor = api_client(&server, "editor", "*").await.with_url(&url);
    let api_path = |rest: &str| format!("/ensembles/{}/{rest}", ensemble.name());
    wait_until("the process reads znodes", 120, async || {
        editor.get(&api_path("znode?path=/")).await.0 == 200
    })
    .await;

    let post = |action: &str, body| editor.request("POST", &api_path(action)).json(&body);
    let page = |action: &str| {
        server
            .client
            .post(format!("{url}{}", api_path(action)))
            .header("sec-fetch-site", "same-origin")
    };
    let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
    gzip.write_all(&vec![b' '; 1 << 20]).unwrap();
    let (content_type, bomb) = multipart(&[("file", &gzip.finish().unwrap().repeat(200))]);
    let empty_znodes = format!(
        r#"{{"reason":"x","znodes":[{}{{"path":"/a"}}]}}"#,
        r#"{"path":"/a"},"#.repeat(800_000)
    );
    let exported = process
        .with_memory_limit(
            MAX_ADDED_KB,
            "export",
            count_lines(editor.request("GET", &api_path("znode/export?path=/t"))),
        )
        .await;
    assert_eq!(exported, 3_102);
    assert_backup_within_memory_limit(&database, &ensemble, 3_103).await;
    let large_acls = [
        "acl = [make_acl('world', 'anyone', all=True)] + [make_acl('digest', f'{n:x<9000}:hash', \
         read=True) for n in range(100)]",
        "zk.create('/acls')",
        "for n in range(80): zk.create(f'/acls/{n}', acl=acl)",
    ];
    kazoo(&ensemble.client_address().await, "/", &large_acls).await;
    let export = count_lines(editor.request("GET", &api_path("znode/export?path=/acls")));
    assert_eq!(process.with_memory_limit(MAX_ADDED_KB, "export of large ACLs", export).await, 81);
    let largest_import: Vec<_> = (0..11)
        .map(|n| json!({ "path": format!("/imported{n}"), "text": "x".repeat(1_000_000) }))
        .collect();
    let acl = json!({
        "path": "/t",
        "version": 0,
        "acl": ["world:anyone:cdrwa", "ip:10.0.0.1:r"],
        "below": 3_102,
        "reason": "x",
    });
    let cases: [(&str, RequestBuilder, u16); 13] = [
        ("import", post("znode/import", json!({ "znodes": largest_import, "reason": "x" })), 200),
        ("ACL of a subtree", post("znode/acl", acl), 200),
        ("search", editor.request("GET", &api_path("znode/find?path=/t&text=needle")), 200),
        ("compare", editor.request("GET", &api_path("znode/compare?path=/t&other=/t/c")), 200),
        ("plan of a delete", post("znode/delete?dryRun=true", json!({ "path": "/t" })), 200),
        ("plan of a clear", post("znode/clear?dryRun=true", json!({ "path": "/t" })), 200),
        // A move is a copy and a delete.
        ("move", post("znode/move", json!({ "path": "/t", "to": "/u", "reason": "x" })), 200),
        (
            "copy of large ACLs",
            post("znode/copy", json!({ "path": "/acls", "to": "/v", "reason": "x" })),
            200,
        ),
        (
            "delete of large ACLs",
            post("znode/delete", json!({ "path": "/acls", "below": 81, "reason": "x" })),
            200,
        ),
        (
            "deep path",
            editor.request("GET", &api_path(&format!("znode?path={}", "/a".repeat(20_000)))),
            422,
        ),
        (
            "many values",
            editor
                .request("POST", &api_path("znode/import"))
                .header("content-type", "application/json")
                .body(empty_znodes),
            413,
        ),
        (
            "200 MB of gzip",
            page("znodes/import").header("content-type", content_type).body(bomb),
            303,
        ),
        (
            "delete",
            post("znode/delete", json!({ "path": "/u", "below": 3_102, "reason": "x" })),
            200,
        ),
    ];
    for (name, request, expected) in cases {
        let response =
            process.with_memory_limit(MAX_ADDED_KB, name, send_with_retries(request)).await;
        let status = response.status().as_u16();
        assert!(
            status != 303 || TestServer::location(&response).contains("problem="),
            "{name}: {}",
            TestServer::location(&response)
        );
        assert_eq!(status, expected, "{name}: {:.500}", response.text().await.unwrap());
    }
}

/// Starts a replica that has a folder for backups, and waits for its first backup.
async fn assert_backup_within_memory_limit(
    database: &TestDatabase,
    ensemble: &TestEnsemble,
    znodes: u64,
) {
    let folder = tempfile::tempdir().unwrap();
    let variables = [("MENAGERIE_BACKUP__FOLDER", folder.path().display().to_string())];
    let process = ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &variables);
    // The port opens before the server is built, and its start is no part of the backup. That is
    // due 30 s later.
    let ready = format!("http://{}/readyz", process.address().await);
    wait_until("the replica is ready", 60, async || {
        http_client()
            .build()
            .unwrap()
            .get(&ready)
            .send()
            .await
            .is_ok_and(|response| response.status() == 200)
    })
    .await;
    let newest =
        async || database.store.backups(&ensemble.name()).await.unwrap().into_iter().next();
    let ended = wait_until("a backup ends", 300, async || {
        newest().await.is_some_and(|backup| backup.state.into_str() != "running")
    });
    process.with_memory_limit(MAX_ADDED_KB, "backup", ended).await;
    let backup = newest().await.unwrap();
    assert_eq!((backup.state, backup.znodes), (BackupState::Done, znodes));
}

/// Repeats a request after a 503, because on a busy machine the member may take too long for its
/// largest reply.
async fn send_with_retries(request: RequestBuilder) -> reqwest::Response {
    for _ in 0..4 {
        let response = request.try_clone().unwrap().send().await.unwrap();
        if response.status() != 503 {
            return response;
        }
    }
    request.send().await.unwrap()
}

/// Counts the lines of a response without buffering it.
async fn count_lines(request: RequestBuilder) -> usize {
    let mut response = request.send().await.unwrap().error_for_status().unwrap();
    let mut lines = 0;
    while let Some(chunk) = response.chunk().await.unwrap() {
        lines += String::from_utf8_lossy(&chunk).matches('\n').count();
    }
    lines
}

#[tokio::test(flavor = "multi_thread")]
async fn parent_with_30_mb_of_names_is_read_whole_within_64_mb() {
    // Few enough that the child count alone doesn't reveal how large the list of names is.
    const CHILDREN: usize = 9_900;
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::with_options(
        &test_cluster(),
        1,
        &EnsembleOptions { heap_mb: Some(512), ..EnsembleOptions::default() },
    )
    .await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let process = start_measured_process(&database, &ensemble);
    let editor = api_client(&server, "editor", "*")
        .await
        .with_url(&format!("http://{}", process.address().await));
    let api_path = |rest: &str| format!("/ensembles/{}/{rest}", ensemble.name());
    wait_until("the process reads znodes", 120, async || {
        editor.get(&api_path("znode?path=/")).await.0 == 200
    })
    .await;
    let fill = format!(
        "for first in range(0, {CHILDREN}, 150): t = zk.transaction(); [t.create(f'/q/{{n:05}}' + \
         'x' * 3_000) for n in range(first, first + 150)]; t.commit()"
    );
    kazoo(
        &ensemble.client_address().await,
        "/",
        &["zk.create('/q')", "zk.create('/small/child', makepath=True)", &fill],
    )
    .await;

    let get = async |label: &str, rest: &str| {
        let read = async {
            let response = send_with_retries(editor.request("GET", &api_path(rest))).await;
            (response.status(), response.json::<serde_json::Value>().await.unwrap())
        };
        let (status, response) = process.with_memory_limit(MAX_ADDED_KB, label, read).await;
        assert_eq!(status, 200, "{label}: {response}");
        response
    };
    assert_eq!(get("znode", "znode?path=/q").await["stat"]["numChildren"], CHILDREN);
    assert_eq!(get("usage", "znode/usage?path=/").await["wide"][0]["children"], CHILDREN);
    let exported = process
        .with_memory_limit(
            MAX_ADDED_KB,
            "export",
            count_lines(editor.request("GET", &api_path("znode/export?path=/q"))),
        )
        .await;
    assert_eq!(exported, CHILDREN + 1);
    let clear = json!({ "path": "/q", "batch": 1_000, "confirm": "q", "reason": "x" });
    let (_, change) = process
        .with_memory_limit(MAX_ADDED_KB, "clear", editor.post(&api_path("znode/clear"), &clear))
        .await;
    let last = format!("00999{}", "x".repeat(3_000));
    assert_eq!(
        change["cleared"],
        json!({ "deleted": 1_000, "skipped": 0, "remaining": CHILDREN - 1_000, "last": last }),
        "{change}"
    );
}

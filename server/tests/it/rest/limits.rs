//! Rate limits: a flood of requests gets short, clear responses and leaks no memory.

use std::{net::SocketAddr, time::Instant};

use futures::future::join_all;
use menagerie_core::{
    config::{Config, LimitsConfig},
    tls::http_client,
};
use menagerie_view::access::{account::AccountForm, token::TokenForm};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    time::Duration,
};

use crate::support::{
    actor,
    postgres::TestDatabase,
    process::ServerProcess,
    stalled_client,
    test_server::{TestServer, config, empty_namespace},
    users::ApiClient,
};

/// Creates a client for a service account, so that no user's sign-in counts against its rate limit.
async fn service_client(server: &TestServer) -> ApiClient {
    let services = &server.app.services;
    let admin = actor::admin("admin");
    let form = AccountForm {
        name: "ci".into(),
        kind: "service".into(),
        role: "viewer".into(),
        scope: "*".into(),
    };
    let (account, _) = services.access().add_account(&admin, &form).await.unwrap();
    let form = TokenForm {
        name: "t".into(),
        role: "viewer".into(),
        scope: "*".into(),
        days: "1".into(),
        account: account.0,
    };
    ApiClient::new(
        &server.url,
        &services.access().create_token(&admin, &form).await.unwrap().1.secret,
    )
}

#[tokio::test(flavor = "multi_thread")]
async fn rate_limited_response_has_retry_after() {
    let database = TestDatabase::new().await;
    let limits = LimitsConfig { per_second: 1, burst: 3, ..LimitsConfig::default() };
    let server =
        TestServer::start(Config { limits, ..config(&database.url(), vec![empty_namespace()]) })
            .await;
    let ci = service_client(&server).await;
    let started_at = Instant::now();
    let responses = join_all((0..20).map(|_| ci.request("GET", "/me").send())).await;
    let allowed = 3..=3 + started_at.elapsed().as_secs() as usize;
    let responses: Vec<_> = responses.into_iter().map(Result::unwrap).collect();
    let served = responses.iter().filter(|response| response.status() == 200).count();
    assert!(allowed.contains(&served), "{served} were served, not {allowed:?}");
    let refused = responses.iter().find(|response| response.status() == 429).unwrap();
    assert_eq!(
        (
            refused.headers()["retry-after"].to_str().unwrap(),
            refused.headers()["ratelimit-limit"].to_str().unwrap()
        ),
        ("1", "3")
    );
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    assert_eq!(ci.get("/me").await.0, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn anonymous_requests_are_limited_by_ip_address() {
    let database = TestDatabase::new().await;
    let limits = LimitsConfig { per_second: 1, burst: 5, ..LimitsConfig::default() };
    let server =
        TestServer::start(Config { limits, ..config(&database.url(), vec![empty_namespace()]) })
            .await;
    let anonymous = http_client().redirect(reqwest::redirect::Policy::none()).build().unwrap();
    let paths = ["/login", "/", "/api/v1/me", "/events/fleet", "/ui/get_viewer"];
    let get = |path: &str| {
        anonymous.get(format!("{}{path}", server.url)).bearer_auth("mng_forged").send()
    };
    let responses = join_all(paths.iter().cycle().take(20).map(|path| get(path))).await;
    let refused: Vec<_> =
        responses.iter().flatten().filter(|response| response.status() == 429).collect();
    assert!(refused.len() >= 14, "{} of 20 were refused", refused.len());
    assert!(
        refused
            .iter()
            .all(|response| response.headers()["content-type"] == "application/problem+json")
    );
    assert_eq!(server.get("/healthz").await.status(), 200, "health checks are not rate limited");
}

/// Pipelines `count` requests over one connection and counts the responses by status.
async fn flood(address: SocketAddr, request: &str, count: usize) -> Vec<(u16, usize)> {
    let (mut reader, mut writer) = TcpStream::connect(address).await.unwrap().into_split();
    let batch = request.repeat(100);
    let write_task = tokio::spawn(async move {
        for _ in 0..count / 100 {
            writer.write_all(batch.as_bytes()).await.unwrap();
        }
        writer
    });
    let mut statuses = std::collections::BTreeMap::new();
    let mut text = Vec::new();
    let mut bytes = vec![0; 65_536];
    let mut responses = 0;
    while responses < count {
        let read = reader.read(&mut bytes).await.unwrap();
        assert!(read > 0, "the connection stays open for {count} requests");
        text.extend_from_slice(&bytes[..read]);
        let head = b"HTTP/1.1 ";
        let mut from = 0;
        while let Some(offset) = text[from..]
            .windows(head.len())
            .position(|part| part == head)
            .filter(|offset| text.len() >= from + offset + 12)
        {
            let status = std::str::from_utf8(&text[from + offset + 9..from + offset + 12])
                .unwrap()
                .parse()
                .unwrap();
            *statuses.entry(status).or_default() += 1;
            responses += 1;
            from += offset + 12;
        }
        // Keep the bytes that may be the start of the next response.
        text.drain(..text.len().saturating_sub(head.len() + 3).max(from));
    }
    drop(write_task.await);
    statuses.into_iter().collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn request_flood_leaks_no_memory() {
    let database = TestDatabase::new().await;
    let server = ServerProcess::start(&database.url(), &empty_namespace());
    let address = server.address().await;
    let request = |path: &str, token: &str| {
        format!("GET {path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {token}\r\n\r\n")
    };
    let anonymous = request("/login", "");
    let forged = request("/api/v1/ensembles", "mng_forged");
    let round = async || {
        join_all([flood(address, &anonymous, 5_000), flood(address, &forged, 5_000)]).await.concat()
    };
    round().await;
    let before = server.resident_kb();
    let started_at = Instant::now();
    let mut responses = Vec::new();
    for _ in 0..3 {
        responses.extend(round().await);
    }
    let after = server.resident_kb();
    let elapsed = started_at.elapsed();
    let count_status = |expected: u16| {
        responses
            .iter()
            .filter(|(status, _)| *status == expected)
            .map(|(_, count)| count)
            .sum::<usize>()
    };
    println!(
        "30,000 requests in {elapsed:?}: {} refused, resident before {before} kB, after {after} kB",
        count_status(429)
    );
    assert_eq!(count_status(200) + count_status(401) + count_status(429), 30_000, "{responses:?}");
    assert!(count_status(429) > 15_000, "{responses:?}");
    assert!(after < before + 16 * 1024, "resident before {before} kB, after {after} kB");
}

#[tokio::test(flavor = "multi_thread")]
async fn shutdown_does_not_wait_for_stalled_client() {
    let database = TestDatabase::new().await;
    let mut server = ServerProcess::start(&database.url(), &empty_namespace());
    let address = server.address().await;
    let _stalled_client = stalled_client::connect(
        address,
        &format!("GET /login HTTP/1.1\r\nhost: {address}\r\n\r\n").repeat(150),
    )
    .await;
    tokio::time::sleep(Duration::from_secs(1)).await;
    let started_at = Instant::now();
    tokio::task::block_in_place(|| server.terminate());
    assert!(started_at.elapsed() < Duration::from_secs(25), "took {:?}", started_at.elapsed());
}

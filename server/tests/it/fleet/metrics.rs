//! A running server's Prometheus metrics, which are exposed only on the metrics listener.

use std::net::SocketAddr;

use menagerie_core::tls::http_client;
use reqwest::StatusCode;
use server::http;
use tokio::net::TcpListener;

use crate::support::{
    members::Members,
    postgres::TestDatabase,
    test_server::{TestServer, config, shared_namespace},
};

/// Starts a metrics listener for an in-process server and returns its address.
async fn serve_metrics(server: &TestServer) -> SocketAddr {
    let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
    let address = listener.local_addr().unwrap();
    let router = http::metrics::router(server.app.services.clone());
    tokio::spawn(async move { axum::serve(listener, router).await });
    address
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_are_served_only_on_metrics_listener() {
    let members = Members::shared().await;
    let database = TestDatabase::new().await;
    let server = TestServer::start(config(&database.url(), vec![shared_namespace().await])).await;
    assert_eq!(
        server.get("/metrics").await.status(),
        StatusCode::NOT_FOUND,
        "for an anonymous user"
    );
    server.sign_in().await;
    assert_eq!(
        server.get("/metrics").await.status(),
        StatusCode::NOT_FOUND,
        "for an administrator"
    );
    server.get("/ensembles/test/somewhere/typed-by-somebody").await;

    let address = serve_metrics(&server).await;
    let scrape = async || {
        http_client()
            .build()
            .unwrap()
            .get(format!("http://{address}/metrics"))
            .send()
            .await
            .unwrap()
    };
    assert_eq!(
        scrape().await.headers()["content-type"],
        "text/plain; version=0.0.4; charset=utf-8"
    );
    let verdict = format!(
        "menagerie_ensemble_verdict{{cluster=\"test\",namespace=\"{}\
         \",ensemble=\"zk\",health=\"serves\"}} 1",
        members.namespace
    );
    server
        .wait_until("the ensemble appears in the metrics", async || {
            scrape().await.text().await.unwrap().contains(&verdict)
        })
        .await;

    let text = scrape().await.text().await.unwrap();
    assert!(
        text.contains(concat!(
            "menagerie_build_info{version=\"",
            env!("CARGO_PKG_VERSION"),
            "\"} 1"
        )),
        "{text}"
    );
    assert!(
        text.contains("route=\"/ensembles/{cluster}/{namespace}/{name}\"")
            && !text.contains("typed-by-somebody"),
        "{text}"
    );
    assert!(
        text.contains("method=\"GET\",route=\"(none)\",class=\"4xx\"")
            && text.contains("route=\"/readyz\""),
        "{text}"
    );
    assert!(
        text.contains("menagerie_probes_asked_total{question=\"srvr\"}")
            && text.contains("menagerie_cluster_ready{cluster=\"test\"} 1")
    );
    assert!(
        text.contains("menagerie_can_record 1")
            && text.contains("menagerie_cluster_silent{cluster=\"test\"} 0"),
        "{text}"
    );
    for path in ["/", "/login", "/api/v1/ensembles"] {
        assert_eq!(
            http_client()
                .build()
                .unwrap()
                .get(format!("http://{address}{path}"))
                .send()
                .await
                .unwrap()
                .status(),
            StatusCode::NOT_FOUND,
            "{path}"
        );
    }
}

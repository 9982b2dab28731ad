//! Measures the list API and the fleet page under load, with 100 rows each.
//!
//! The baselines are a handler that writes the same bytes from memory, and listing the StatefulSets
//! from the API server for each request. Rounds alternate between Menagerie and the handler, so
//! that noise on the machine affects both alike.

use std::path::Path;

use axum::{
    Router,
    body::Bytes,
    http::{HeaderValue, header::CONTENT_TYPE},
    response::IntoResponse,
    routing::get,
};
use kube::config::Kubeconfig;
use reqwest::Response;
use secrecy::ExposeSecret;
use tokio::net::TcpListener;

use super::{
    Arguments,
    load::{self, LoadStats, Target},
    process,
    report::Report,
    server::{ApiClient, Server},
};
use crate::{BenchResult, fleet::Ensemble, size::size};

const ROWS: u16 = 100;
const CONNECTIONS: u16 = 16;
/// Enough for the API server to saturate both cores.
const CONNECTIONS_TO_API_SERVER: u16 = 4;
const LIST: &str = "/api/v1/ensembles";
const PAGE: &str = "/";

/// Measures the throughput of both lists and the peak memory use.
pub async fn measure(
    server: &Server,
    arguments: &Arguments,
    api: &ApiClient,
    report: &mut Report,
) -> BenchResult {
    let loads = async {
        let list = compare(
            &api.url,
            LIST,
            &format!("authorization: Bearer {}", api.token),
            api.get_with_token(LIST).await?,
        )
        .await?;
        let page = compare(
            &api.url,
            PAGE,
            &format!("cookie: {}", api.cookie),
            api.get_with_cookie(PAGE).await?,
        )
        .await?;
        Ok((list, page))
    };
    let ((list, page), peak) = process::with_peak_memory(server.pid(), loads).await?;
    let sets = load::run(&api_server_target(&arguments.kubeconfig)?, 2 * size().load_s).await?;
    report.add_rates("list API, 100 rows, against the same bytes from memory", list, None);
    report.add_rates("fleet page, 100 rows, against the same bytes from memory", page, None);
    report.add_rates(
        "list API, against listing the StatefulSets for each request",
        Comparison { baseline: sets, ..list },
        Some(100.0),
    );
    report.add_rates(
        "fleet page, against listing the StatefulSets for each request",
        Comparison { baseline: sets, ..page },
        Some(100.0),
    );
    report.add_limit("peak memory under that load", peak, 128.0, "MB");
    Ok(())
}

/// The results of Menagerie and of its baseline.
#[derive(Clone, Copy, Debug)]
pub struct Comparison {
    pub server: LoadStats,
    pub baseline: LoadStats,
}

/// Alternates between Menagerie and a handler that serves the same bytes, and returns the median of
/// each.
async fn compare(
    server: &str,
    path: &str,
    header: &str,
    response: Response,
) -> BenchResult<Comparison> {
    let content_type =
        response.headers().get(CONTENT_TYPE).cloned().ok_or("the response has no content type")?;
    let bytes = response.bytes().await?;
    let text = String::from_utf8_lossy(&bytes);
    let listed = Ensemble::all().filter(|ensemble| text.contains(&ensemble.name())).count();
    // The real ensemble may take one of the rows.
    if listed < usize::from(size().ensembles.min(ROWS - 1)) {
        return Err(format!("{path} lists only {listed} ensembles of the fleet").into());
    }
    let target = |url| Target { url, headers: vec![header.to_owned()], connections: CONNECTIONS };
    let server = target(format!("{server}{path}"));
    let memory = target(serve_from_memory(bytes, content_type).await?);
    load::run(&server, 1).await?;
    let mut server_runs = Vec::new();
    let mut baseline_runs = Vec::new();
    for _ in 0..size().load_rounds {
        baseline_runs.push(load::run(&memory, size().load_s).await?);
        server_runs.push(load::run(&server, size().load_s).await?);
    }
    Ok(Comparison { server: load::median(server_runs)?, baseline: load::median(baseline_runs)? })
}

fn api_server_target(kubeconfig: &Path) -> BenchResult<Target> {
    let config = Kubeconfig::read_from(kubeconfig)?;
    let server = config
        .clusters
        .first()
        .and_then(|entry| entry.cluster.as_ref()?.server.clone())
        .ok_or("no server in the kubeconfig")?;
    let user = config
        .auth_infos
        .first()
        .and_then(|entry| entry.auth_info.as_ref())
        .ok_or("no user in the kubeconfig")?;
    let token = user.token.as_ref().ok_or("no token in the kubeconfig")?;
    let header = format!("authorization: Bearer {}", token.expose_secret());
    Ok(Target {
        url: format!("{server}/apis/apps/v1/statefulsets"),
        headers: vec![header],
        connections: CONNECTIONS_TO_API_SERVER,
    })
}

/// Serves `body` until the runtime shuts down, and returns the URL. This is the upper bound for
/// serving a response on this machine.
async fn serve_from_memory(body: Bytes, content_type: HeaderValue) -> BenchResult<String> {
    let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
    let url = format!("http://{}/", listener.local_addr()?);
    let handler = move || {
        let body = body.clone();
        let content_type = content_type.clone();
        async move { ([(CONTENT_TYPE, content_type)], body).into_response() }
    };
    tokio::spawn(
        async move { axum::serve(listener, Router::new().route("/", get(handler))).await },
    );
    Ok(url)
}

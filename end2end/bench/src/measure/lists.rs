//! Measures the list API and the fleet page under load, with 100 rows each.
//!
//! The baselines are a handler that writes the same bytes from memory, and listing the StatefulSets from the API server for each request.
//! Rounds alternate between Menagerie and the handler, so that noise on the machine affects both alike.

use std::path::Path;

use axum::http::header::CONTENT_TYPE;
use kube::config::Kubeconfig;
use reqwest::Response;
use secrecy::ExposeSecret;

use super::{
    Arguments, baseline,
    load::{self, Load, Target},
    panel::{Panel, Visitor},
    process,
    report::Report,
};
use crate::{Outcome, size::size};

const ROUNDS: usize = 5;
const CONNECTIONS: u16 = 16;
/// Enough for the API server to saturate both cores.
const CONNECTIONS_TO_API_SERVER: u16 = 4;
const LIST: &str = "/api/v1/ensembles";
const PAGE: &str = "/";

/// Measures the throughput of both lists and the peak memory use.
pub async fn measure(panel: &Panel, arguments: &Arguments, visitor: &Visitor, report: &mut Report) -> Outcome {
    let loads = async {
        let list = beside(&visitor.url, LIST, &format!("authorization: Bearer {}", visitor.token), visitor.ask(LIST).await?).await?;
        let page = beside(&visitor.url, PAGE, &format!("cookie: {}", visitor.cookie), visitor.visit(PAGE).await?).await?;
        Ok((list, page))
    };
    let ((list, page), peak) = process::peak_while(panel.pid(), loads).await?;
    let sets = load::run(&api_server(&arguments.kubeconfig)?, 2 * size().load_s).await?;
    report.rate("list API, 100 rows, against the same bytes from memory", list, 0.5);
    report.rate("fleet page, 100 rows, against the same bytes from memory", page, 0.125);
    report.rate("list API, against listing the StatefulSets for each request", Pair { other: sets, ..list }, 100.0);
    report.rate("fleet page, against listing the StatefulSets for each request", Pair { other: sets, ..page }, 100.0);
    report.below("peak memory under that load", peak, 128.0, "MB");
    Ok(())
}

/// The results of Menagerie and of its baseline.
#[derive(Clone, Copy, Debug)]
pub struct Pair {
    pub panel: Load,
    pub other: Load,
}

/// Alternates between Menagerie and a handler that serves the same bytes, and returns the median of each.
async fn beside(panel: &str, path: &str, header: &str, answer: Response) -> Outcome<Pair> {
    let content_type = answer.headers().get(CONTENT_TYPE).cloned().ok_or("the response has no content type")?;
    let bytes = answer.bytes().await?;
    if !String::from_utf8_lossy(&bytes).contains("zk-0007") {
        return Err(format!("{path} doesn't list the fleet").into());
    }
    let target = |url| Target { url, headers: vec![header.to_owned()], connections: CONNECTIONS };
    let (panel, memory) = (target(format!("{panel}{path}")), target(baseline::serve(bytes, content_type).await?));
    load::run(&panel, 1).await?;
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        theirs.push(load::run(&memory, size().load_s).await?);
        ours.push(load::run(&panel, size().load_s).await?);
    }
    Ok(Pair { panel: load::middle(ours)?, other: load::middle(theirs)? })
}

fn api_server(kubeconfig: &Path) -> Outcome<Target> {
    let config = Kubeconfig::read_from(kubeconfig)?;
    let server = config.clusters.first().and_then(|named| named.cluster.as_ref()?.server.clone()).ok_or("no server in the kubeconfig")?;
    let user = config.auth_infos.first().and_then(|named| named.auth_info.as_ref()).ok_or("no user in the kubeconfig")?;
    let token = user.token.as_ref().ok_or("no token in the kubeconfig")?;
    let header = format!("authorization: Bearer {}", token.expose_secret());
    Ok(Target { url: format!("{server}/apis/apps/v1/statefulsets"), headers: vec![header], connections: CONNECTIONS_TO_API_SERVER })
}

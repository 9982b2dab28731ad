//! Measures what watching an ensemble's clients costs them, and the analysis of its writes beside
//! ZooKeeper's `TxnLogToolkit`.

use std::time::{Duration, Instant};

use futures::{FutureExt, StreamExt, TryStreamExt, future::try_join_all, stream};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use serde_json::Value;
use tokio::time::sleep;
use zookeeper_client::{Client, OneshotWatcher};

use super::{
    Arguments, Suite,
    backups::{
        ENSEMBLE, SETTLE, address, connect, create_server, elapsed_ms, kubectl, run, wait_for,
        while_writing,
    },
    process,
    report::{Report, percentile},
    server::{self, ApiClient, Server},
};
use crate::{BenchResult, size::size, znodes::PERSISTENT};

/// One log, so that the toolkit's JVM starts once. Its speed isn't the subject, so the server
/// needn't wait for its disk.
const JVM_FLAGS: &str =
    "JDK_JAVA_OPTIONS=-Xms3g -Dzookeeper.snapCount=100000000 -Dzookeeper.forceSync=no";
const TOOLKIT: &str = "JDK_JAVA_OPTIONS= java -cp '/apache-zookeeper-3.9.7-bin/lib/*' \
    org.apache.zookeeper.server.persistence.TxnLogToolkit";
const WATCHES_PER_SESSION: usize = 200;
/// As on the page.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
const ROUNDS: usize = 3;
const REQUESTS_UNDER_WAY: usize = 1_000;

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    create_server(arguments).await?;
    run(kubectl(arguments).args([
        "set",
        "env",
        "statefulset/zk",
        "ZOO_MAX_CLIENT_CNXNS=0",
        JVM_FLAGS,
    ]))
    .await?;
    // A pod that never became ready wouldn't be replaced.
    run(kubectl(arguments).args(["delete", "pod", "zk-0", "--ignore-not-found"])).await?;
    run(kubectl(arguments).args(["rollout", "status", "statefulset/zk", "--timeout=300s"])).await?;
    let client = connect(arguments).await?;
    client.mkdir("/tables", &PERSISTENT).await?;
    let server = Server::start(arguments, server::DEFAULT_SETTINGS)?;
    wait_for(api, ENSEMBLE, |ensemble| ensemble["health"] == "serves").await?;
    if arguments.selects(Suite::Writes) {
        measure_analysis(&server, arguments, api, &client, report).await?;
    }
    if arguments.selects(Suite::Clients) {
        measure_watching(arguments, api, &client, report).await?;
    }
    run(kubectl(arguments).args(["delete", "namespace", "backups"])).await.map(drop)
}

async fn measure_analysis(
    server: &Server,
    arguments: &Arguments,
    api: &ApiClient,
    client: &Client,
    report: &mut Report,
) -> BenchResult {
    let transactions = size().analysed_transactions;
    let began = Instant::now();
    client.mkdir("/queue", &PERSISTENT).await?;
    let items = stream::iter(0..transactions / 2).map(|item| {
        let path = format!("/queue/item-{item:010}");
        // Both are sent at once, and answered in order.
        async move {
            tokio::try_join!(
                client.create(&path, br#"{"order":4711,"state":"placed"}"#, &PERSISTENT),
                client.delete(&path, None)
            )
        }
    });
    items.buffered(REQUESTS_UNDER_WAY / 2).try_for_each(async |_| Ok(())).await?;
    sleep(SETTLE).await;

    let resident_mb = process::resident_mb(server.pid())?;
    process::reset_peak(server.pid())?;
    let started = Instant::now();
    let mut period = format!("from={}s", began.elapsed().as_secs() + 5);
    let writes = loop {
        let writes = get(api, &format!("writes?path=/queue&{period}")).await?;
        if writes["readUntil"].is_null() {
            break writes;
        }
        period = format!(
            "from={}&to={}",
            writes["from"].as_str().unwrap_or_default(),
            writes["to"].as_str().unwrap_or_default()
        );
    };
    let analysis_ms = elapsed_ms(started);
    if writes["children"][0]["count"]["writes"] != transactions {
        return Err(format!("the analysis lacks transactions: {writes}").into());
    }
    let growth_mb = process::peak_mb(server.pid())? - resident_mb;

    let started = Instant::now();
    let script =
        format!("for log in /datalog/version-2/log.*; do {TOOLKIT} $log >/dev/null || exit; done");
    run(kubectl(arguments).args(["exec", "zk-0", "--", "sh", "-c", &script])).await?;
    report.add_time_limit(
        &format!("analysis of {transactions} transactions, against TxnLogToolkit"),
        analysis_ms,
        elapsed_ms(started),
        0.2,
    );
    report.add_limit("growth of memory meanwhile", growth_mb, 64.0, "MB");
    Ok(())
}

/// Alternates between an open list of clients and none, while a client writes. Then has the watches
/// counted by session.
async fn measure_watching(
    arguments: &Arguments,
    api: &ApiClient,
    client: &Client,
    report: &mut Report,
) -> BenchResult {
    let sessions = size().sessions;
    let _watchers = open_sessions(arguments, client).await?;
    // The survey records the new sessions.
    sleep(SETTLE + size().idle).await;
    let (mut while_open, mut at_rest, mut while_counting) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        let watch = async {
            let started = Instant::now();
            while started.elapsed() < size().idle {
                let (load, ()) = tokio::join!(get(api, "clients/load"), sleep(REFRESH_INTERVAL));
                if load?["total"]["sessions"].as_u64() < Some(sessions as u64) {
                    return Err("the list lacks sessions".into());
                }
            }
            Ok(())
        };
        while_writing(client, &mut while_open, watch).await?;
        while_writing(client, &mut at_rest, sleep(size().idle).map(Ok)).await?;
    }
    let label = format!(
        "p99 of a client's writes with Clients open and {sessions} sessions, against at rest"
    );
    report.add_times(&label, percentile(&mut while_open, 99)?, percentile(&mut at_rest, 99)?);

    let (load, ms) =
        while_writing(client, &mut while_counting, get(api, "clients/load?countWatches=true"))
            .await?;
    let watches = sessions * WATCHES_PER_SESSION;
    if load["total"]["watches"] != watches {
        return Err(format!("the count lacks watches: {}", load["total"]).into());
    }
    report.add_value(&format!("counting {watches} watches by session"), ms, "ms");
    report.add_times(
        "the longest write meanwhile, against at rest",
        percentile(&mut while_counting, 100)?,
        percentile(&mut at_rest, 100)?,
    );
    Ok(())
}

async fn open_sessions(
    arguments: &Arguments,
    client: &Client,
) -> BenchResult<Vec<(Client, Vec<OneshotWatcher>)>> {
    let file_limit = getrlimit(Resource::Nofile);
    setrlimit(Resource::Nofile, Rlimit { current: file_limit.maximum, ..file_limit })?;
    let paths: Vec<String> = (0..WATCHES_PER_SESSION)
        .map(|instance| format!("/services/instance-{instance:03}"))
        .collect();
    try_join_all(paths.iter().map(|path| client.mkdir(path, &PERSISTENT))).await?;
    let address = address(arguments).await?;
    let open = async |_| -> BenchResult<_> {
        let client = Client::connector()
            .with_session_timeout(Duration::from_secs(40))
            .connect(&address)
            .await?;
        let watched =
            try_join_all(paths.iter().map(|path| client.check_and_watch_stat(path))).await?;
        Ok((client, watched.into_iter().map(|(_, watcher)| watcher).collect()))
    };
    stream::iter(0..size().sessions)
        .map(open)
        .buffered(REQUESTS_UNDER_WAY / WATCHES_PER_SESSION)
        .try_collect()
        .await
}

async fn get(api: &ApiClient, path: &str) -> BenchResult<Value> {
    // The token may not count watches.
    Ok(api.get_with_cookie(&format!("/api/v1{ENSEMBLE}/{path}")).await?.json().await?)
}

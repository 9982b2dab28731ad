//! Measures exact backups beside a plain copy of the same files, their reader beside ZooKeeper's
//! own tool, and a rehearsed restore.

use std::{
    fs::File,
    io::{Read, Seek, SeekFrom},
    path::{Path, PathBuf},
    process::Stdio,
    time::{Duration, Instant},
};

use backon::{ConstantBuilder, Retryable};
use reqwest::Method;
use serde_json::{Value, json};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};
use tokio::{process::Command, time::sleep};
use zookeeper_client::Client;

use super::{
    Arguments, Suite, process,
    report::{Report, median, percentile},
    server::{ApiClient, Server},
};
use crate::{
    BenchResult,
    size::size,
    znodes::{BATCH_SIZE, PERSISTENT, commit},
};

pub(super) const ENSEMBLE: &str = "/ensembles/bench/backups/zk";
const ROUNDS: usize = 3;
const POLL_INTERVAL: Duration = Duration::from_millis(500);
const LOG_INTERVAL: Duration = Duration::from_millis(20);
const WRITE_INTERVAL: Duration = Duration::from_millis(5);
/// For the first polls of both servers. The scheduled backup would begin after 30 s.
pub(super) const SETTLE: Duration = Duration::from_secs(10);
const START_TIMEOUT: Duration = Duration::from_secs(300);
/// Prints the newest snapshot and the logs that were written since.
const PRINT_FILES: &str = r#"snapshot=$(ls -t /data/version-2/snapshot.* | head -n 1); cat "$snapshot" $(find /datalog/version-2 -name 'log.*' -newer "$snapshot")"#;

pub async fn measure(arguments: &Arguments, api: &ApiClient, report: &mut Report) -> BenchResult {
    create_server(arguments).await?;
    let folder = arguments.config.with_file_name("backups");
    std::fs::create_dir_all(&folder)?;
    let environment = [
        ("MENAGERIE_BACKUP__FOLDER", folder.to_str().ok_or("the folder's name isn't text")?),
        ("MENAGERIE_BACKUP__ENSEMBLES", "[]"),
        ("MENAGERIE_BACKUP__EXACT__ENSEMBLES", r#"["bench/backups"]"#),
    ];
    for znodes in size().backed_up_znodes {
        fill(&connect(arguments).await?, znodes).await?;
        // A server writes a snapshot when it starts.
        run(kubectl(arguments).args(["delete", "pod", "zk-0"])).await?;
        let client = connect(arguments).await?;
        let server = Server::start(arguments, &environment)?;
        wait_for(api, ENSEMBLE, |ensemble| ensemble["znodes"].as_u64() >= Some(znodes as u64))
            .await?;
        sleep(SETTLE).await;
        if arguments.selects(Suite::Backups) {
            let file = measure_backups(&server, arguments, api, &client, znodes, report).await?;
            measure_reader(arguments, &file, znodes, report).await?;
        } else {
            back_up(arguments, api, znodes).await?;
        }
        if arguments.selects(Suite::Restores) {
            measure_rehearsal(&server, api, znodes, report).await?;
        }
    }
    run(kubectl(arguments).args(["delete", "namespace", "backups"])).await.map(drop)
}

pub(super) async fn create_server(arguments: &Arguments) -> BenchResult {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR")).join("backups.yaml");
    // An interrupted run may have left its data.
    run(kubectl(arguments).args(["delete", "namespace", "backups", "--ignore-not-found"])).await?;
    run(kubectl(arguments).args(["apply", "-f"]).arg(manifest)).await.map(drop)
}

/// Alternates between a backup and a plain copy, while a client writes. Returns the last backup's
/// file.
async fn measure_backups(
    server: &Server,
    arguments: &Arguments,
    api: &ApiClient,
    client: &Client,
    znodes: usize,
    report: &mut Report,
) -> BenchResult<PathBuf> {
    let mut times: [Vec<f64>; 2] = Default::default();
    let mut latencies: [Vec<f64>; 3] = Default::default();
    let [backup_ms, copy_ms] = &mut times;
    let [during_backup, during_copy, at_rest] = &mut latencies;
    let resident_mb = process::resident_mb(server.pid())?;
    process::reset_peak(server.pid())?;
    let mut at = String::new();
    for _ in 0..ROUNDS {
        let (backup, ms) =
            while_writing(client, during_backup, back_up(arguments, api, znodes)).await?;
        at = backup;
        backup_ms.push(ms);
        let mut copied = while_writing(client, during_copy, copy(arguments)).await;
        // The connection of a long `kubectl exec` is sometimes reset.
        if copied.is_err() {
            copied = while_writing(client, during_copy, copy(arguments)).await;
        }
        copy_ms.push(copied?.1);
        let rest = async {
            sleep(Duration::from_secs(size().load_s.into())).await;
            Ok(())
        };
        while_writing(client, at_rest, rest).await?;
    }
    let growth_mb = process::peak_mb(server.pid())? - resident_mb;
    report.add_time_limit(
        &format!("verified backup of {znodes} znodes, against kubectl exec and gzip"),
        median(backup_ms)?,
        median(copy_ms)?,
        1.5,
    );
    report.add_limit("growth of memory meanwhile", growth_mb, 64.0, "MB");
    let p99_ms = percentile(during_backup, 99)?;
    report.add_times(
        "p99 of a client's writes meanwhile, against at rest",
        p99_ms,
        percentile(at_rest, 99)?,
    );
    report.add_times(
        "the same, against during the plain copy",
        p99_ms,
        percentile(during_copy, 99)?,
    );
    Ok(arguments
        .config
        .with_file_name("backups")
        .join(format!("bench/backups/zk/exact/{}.tar.gz", at.replace([':', '-'], ""))))
}

async fn measure_reader(
    arguments: &Arguments,
    file: &Path,
    znodes: usize,
    report: &mut Report,
) -> BenchResult {
    let folder = arguments.config.with_file_name("unpacked");
    drop(std::fs::remove_dir_all(&folder));
    let started = Instant::now();
    run(Command::new(&arguments.panel)
        .args(["backups", "unpack", "--keep-epoch"])
        .arg(file)
        .arg(&folder))
    .await?;
    let unpack_ms = elapsed_ms(started);
    let mut files = std::fs::read_dir(folder.join("version-2"))?.flatten();
    let snapshot = files
        .find(|entry| entry.file_name().to_string_lossy().starts_with("snapshot."))
        .ok_or("no snapshot was unpacked")?;
    let started = Instant::now();
    let tool =
        ["-Xmx3g", "-cp", &arguments.classpath, "org.apache.zookeeper.server.SnapshotFormatter"];
    if !Command::new("java")
        .args(tool)
        .arg(snapshot.path())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status()
        .await?
        .success()
    {
        return Err("SnapshotFormatter has failed".into());
    }
    report.add_time_limit(
        &format!("reading, verifying and unpacking {znodes} znodes, against SnapshotFormatter"),
        unpack_ms,
        elapsed_ms(started),
        1.0,
    );
    report.add_value("size of the snapshot", snapshot.metadata()?.len() as f64 / 1e6, "MB");
    report.add_value("size of the backup", file.metadata()?.len() as f64 / 1e6, "MB");
    Ok(std::fs::remove_dir_all(&folder)?)
}

async fn measure_rehearsal(
    server: &Server,
    api: &ApiClient,
    znodes: usize,
    report: &mut Report,
) -> BenchResult {
    let path = format!("{ENSEMBLE}/rehearsals");
    // The allocator returns what the backup has freed.
    sleep(SETTLE).await;
    let resident_mb = process::resident_mb(server.pid())?;
    process::reset_peak(server.pid())?;
    api.send_json(Method::POST, &path, &json!({})).await?;
    let listed = wait_for(api, &path, |listed| listed["items"][0]["stage"] == "ended").await?;
    let rehearsal = &listed["items"][0];
    let ms = rehearsal["durationMs"]
        .as_f64()
        .ok_or_else(|| format!("the restore wasn't proven: {rehearsal}"))?;
    report.add_value(
        &format!("restore of {znodes} znodes into one member, with its waits"),
        ms / 1_000.0,
        "s",
    );
    report.add_value(
        "growth of memory meanwhile",
        process::peak_mb(server.pid())? - resident_mb,
        "MB",
    );
    let id = rehearsal["operation"].as_str().ok_or("the rehearsal names no operation")?;
    let operation: Value =
        api.get_with_token(&format!("/api/v1/operations/{id}")).await?.json().await?;
    for step in operation["progress"].as_array().ok_or("the operation has no steps")? {
        let duration = parse_time(&step["endedAt"])? - parse_time(&step["startedAt"])?;
        report.add_value(
            &format!("  {}", step["says"].as_str().unwrap_or_default()),
            duration.as_seconds_f64(),
            "s",
        );
    }
    Ok(())
}

fn parse_time(value: &Value) -> BenchResult<OffsetDateTime> {
    Ok(OffsetDateTime::parse(value.as_str().ok_or("a step has no time")?, &Rfc3339)?)
}

/// Returns the backup's time once it is verified.
///
/// It follows the server's log until then. Polling the API as often would take a part of the cores
/// that the plain copy keeps.
async fn back_up(arguments: &Arguments, api: &ApiClient, znodes: usize) -> BenchResult<String> {
    let path = format!("{ENSEMBLE}/exact-backups");
    let mut log = File::open(arguments.config.with_file_name("panel.log"))?;
    log.seek(SeekFrom::End(0))?;
    let started = api.send_json(Method::POST, &path, &json!({})).await?;
    let asked = Instant::now();
    let mut lines = String::new();
    while !lines.contains("an exact backup") && asked.elapsed() < START_TIMEOUT {
        sleep(LOG_INTERVAL).await;
        log.read_to_string(&mut lines)?;
    }
    let listed = wait_for(api, &path, |listed| listed["items"][0]["state"] != "running").await?;
    let backup = &listed["items"][0];
    if backup["at"] != started["at"]
        || backup["matchesDigest"] != true
        || backup["znodes"].as_u64() < Some(znodes as u64)
    {
        return Err(format!("the backup isn't whole: {backup}").into());
    }
    Ok(backup["at"].as_str().unwrap_or_default().to_owned())
}

/// Copies and compresses the files as an administrator would, at Menagerie's level of compression.
async fn copy(arguments: &Arguments) -> BenchResult {
    let script = r#"set -o pipefail; "$1" --kubeconfig "$2" exec -n backups zk-0 -- sh -c "$3" | gzip -2 >"$4""#;
    let mut command = Command::new("bash");
    command
        .args(["-c", script, "bash"])
        .arg(&arguments.kubectl)
        .arg(&arguments.kubeconfig)
        .arg(PRINT_FILES);
    run(command.arg(arguments.config.with_file_name("copy.gz"))).await.map(drop)
}

/// Runs `work` beside one write after another, and records their latencies. Also returns how long
/// `work` took.
pub(super) async fn while_writing<T>(
    client: &Client,
    latencies: &mut Vec<f64>,
    work: impl Future<Output = BenchResult<T>>,
) -> BenchResult<(T, f64)> {
    while_writing_to(client, "/tables", latencies, work).await
}

pub(super) async fn while_writing_to<T>(
    client: &Client,
    path: &str,
    latencies: &mut Vec<f64>,
    work: impl Future<Output = BenchResult<T>>,
) -> BenchResult<(T, f64)> {
    let started = Instant::now();
    let write = async {
        loop {
            let sent = Instant::now();
            if let Err(error) = client.set_data(path, b"busy", None).await {
                return error;
            }
            latencies.push(elapsed_ms(sent));
            sleep(WRITE_INTERVAL).await;
        }
    };
    tokio::select! {
        result = work => Ok((result?, elapsed_ms(started))),
        error = write => Err(error.into()),
    }
}

/// Adds parents with a batch of children each, until the tree has `znodes`. Their data is JSON with
/// random checksums.
async fn fill(client: &Client, znodes: usize) -> BenchResult {
    client.mkdir("/tables", &PERSISTENT).await?;
    for table in client.list_children("/tables").await?.len()..znodes / BATCH_SIZE {
        let parent = format!("/tables/table-{table:04}");
        let mut writer = client.new_multi_writer();
        writer.add_create(&parent, b"", &PERSISTENT)?;
        for part in 1..BATCH_SIZE {
            let data = json!({"state": "active", "rows": rand::random::<u32>(), "checksum": hex::encode(rand::random::<[u8; 16]>()), "replicas": ["a", "b"]});
            writer.add_create(
                &format!("{parent}/part-{part:04}"),
                data.to_string().as_bytes(),
                &PERSISTENT,
            )?;
        }
        commit(writer).await?;
    }
    Ok(())
}

pub(super) async fn address(arguments: &Arguments) -> BenchResult<String> {
    run(kubectl(arguments).args(["get", "service", "zk", "-o", "jsonpath={.spec.clusterIP}:2181"]))
        .await
}

pub(super) async fn connect(arguments: &Arguments) -> BenchResult<Client> {
    let address = address(arguments).await?;
    let started = Instant::now();
    let connect =
        || Client::connector().with_session_timeout(Duration::from_secs(30)).connect(&address);
    let every_second =
        ConstantBuilder::new().with_delay(Duration::from_secs(1)).without_max_times();
    Ok(connect.retry(every_second).when(|_| started.elapsed() < START_TIMEOUT).await?)
}

pub(super) async fn wait_for(
    api: &ApiClient,
    path: &str,
    is_reached: impl Fn(&Value) -> bool,
) -> BenchResult<Value> {
    let started = Instant::now();
    while started.elapsed() < 3 * START_TIMEOUT {
        if let Ok(response) = api.get_with_cookie(&format!("/api/v1{path}")).await
            && let Ok(body) = response.json().await
            && is_reached(&body)
        {
            return Ok(body);
        }
        sleep(POLL_INTERVAL).await;
    }
    Err(format!("gave up waiting for {path}").into())
}

pub(super) fn kubectl(arguments: &Arguments) -> Command {
    let mut command = Command::new(&arguments.kubectl);
    command.arg("--kubeconfig").arg(&arguments.kubeconfig).args(["-n", "backups"]);
    command
}

pub(super) async fn run(command: &mut Command) -> BenchResult<String> {
    let output = command.output().await?;
    if output.status.success() {
        Ok(String::from_utf8(output.stdout)?)
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into())
    }
}

pub(super) fn elapsed_ms(started: Instant) -> f64 {
    started.elapsed().as_secs_f64() * 1_000.0
}

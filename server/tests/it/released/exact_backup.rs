//! The exact backups and log segments that commit b3e042b4 stored give the trees that kazoo read
//! from their ensembles.

use std::{
    fs::{self, File},
    io::{BufRead, BufReader},
    path::Path,
};

use flate2::read::GzDecoder;

use crate::support::{
    environment::repository,
    kazoo::{Tree, assert_same_tree, read_tree, to_tree},
    shell::Shell,
    standalone::Standalone,
};

pub const FOLDER: &str = "end2end/released/exact-b3e042b4";

fn recorded_tree(file: &str) -> Tree {
    let lines =
        BufReader::new(GzDecoder::new(File::open(repository(FOLDER).join(file)).unwrap())).lines();
    to_tree(lines.map(|line| serde_json::from_str(&line.unwrap()).unwrap()).collect())
}

/// Unpacks with the command, and returns its report.
async fn unpack(exact: &str, backup: &str, to: &Path, options: &[&str]) -> String {
    let exact = repository(FOLDER).join(exact);
    let [backup, logs] = [backup, "logs"].map(|name| exact.join(name).display().to_string());
    let mut arguments =
        [&["backups", "unpack", &backup, to.to_str().unwrap(), "--logs", &logs], options].concat();
    if !options.contains(&"--epoch") {
        arguments.push("--keep-epoch");
    }
    let (code, report) = Shell::new("http://127.0.0.1:1", "").run(&arguments).await;
    assert!(code == 0 && report.contains("has the digest"), "{code} {report}");
    report
}

async fn unpack_plain(to: &Path, options: &[&str]) -> String {
    unpack("plain/beta/app-kafka/zk/exact", "20270101T152602Z.tar.gz", to, options).await
}

#[tokio::test(flavor = "multi_thread")]
async fn released_backup_and_logs_give_the_recorded_tree() {
    let folder = tempfile::tempdir().unwrap();
    unpack_plain(folder.path(), &["--until", "2027-01-01T15:29:01Z"]).await;
    let server = Standalone::start("3.9.7", folder.path(), &[]).await;
    assert_same_tree(
        &read_tree(&server.address).await,
        &recorded_tree("tree-until-20270101T152901Z.jsonl.gz"),
        "plain",
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn released_encrypted_backup_and_logs_give_the_recorded_tree() {
    let folder = tempfile::tempdir().unwrap();
    let key = repository(FOLDER).join("key");
    let options = ["--until", "0x200000030", "--key-file", key.to_str().unwrap()];
    unpack("encrypted/test/shop/zk/exact", "20270101T183209Z.tar.gz.enc", folder.path(), &options)
        .await;
    let server = Standalone::start("3.7.2", folder.path(), &[]).await;
    assert_same_tree(
        &read_tree(&server.address).await,
        &recorded_tree("tree-until-20270101T183244Z.jsonl.gz"),
        "encrypted",
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn released_logs_lead_to_each_recorded_point() {
    for (options, znodes, zxid) in [
        (&["--until", "0x100000065"][..], 79, "0x100000065"),
        (&["--until", "2027-01-01T15:29:02Z"], 244, "0x2000000a8"),
        (&["--until", "2027-01-01 15:29:02"], 244, "0x2000000a8"),
        (&[], 270, "0x200000103"),
    ] {
        let report = unpack_plain(tempfile::tempdir().unwrap().path(), options).await;
        assert!(
            report
                .contains(&format!("has {znodes} znodes of beta/app-kafka/zk, up to zxid {zxid}")),
            "{report}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_segment_stops_only_the_times_that_need_it() {
    let exact = repository(FOLDER).join("plain/beta/app-kafka/zk/exact");
    let logs = tempfile::tempdir().unwrap();
    for kept in ["20270101T152701Z.tar.gz", "20270101T152902Z.tar.gz"] {
        fs::copy(exact.join("logs").join(kept), logs.path().join(kept)).unwrap();
    }
    for (until, is_reached) in [("2027-01-01T15:27:01Z", true), ("2027-01-01T15:27:30Z", false)] {
        let (backup, to) = (exact.join("20270101T152602Z.tar.gz"), tempfile::tempdir().unwrap());
        let [backup, to, logs] =
            [backup.as_path(), to.path(), logs.path()].map(|path| path.to_str().unwrap());
        let arguments = [
            "backups",
            "unpack",
            backup,
            to,
            "--logs",
            logs,
            "--until",
            until,
            "--keep-epoch",
            "--accept-losses",
        ];
        let (code, report) = Shell::new("http://127.0.0.1:1", "").run(&arguments).await;
        assert_eq!(
            (code == 0, report.contains("Stop there with --until")),
            (is_reached, !is_reached),
            "{until}: {report}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unpacking_into_a_new_epoch_ends_the_sessions() {
    let folder = tempfile::tempdir().unwrap();
    let report = unpack_plain(folder.path(), &["--epoch", "102"]).await;
    assert!(report.contains("zoo.cfg.dynamic.6600000000"), "{report}");
    let server = Standalone::start("3.8.6", folder.path(), &[]).await;
    assert_eq!(server.zxid().await.epoch(), 102);
    let tree = read_tree(&server.address).await;
    assert!(tree.contains_key("/kafka/brokers/ids") && !tree.contains_key("/kafka/controller"));
}

#[tokio::test(flavor = "multi_thread")]
async fn unpacking_writes_nothing_until_the_epoch_is_chosen_and_losses_are_accepted() {
    let exact = repository(FOLDER).join("plain/beta/app-kafka/zk/exact");
    let (backup, logs, folder) =
        (exact.join("20270101T152602Z.tar.gz"), exact.join("logs"), tempfile::tempdir().unwrap());
    let [backup, logs, to] =
        [backup.as_path(), &logs, folder.path()].map(|path| path.to_str().unwrap());
    let beyond_the_logs =
        ["backups", "unpack", backup, to, "--logs", logs, "--until", "2027-01-02T00:00:00Z"];
    for (options, expected, message) in [
        (&["--accept-losses"][..], 2, "use zxids twice"),
        (&["--epoch", "102"], 3, "later writes may be missing"),
        (&["--epoch", "102", "--accept-losses"], 0, "later writes may be missing"),
    ] {
        let (code, report) = Shell::new("http://127.0.0.1:1", "")
            .run(&[&beyond_the_logs[..], options].concat())
            .await;
        assert_eq!((code, report.contains(message)), (expected, true), "{report}");
        assert_eq!(fs::read_dir(to).unwrap().count(), usize::from(expected == 0));
    }
}

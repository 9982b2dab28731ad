//! Commands on whole trees, checked with kazoo on each ZooKeeper release, and across session loss
//! and concurrent deletions.

use std::collections::{BTreeMap, BTreeSet};

use kube::api::DeleteParams;
use menagerie_model::EnsembleName;
use serde_json::Value;
use tokio::process::Command;
use zookeeper_client::{Acls, CreateMode};

use crate::support::{
    ensemble::TestEnsemble,
    environment::program_path,
    members::{Members, connector},
    operations::{admin, wait_until, wait_until_healthy},
    shell::Shell,
    test_server::{signed_in, signed_in_to, test_cluster},
    users::api_client,
};

/// Returns the hex data and ACL of each znode as kazoo reads them, by relative path.
async fn read_tree(members: &Members, arguments: &[&str]) -> BTreeMap<String, (String, String)> {
    let mut python = Command::new(std::fs::read_link(program_path("python-kazoo")).unwrap());
    python
        .args([
            "-c",
            include_str!("../../fixtures/second_opinion.py"),
            &members.addresses[0].to_string(),
        ])
        .args(arguments);
    let output = python.output().await.unwrap();
    serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_commands_agree_with_kazoo_across_releases() {
    let ensembles = futures::future::join_all(
        ["3.7.2", "3.8.6", "3.9.7"].map(|version| Members::start("trees", 1, version)),
    )
    .await;
    let (server, _database) = signed_in().await;
    let names: Vec<EnsembleName> = ensembles
        .iter()
        .map(|members| EnsembleName::new("test", &members.namespace, "zk"))
        .collect();
    for name in &names {
        wait_until_healthy(&server.app.services, name).await;
    }
    let shell = Shell::new(&server.url, &api_client(&server, "editor", "*").await.secret);
    let znodes = async |arguments: &[&str]| {
        let (code, output) =
            shell.run(&[&["znodes"], arguments, &["--output", "json"]].concat()).await;
        assert_eq!(code, 0, "{arguments:?}: {output}");
        serde_json::from_str::<Value>(&output).unwrap_or_default()
    };
    // Reuse one folder, as in a Git checkout: each export replaces the previous one.
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path().to_str().unwrap();
    for (source, target) in [(0, 1), (1, 2), (2, 0)] {
        let expected = read_tree(&ensembles[source], &["/t", &source.to_string()]).await;
        let name = names[source].to_string();
        let other = names[target].to_string();
        let hits = znodes(&["find", &name, "needle"]).await;
        let hits: BTreeSet<&str> = hits
            .as_array()
            .unwrap()
            .iter()
            .filter_map(|hit| hit["path"].as_str()?.strip_prefix("/t"))
            .collect();
        assert_eq!(
            hits,
            expected
                .iter()
                .filter(|(_, (data, _))| data.contains(&hex::encode("Needle")))
                .map(|(path, _)| path.as_str())
                .collect()
        );
        let total = znodes(&["usage", &name, "/t"]).await["total"].take();
        let bytes: usize =
            expected.iter().map(|(path, (data, _))| "/t".len() + path.len() + data.len() / 2).sum();
        assert!(
            total["bytes"] == bytes && total["znodes"] == 701 && total["estimated"] == false,
            "{total}, not {bytes}"
        );

        znodes(&["transfer", &name, "/t", &other, "--under", "/direct", "--reason", "CHG-1"]).await;
        znodes(&["export", &name, "/t", "--to", folder]).await;
        znodes(&["import", &other, folder, "--under", "/by-folder", "--reason", "CHG-1"]).await;
        for copy in ["/direct", "/by-folder"] {
            assert!(read_tree(&ensembles[target], &[copy]).await == expected, "{copy} of {name}");
        }
    }
    let (code, output) = shell.run(&["znodes", "export", &names[0].to_string(), "/typo"]).await;
    assert!(code != 0 && output.contains("/typo"), "{output}");
    futures::future::join_all(ensembles.into_iter().map(Members::remove)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tree_walks_resume_after_session_loss() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 1).await;
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    let services = &server.app.services;
    let name = ensemble.name();
    let cx = admin();
    wait_until_healthy(services, &name).await;
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    let mut paths: Vec<String> =
        ["/t".to_owned()].into_iter().chain((0..5_000).map(|n| format!("/t/{n:04}"))).collect();
    let mut writes = client.new_multi_writer();
    let open = CreateMode::Persistent.with_acls(Acls::anyone_all());
    for path in &paths {
        writes.add_create(path, b"needle", &open).unwrap();
    }
    writes.commit().await.unwrap();

    let mut export = services.znodes().export_znodes(&cx, &name, "/t", "").await.unwrap();
    let mut exported = export.next(services.znodes(), &cx).await.unwrap().unwrap();
    let reader = api_client(&server, "viewer", "*").await;
    let lists = ["find?path=/t&text=needle", "compare?path=/t&other=/none"]
        .map(|list| format!("/ensembles/{name}/znode/{list}"));
    let first_pages = [reader.get(&lists[0]).await.1, reader.get(&lists[1]).await.1];
    // Delete the znode at the export's cursor, and one that it hasn't reached.
    client.delete(exported.last().unwrap().path.as_str(), None).await.unwrap();
    client.delete(&paths.remove(4_900), None).await.unwrap();
    let before = ensemble.pod_uids().await;
    ensemble.pods().delete("zk-0", &DeleteParams::default()).await.unwrap();
    wait_until("the member is gone", 180, async || ensemble.pod_uids().await != before).await;
    wait_until("another answers", 300, async || {
        reader.get(&format!("/ensembles/{name}/znode?path=/t/0000")).await.0 == 200
    })
    .await;

    while let Some(records) = export.next(services.znodes(), &cx).await.unwrap() {
        exported.extend(records);
    }
    assert!(
        exported.iter().map(|record| record.path.as_str()).eq(&paths),
        "{} of {}",
        exported.len(),
        paths.len()
    );
    for (list, first) in lists.iter().zip(first_pages) {
        let (_, next) =
            reader.get(&format!("{list}&cursor={}", first["next"].as_str().unwrap())).await;
        let expected = format!("{:04}\"", first["items"].as_array().unwrap().len() - 1);
        assert!(
            next["items"][0].to_string().contains(&expected),
            "{list}: {} is not {expected}",
            next["items"][0]
        );
    }
}

//! Real servers start on the files that a restore stages, and kazoo compares their trees with the
//! source's.

mod random;

use std::{
    fs::{self, OpenOptions},
    io::{Cursor, Write},
    path::Path,
};

use menagerie_backup::{
    Files, Folder, Keys, Manifest, Point, RemoteFile, Until, Volume, write_backup,
};
use menagerie_datadir::parent_of;
use menagerie_model::{Timestamp, Zxid, tenants::freeze_acl};
use serde_json::{Value, json};

use crate::support::{
    environment::{program, repository},
    kazoo::{Tree, assert_same_tree, kazoo, read_tree, to_tree},
    operations::wait_until,
    standalone::{Standalone, write_unreadable_snapshot},
};

const VERSIONS: [&str; 3] = ["3.7.2", "3.8.6", "3.9.7"];
const NO_DIGESTS: &str = "-Dzookeeper.digest.enabled=false";
const NO_EPHEMERAL_LISTS: &str = "-Dzookeeper.closeSessionTxn.enabled=false";
const NEW_EPOCH: u32 = 101;

/// Backs up a server's files from its snapshot at this position, up to `until`.
fn back_up(files: &Path, snapshot: usize, until: Option<Zxid>) -> Vec<u8> {
    let mut volume = Folder(files.into());
    let listed = Files::from(volume.list().unwrap());
    let manifest =
        Manifest::new("test/test/zk".into(), "uid".into(), "zk-0".into(), Timestamp::from_ms(0));
    let mut file = Vec::new();
    write_backup(
        &mut volume,
        &listed,
        &listed.snapshots[snapshot],
        until,
        manifest,
        &Keys::default(),
        &mut file,
    )
    .unwrap();
    file
}

fn to_point(backup: &[u8]) -> Point<'_> {
    let backup = Box::new(move || Ok(Box::new(Cursor::new(backup)) as _));
    Point {
        backup,
        segments: Vec::new(),
        until: Until::End,
        keys: Keys::default(),
        origin: None,
        appended: None,
    }
}

/// Writes a `version-2` folder as a restore does, or as `backups unpack` does unless
/// `closes_sessions`. Returns the last zxid in it.
fn stage(backup: &[u8], closes_sessions: bool, folder: &Path) -> Zxid {
    let files = folder.join("version-2");
    fs::create_dir(&files).unwrap();
    let point = to_point(backup);
    let survey = point.survey().unwrap();
    assert_ne!(survey.summary.matches_digest, Some(false));
    let closing = closes_sessions.then(|| survey.close_sessions(NEW_EPOCH, Timestamp::from_ms(0)));
    let mut append = |_, name: &str, bytes: &[u8]| {
        OpenOptions::new().create(true).append(true).open(files.join(name))?.write_all(bytes)
    };
    point.unpack(survey, closing, &mut append).unwrap().zxid
}

/// Returns what is left of `tree` once all sessions have ended. The zxid of each deletion is taken
/// from `restored`.
fn without_sessions(mut tree: Tree, restored: &Tree) -> Tree {
    // A TTL znode has its owner too, with the highest bits set.
    let ephemerals: Vec<String> = tree
        .iter()
        .filter(|(_, znode)| znode["stat"]["ephemeralOwner"].as_i64() > Some(0))
        .map(|(path, _)| path.clone())
        .collect();
    for path in ephemerals {
        tree.remove(&path);
        let parent = parent_of(&path);
        let pzxid = &restored[parent]["stat"]["pzxid"];
        assert_eq!(Zxid(pzxid.as_u64().unwrap()).epoch(), NEW_EPOCH, "{parent}");
        let stat = &mut tree.get_mut(parent).unwrap()["stat"];
        stat["pzxid"] = pzxid.clone();
        stat["numChildren"] = json!(stat["numChildren"].as_i64().unwrap() - 1);
        stat["cversion"] = json!(stat["cversion"].as_i64().unwrap() + 1);
    }
    tree
}

/// Reads what the recorder's client saw at the end of a recording.
fn recorded_tree(recording: &Path) -> Tree {
    let text = fs::read_to_string(recording.join("client.tsv")).unwrap();
    let paths: Vec<&str> = text.lines().map(|line| line.split('\t').next().unwrap()).collect();
    let parse = |line: &str| {
        let [path, data, acl, stat] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let entry = |entry: &str| {
            let (scheme, rest) = entry.split_once(':').unwrap();
            let (id, permissions) = rest.rsplit_once(':').unwrap();
            json!([scheme, id, permissions.parse::<u8>().unwrap()])
        };
        let number = |text: &str| {
            Zxid::parse_hex(text).map_or_else(|| text.parse().unwrap(), |hex| hex.0.cast_signed())
        };
        let names = [
            "czxid",
            "mzxid",
            "pzxid",
            "ctime",
            "mtime",
            "version",
            "cversion",
            "aversion",
            "ephemeralOwner",
        ];
        let mut stat: Value = names.into_iter().zip(stat.split(' ').map(number)).collect();
        stat["numChildren"] =
            json!(paths.iter().filter(|child| **child != "/" && parent_of(child) == path).count());
        stat["dataLength"] =
            json!(if data == "null" { 0 } else { data.trim_end_matches('=').len() * 3 / 4 });
        json!({
            "path": path,
            "data": (data != "null").then_some(data),
            "acl": acl.split(',').map(entry).collect::<Value>(),
            "stat": stat,
        })
    };
    to_tree(text.lines().map(parse).collect())
}

/// Each recording goes to a server with the settings that its own files can't be read with.
#[tokio::test(flavor = "multi_thread")]
async fn server_starts_on_what_is_staged_from_each_recording() {
    for (name, version, flags) in [
        ("3.6.4", "3.9.7", &[NO_EPHEMERAL_LISTS][..]),
        ("3.7.2", "3.8.6", &[NO_DIGESTS, NO_EPHEMERAL_LISTS]),
        ("3.8.6", "3.7.2", &[]),
        ("3.9.4", "3.9.7", &[NO_DIGESTS]),
        ("3.9.4-without-digests", "3.8.6", &[]),
    ] {
        let recording = repository("server/datadir/fixtures/recorded").join(name);
        let folder = tempfile::tempdir().unwrap();
        // This snapshot lacks an ACL that one of its znodes has.
        let zxid = stage(&back_up(&recording.join("version-2"), 1, None), true, folder.path());
        let server = Standalone::start(version, folder.path(), flags).await;
        assert_eq!(server.zxid().await, zxid, "{name}");
        let mut restored = read_tree(&server.address).await;
        let mut expected = without_sessions(recorded_tree(&recording), &restored);
        for tree in [&mut restored, &mut expected] {
            tree.retain(|path, _| !path.ends_with("/zookeeper_stats"));
        }
        assert_same_tree(&restored, &expected, name);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn files_of_releases_before_3_6_are_restored_exactly() {
    for version in ["3.4.14", "3.5.10"] {
        let folder = tempfile::tempdir().unwrap();
        let source = Standalone::start(version, folder.path(), &["-Dzookeeper.snapCount=40"]).await;
        let writes = [
            "zk.create('/app/订单', b'\\x00\\xff', makepath=True); zk.create('/app/null', None)",
            "zk.create('/app/private', b'mine', acl=[make_digest_acl('ann', 'secret', all=True)])",
            "for n in range(100): zk.create('/app/queue/item-', b'%d' % n, sequence=True, \
             makepath=True)",
            "multi = zk.transaction(); multi.create('/app/new'); \
             multi.delete('/app/queue/item-0000000003'); multi.commit()",
            // These releases don't log which znodes the end of this session deletes.
            "zk.create('/app/queue/lock', ephemeral=True)",
        ];
        kazoo(&source.address, "/", &writes).await;
        let expected = read_tree(&source.address).await;
        let staged = tempfile::tempdir().unwrap();
        stage(&back_up(&source.files, 0, None), true, staged.path());
        let target = Standalone::start("3.9.7", staged.path(), &[]).await;
        let mut restored = read_tree(&target.address).await;
        // A newer server adds `/zookeeper/config`.
        restored.insert("/zookeeper".into(), expected["/zookeeper"].clone());
        assert_same_tree(&restored, &expected, version);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn tenant_that_was_frozen_for_its_last_backup_is_restored_with_its_own_acls() {
    let folder = tempfile::tempdir().unwrap();
    let sasl =
        "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider";
    let source = Standalone::start("3.9.7", folder.path(), &[sasl]).await;
    let frozen = freeze_acl(vec!["world:anyone:rw".parse().unwrap()]).remove(0).id;
    let freeze =
        format!("zk.set_acls(root, [make_acl('sasl', '{frozen}', read=True, write=True)])");
    kazoo(&source.address, "/cart", &["zk.create(root, b'precious')", &freeze]).await;
    let staged = tempfile::tempdir().unwrap();
    stage(&back_up(&source.files, 0, None), true, staged.path());
    let target = Standalone::start("3.9.7", staged.path(), &[]).await;
    let read = ["result = [zk.get(root)[0].decode(), [[entry.id.id, entry.perms] for entry in \
        zk.get_acls(root)[0]]]"];
    assert_eq!(kazoo(&target.address, "/cart", &read).await, json!(["precious", [["anyone", 3]]]));
}

#[tokio::test(flavor = "multi_thread")]
async fn large_znode_that_the_logs_delete_needs_no_larger_buffer() {
    let folder = tempfile::tempdir().unwrap();
    let source = Standalone::start(
        "3.9.7",
        folder.path(),
        &["-Djute.maxbuffer=4194304", "-Dzookeeper.snapCount=20"],
    )
    .await;
    let writes =
        ["zk.create('/large', b'x' * 3000000)", "for n in range(30): zk.set('/', b'%d' % n)"];
    kazoo(&source.address, "/", &writes).await;
    let is_large =
        |file: &RemoteFile| file.name().starts_with("snapshot.") && file.bytes > 3_000_000;
    wait_until("a snapshot has the znode", 60, async || {
        Folder(source.files.clone()).list().unwrap().iter().any(is_large)
    })
    .await;
    kazoo(&source.address, "/", &["zk.delete('/large')"]).await;
    let expected = read_tree(&source.address).await;

    let staged = tempfile::tempdir().unwrap();
    stage(&back_up(&source.files, 1, None), true, staged.path());
    let target = Standalone::start("3.9.7", staged.path(), &[]).await;
    assert_same_tree(&read_tree(&target.address).await, &expected, "with the default buffer");
}

#[test]
fn load_check_gives_the_verdict_and_the_message_of_each_version() {
    let source = tempfile::tempdir().unwrap();
    write_unreadable_snapshot(&source.path().join("snapshot.0"));
    let folder = tempfile::tempdir().unwrap();
    let zxid = stage(&back_up(source.path(), 0, None), true, folder.path());
    let check = |version: &str, max_buffer: u32| {
        let script = repository("end2end/services/zookeeper.sh");
        let home =
            std::process::Command::new(script).args(["home", version]).output().unwrap().stdout;
        let class_path = format!(
            "{}/lib/*:{}",
            String::from_utf8(home).unwrap().trim(),
            repository("server/kubernetes/src/bundle").display()
        );
        let mut java = program("java");
        java.args([
            "-XX:TieredStopAtLevel=1",
            &format!("-Djute.maxbuffer={max_buffer}"),
            "-cp",
            &class_path,
            "LoadCheck",
        ]);
        let output = java
            .arg(repository("server/kubernetes/src/bundle/zoo.cfg"))
            .args([folder.path(); 2])
            .output()
            .unwrap();
        String::from_utf8(output.stdout).unwrap().lines().last().unwrap_or_default().to_owned()
    };
    for version in VERSIONS {
        assert_eq!(
            check(version, 1 << 20),
            "refused java.io.IOException: Unreasonable length = 3000000",
            "{version}"
        );
        assert_eq!(check(version, 4 << 20), format!("loaded {} 4", zxid.0), "{version}");
    }
}

//! Runs the start script up to its first write, on folders that stand for the volumes and the
//! ConfigMap.

use std::{fs, path::PathBuf, process::Command};

use super::*;

struct Member(tempfile::TempDir);

impl Member {
    fn with_files(files: &[(&str, &str)]) -> Self {
        let member = Self(tempfile::tempdir().unwrap());
        let script = member.localize(include_str!("../restore.sh"));
        for (name, content) in files.iter().chain(&[("config/restore.sh", script.as_str())]) {
            fs::create_dir_all(member.path(name).parent().unwrap()).unwrap();
            fs::write(member.path(name), content).unwrap();
        }
        member
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn localize(&self, script: &str) -> String {
        let root = self.0.path().display();
        // `sync` would wait for all disks of this machine.
        script
            .replace("/config/", &format!("{root}/config/"))
            .replace("/dev/shm", &root.to_string())
            .replace("  sync\n", "")
    }

    fn start(&self) {
        let script = add_source_line(include_str!("../start.sh")).unwrap();
        let script = self.localize(script.split_once(FIRST_WRITE).unwrap().0);
        let mut bash = Command::new("bash");
        bash.args(["-c", &format!("HOSTNAME=zk-1 SET_NAME=zk NAMESPACE=test\n{script}")]);
        let output = bash
            .env("DATA_DIR", self.path("data"))
            .env("DATA_LOG_DIR", self.path("log"))
            .output()
            .unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    fn read(&self, name: &str) -> Option<String> {
        fs::read_to_string(self.path(name)).ok()
    }
}

const EARLIER: [(&str, &str); 3] = [
    ("data/version-2/snapshot.1", "old"),
    ("log/version-2/log.2", "old"),
    ("data/conf/zoo.cfg", "old"),
];
const STAGED: [(&str, &str); 3] = [
    ("data/restore-7/snapshot.1", "new"),
    ("log/restore-7/log.2", "new"),
    ("data/restore-7.servers", "6500000000 participant observer\n"),
];

fn assert_switched(member: &Member) {
    for (file, expected) in [
        ("data/version-2/snapshot.1", "new"),
        ("log/version-2/log.2", "new"),
        ("data/version-2.before-7/snapshot.1", "old"),
        ("log/version-2.before-7/log.2", "old"),
    ] {
        assert_eq!(member.read(file).as_deref(), Some(expected), "{file}");
    }
}

#[test]
fn source_line_is_added_once() {
    let script = add_source_line(include_str!("../start.sh")).unwrap();
    assert_eq!(add_source_line(&script), Some(script));
    assert_eq!(add_source_line("exec zkServer.sh start-foreground\n"), None);
}

#[test]
fn staged_files_are_ignored_until_the_switch() {
    let member = Member::with_files(&[&EARLIER[..], &STAGED].concat());
    member.start();
    assert_eq!(member.read("data/version-2/snapshot.1").as_deref(), Some("old"));
}

#[test]
fn switch_happens_once_and_keeps_the_earlier_data() {
    let member = Member::with_files(&[&EARLIER[..], &STAGED, &[("config/restored", "7")]].concat());
    member.start();
    let list = "server.1=zk-0.zk-headless.test.svc:2888:3888:participant;2181\n\
        server.2=zk-1.zk-headless.test.svc:2888:3888:observer;2181\n";
    assert_eq!(member.read("data/conf/zoo.cfg.dynamic.6500000000").as_deref(), Some(list));
    for in_config_map in ["7", "6"] {
        fs::write(member.path("config/restored"), in_config_map).unwrap();
        member.start();
        assert_switched(&member);
    }
}

#[test]
fn switch_continues_after_a_crash_at_any_rename() {
    let renames = [
        ("data/version-2", "data/version-2.before-7"),
        ("data/restore-7", "data/version-2"),
        ("log/version-2", "log/version-2.before-7"),
        ("log/restore-7", "log/version-2"),
    ];
    for done in 1..=renames.len() {
        let member =
            Member::with_files(&[&EARLIER[..], &STAGED, &[("config/restored", "7")]].concat());
        renames[..done]
            .iter()
            .for_each(|(from, to)| fs::rename(member.path(from), member.path(to)).unwrap());
        member.start();
        assert_switched(&member);
    }
}

#[test]
fn volume_that_missed_the_restore_starts_empty() {
    let member = Member::with_files(
        &[&EARLIER[..], &[("config/restored", "7"), ("data/initialize", "")]].concat(),
    );
    member.start();
    for gone in ["data/version-2", "log/version-2", "data/conf/zoo.cfg", "data/initialize"] {
        assert!(!member.path(gone).exists(), "{gone}");
    }
    assert_eq!(member.read("data/version-2.before-7/snapshot.1").as_deref(), Some("old"));
}

#[test]
fn directories_on_one_volume_share_its_space() {
    for (report, expected) in [
        ("10 100\n10 100\n7\n7\n", Some(200)),
        ("10 100\n10 100\n7\n8\n", Some(0)),
        ("10 100\n1 100\n7\n8\n", Some(400)),
        ("10 100\n", None),
    ] {
        assert_eq!(missing_bytes(report, 700, 500), expected, "{report:?}");
    }
}

#[test]
fn only_a_reported_load_counts_as_loaded() {
    let refused = |message: &str| LoadResult::Refused(message.into());
    for (output, expected) in [
        (
            "Picked up JAVA_TOOL_OPTIONS: -Dx=1\n\nloaded 257 9\n[gc] done\n",
            LoadResult::Loaded { zxid: Zxid(257), znodes: 9 },
        ),
        (
            "refused java.io.IOException: Unreasonable length = 3000000\n",
            refused("java.io.IOException: Unreasonable length = 3000000"),
        ),
        (
            "Picked up JAVA_TOOL_OPTIONS: -Dpassword=x\nKilled\njava ended with code 137\n",
            refused("Killed; java ended with code 137"),
        ),
        ("loaded -1 3\n", refused("loaded -1 3")),
        ("", refused("")),
    ] {
        assert_eq!(parse_load_result(output), expected);
    }
}

//! Curator and BookKeeper, from Maven Central, go on after a restore.

use std::process::Stdio;

use menagerie_model::{actions::restore::RestoreFact, backups::exact::Application, plan::GuardFact};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines},
    process::{Child, ChildStdout, Command},
};

use super::*;
use crate::support::environment::{program_path, repository};

/// A running `Applications.java`.
struct Applications {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Applications {
    async fn start(address: &str, folder: &Path) -> Self {
        let source = repository("server/tests/cluster/backups/applications");
        let class_path = folder.join("class-path");
        let mut maven = Command::new(program_path("mvn"));
        maven.args(["-q", "-B", "dependency:build-classpath"]).arg(format!("-Dmdep.outputFile={}", class_path.display()));
        assert!(maven.current_dir(&source).status().await.unwrap().success());
        let mut java = Command::new(program_path("java"));
        java.args(["-XX:TieredStopAtLevel=1", "-Xmx512m", "-cp", &std::fs::read_to_string(class_path).unwrap()]);
        java.arg(source.join("Applications.java")).arg(address).arg(folder);
        let mut process = java.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
        let output = BufReader::new(process.stdout.take().unwrap()).lines();
        Self { process, output }
    }

    async fn report(&mut self) -> String {
        loop {
            let line = self.output.next_line().await.unwrap().expect("a report");
            match line.strip_prefix("report: ") {
                Some(report) => return report.to_owned(),
                None => println!("{line}"),
            }
        }
    }

    async fn run_next_part(&mut self) -> String {
        self.process.stdin.as_mut().unwrap().write_all(b"\n").await.unwrap();
        self.report().await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn locks_queues_and_ledgers_work_after_a_restore() {
    let fixture = Fixture::new(3).await;
    let folder = tempfile::tempdir().unwrap();
    let mut applications = Applications::start(&fixture.address().await, folder.path()).await;
    assert_eq!(applications.report().await, "locked=true");
    let intent = Intent::Restore { source: fixture.name(), at: back_up(&fixture.server, &fixture.name()).await.at, zxid: None };
    let plan = fixture.services().actions().plan(&admin(), &fixture.name(), &intent).await.unwrap();
    assert!(plan.guards.iter().any(|guard| guard.fact == GuardFact::Restore(RestoreFact::Application(Application::BookKeeper))));

    assert_eq!(applications.run_next_part().await, "stopped");
    assert_succeeded(&fixture.operate(intent).await);
    let expected = "free=true told=true queue=[first, second, third] ledgers=[kept0+kept1, absent, next0+next1] reused=true";
    assert_eq!(applications.run_next_part().await, expected);
}

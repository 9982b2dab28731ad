//! Runs a Java source file with libraries from Maven Central. It prints reports, and goes on after
//! each line of input.

use std::{ffi::OsStr, process::Stdio};

use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines},
    process::{Child, ChildStdout, Command},
};

use super::environment::{program_path, repository};

pub struct JavaProgram {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl JavaProgram {
    /// Takes the folder of a `pom.xml` and the source file, both relative to the repository.
    pub async fn start(project: &str, source: &str, arguments: &[&OsStr]) -> Self {
        Self::start_with_options(project, source, &[], arguments).await
    }

    /// Works like [`Self::start`], with options for the JVM.
    pub async fn start_with_options(
        project: &str,
        source: &str,
        options: &[String],
        arguments: &[&OsStr],
    ) -> Self {
        let class_path = tempfile::NamedTempFile::new().unwrap();
        let mut maven = Command::new(program_path("mvn"));
        maven
            .args(["-q", "-B", "dependency:build-classpath"])
            .arg(format!("-Dmdep.outputFile={}", class_path.path().display()));
        assert!(maven.current_dir(repository(project)).status().await.unwrap().success());
        let mut java = Command::new(program_path("java"));
        java.args([
            "-XX:TieredStopAtLevel=1",
            "-Xmx512m",
            "-cp",
            &std::fs::read_to_string(class_path).unwrap(),
        ]);
        java.args(options).arg(repository(source)).args(arguments);
        let mut process =
            java.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
        let output = BufReader::new(process.stdout.take().unwrap()).lines();
        Self { process, output }
    }

    pub async fn report(&mut self) -> String {
        loop {
            let line = self.output.next_line().await.unwrap().expect("a report");
            match line.strip_prefix("report: ") {
                Some(report) => return report.to_owned(),
                None => println!("{line}"),
            }
        }
    }

    pub async fn run_next_part(&mut self) -> String {
        self.ask("").await
    }

    /// Sends a line, and returns the next report.
    pub async fn ask(&mut self, line: &str) -> String {
        self.process
            .stdin
            .as_mut()
            .unwrap()
            .write_all(format!("{line}\n").as_bytes())
            .await
            .unwrap();
        self.report().await
    }
}

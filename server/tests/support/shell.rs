//! Runs the `menagerie` command with a server URL and a token in its environment.

use std::{
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    process::{Child, ChildStdout},
    time::timeout,
};

/// Timeouts for a command's next line and for its exit, sized for a busy machine. A command that
/// hangs fails only its own test.
const LINE_TIMEOUT: Duration = Duration::from_secs(180);
const EXIT_TIMEOUT: Duration = Duration::from_secs(600);

/// A user's shell environment.
pub struct Shell {
    program: PathBuf,
    server: String,
    token: String,
}

impl Shell {
    pub fn new(server: &str, token: &str) -> Self {
        let program = env!("CARGO_BIN_EXE_menagerie").into();
        Self { program, server: server.into(), token: token.into() }
    }

    /// Uses the command of another release, for a server of that release.
    pub fn with_program(self, program: PathBuf) -> Self {
        Self { program, ..self }
    }

    fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command
            .env("MENAGERIE_SERVER", &self.server)
            .env("MENAGERIE_TOKEN", &self.token)
            .env_remove("MENAGERIE_LANGUAGE");
        command
    }

    /// Runs the command. Returns the exit code with stdout on success, and with stderr otherwise.
    pub async fn run(&self, arguments: &[&str]) -> (i32, String) {
        self.run_until(arguments, std::future::pending()).await
    }

    /// Like [`Self::run`], but presses Ctrl C once `moment` has come.
    pub async fn run_until(
        &self,
        arguments: &[&str],
        moment: impl Future<Output = ()>,
    ) -> (i32, String) {
        let mut command = tokio::process::Command::from(self.command(&self.program));
        command.args(arguments).stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let child = command.kill_on_drop(true).spawn().unwrap();
        let id = child.id().unwrap().to_string();
        let interrupt = async {
            moment.await;
            Command::new("kill").args(["-INT", &id]).status().unwrap();
            std::future::pending().await
        };
        let output = tokio::select! {
            output = child.wait_with_output() => output.unwrap(),
            never = interrupt => never,
        };
        let text = if output.status.success() { output.stdout } else { output.stderr };
        (output.status.code().unwrap(), String::from_utf8(text).unwrap())
    }

    /// Pipes the command into `consumer`. Returns the exit code under `pipefail`, and the
    /// consumer's stdout.
    pub async fn run_piped(&self, arguments: &[&str], consumer: &str) -> (i32, String) {
        let mut command = self.command(Path::new("bash"));
        let line = format!(
            "set -o pipefail; '{}' {} | {consumer}",
            self.program.display(),
            arguments.join(" ")
        );
        let output = tokio::task::block_in_place(|| command.args(["-c", &line]).output().unwrap());
        (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
    }

    /// Starts the command in the background.
    pub fn spawn(&self, arguments: &[&str]) -> RunningCommand {
        let mut command = tokio::process::Command::from(self.command(&self.program));
        let mut child =
            command.args(arguments).stdout(Stdio::piped()).kill_on_drop(true).spawn().unwrap();
        let lines = BufReader::new(child.stdout.take().unwrap());
        RunningCommand { child, lines }
    }
}

/// A background command. It is killed when dropped.
pub struct RunningCommand {
    child: Child,
    lines: BufReader<ChildStdout>,
}

impl RunningCommand {
    pub async fn next_line(&mut self) -> String {
        let mut line = String::new();
        timeout(LINE_TIMEOUT, self.lines.read_line(&mut line))
            .await
            .expect("the command prints a line")
            .unwrap();
        line
    }

    /// Waits for the command to exit, and returns its exit code.
    pub async fn wait(mut self) -> i32 {
        timeout(EXIT_TIMEOUT, self.child.wait())
            .await
            .expect("the command exits")
            .unwrap()
            .code()
            .unwrap()
    }
}

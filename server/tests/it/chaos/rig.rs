//! Menagerie, a Postgres of its own and three members as plain processes, with their faults.

mod target;

use std::{net::SocketAddr, path::Path, time::Duration};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use sqlx::{Connection, Executor, PgConnection};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

pub use self::target::Target;
use crate::support::{
    environment::repository,
    loopback::ServerConfig,
    machines::{Machines, allow, save_address},
    operations::wait_until,
    process::{ServerProcess, free_address},
    test_server::{TestServer, config},
    users::{ApiClient, api_client},
};

pub const NAME: &str = "by_address/vm/zk";
pub const ENSEMBLE: &str = "/ensembles/by_address/vm/zk";
const MEMBERS: u8 = 3;
const TIMEOUT: Duration = Duration::from_secs(300);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Longer than the interval at which the engine looks for a pause or an abort.
const STALL: Duration = Duration::from_millis(1_500);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    KillMenagerie,
    CrashPostgres,
    KillLeader,
    KillFollower,
    /// Kills the only member of a move's target.
    KillTarget,
    Pause,
    Abort,
}

#[derive(Clone, Copy, Debug)]
pub struct Interruption {
    pub fault: Fault,
    /// The time from the start of the write step.
    pub delay: Duration,
    /// How long Postgres or a member stays down.
    pub outage: Duration,
    /// An abort after a kill leaves writes whose outcome the operation doesn't know.
    pub aborts_afterwards: bool,
}

pub struct Request {
    pub action: &'static str,
    path: String,
    body: Value,
    /// The position of the step that writes.
    write_step: usize,
}

impl Request {
    pub fn change(action: &'static str, body: Value) -> Self {
        Self { action, path: format!("{ENSEMBLE}/znode/{action}?wait=0"), body, write_step: 1 }
    }

    pub fn restore(body: Value) -> Self {
        Self { action: "restore", path: format!("{ENSEMBLE}/restores"), body, write_step: 1 }
    }

    fn write_state<'a>(&self, operation: &'a Value) -> &'a str {
        operation["progress"][self.write_step]["state"].as_str().unwrap()
    }
}

pub struct Outcome {
    pub state: String,
    pub why: String,
    /// Whether the write step had begun before the fault, and was unfinished after it.
    pub has_landed: bool,
}

/// A Postgres that is removed when dropped. The one of the other tests must not crash.
struct Postgres {
    name: &'static str,
}

impl Postgres {
    /// Runs a verb of `postgres.sh`, and returns what it prints.
    fn run(&self, verb: &str, arguments: &[&str]) -> String {
        let mut command = std::process::Command::new(repository("end2end/local/postgres.sh"));
        let output = command.args([verb, self.name]).args(arguments).output().unwrap();
        assert!(output.status.success() || std::thread::panicking(), "{verb}: {output:?}");
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    /// Starts with an empty database, and returns its URL.
    async fn create(&self) -> String {
        self.run("down", &[]);
        self.run("up", &[]);
        let mut connection = PgConnection::connect(&self.run("url", &[])).await.unwrap();
        connection.execute("create database menagerie").await.unwrap();
        self.run("url", &["menagerie"])
    }
}

impl Drop for Postgres {
    fn drop(&mut self) {
        self.run("down", &[]);
    }
}

pub struct Rig {
    pub editor: ApiClient,
    admin: ApiClient,
    process: Option<ServerProcess>,
    listen: SocketAddr,
    config: String,
    machines: Machines,
    target: Option<Target>,
    postgres: Postgres,
    _backups: TempDir,
}

impl Rig {
    /// With a `target`, the three members are the source of a move.
    pub async fn start(target: Option<Target>) -> Self {
        let machines = Machines::spawn(MEMBERS, |_| ServerConfig {
            version: "3.9.7".into(),
            files: Default::default(),
            // A member keeps its last 500 transactions in memory, and replays its log at a start.
            jvm_flags: vec!["-Xmx1500m".into(), "-Dzookeeper.snapSizeLimitInKb=65536".into()],
        });
        let postgres =
            Postgres { name: if target.is_some() { "chaos-moves" } else { "chaos-znodes" } };
        let database_url = postgres.create().await;
        machines.wait_until_serving().await;

        let setup = TestServer::start(config(&database_url, Vec::new())).await;
        setup.sign_in().await;
        let admin = api_client(&setup, "admin", "*").await;
        let editor = api_client(&setup, "editor", "*").await;
        allow(&admin, &machines.subnet()).await;
        let address = json!({ "connectString": machines.connect_string() });
        let (status, saved) = save_address(&admin, "zk", &address).await;
        assert_eq!(status, 200, "{saved}");
        drop(setup);

        let (listen, backups) = (free_address(), tempfile::tempdir().unwrap());
        let config = format!(
            "listen = '{listen}'
             database_url = '{database_url}'
             encryption_key = 'a key for tests, as long as it must be'
             probe = {{ survey_interval_s = 0, canary_interval_s = 0 }}
             operation = {{ lease_s = 4 }}
             limits = {{ per_second = 1000, burst = 10000 }}
             znodes = {{ measure_daily = false }}
             log = {{ format = 'text', filter = 'warn' }}
             [backup]
             folder = '{}'
             exact = {{ key = 'a key for backups, as long as it must be' }}
             {}",
            backups.path().display(),
            target.as_ref().map(Target::to_config).unwrap_or_default()
        );
        let mut rig = Self {
            editor,
            admin,
            process: None,
            listen,
            config,
            machines,
            target,
            postgres,
            _backups: backups,
        };
        rig.restart_menagerie().await;
        rig.wait_until_ready().await;
        rig
    }

    pub fn connect_string(&self) -> String {
        self.machines.connect_string()
    }

    /// Takes a portable backup, and returns its time.
    pub async fn back_up(&self) -> String {
        let path = format!("{ENSEMBLE}/backups");
        let mut backup = Value::Null;
        // The scheduled one may be in the way.
        wait_until("a backup starts", 60, async || {
            backup = self.admin.post(&path, &json!({})).await.1;
            backup["state"] == "running"
        })
        .await;
        wait_until("the backup is complete", 60, async || {
            let listed = self.admin.get(&path).await.1;
            let is_complete = |item: &Value| item["at"] == backup["at"] && item["complete"] == true;
            listed["items"].as_array().unwrap().iter().any(is_complete)
        })
        .await;
        backup["at"].as_str().unwrap().to_owned()
    }

    /// Returns the number of the last change at or below a path.
    pub async fn last_change(&self, path: &str) -> Option<i64> {
        let changes = get(&self.editor, &format!("{ENSEMBLE}/znode/changes?path={path}")).await;
        changes["items"][0]["number"].as_i64()
    }

    /// Sends a request, interrupts its operation, and follows that to its end.
    pub async fn run(&mut self, request: &Request, interruption: Option<Interruption>) -> Outcome {
        let (status, response) = post(self.client(request), &request.path, &request.body).await;
        let id = match status {
            // It has fitted into one transaction.
            200 => {
                return Outcome {
                    state: "succeeded".into(),
                    why: String::new(),
                    has_landed: false,
                };
            }
            201 => &response["operation"],
            202 => &response["id"],
            _ => panic!("the {} was refused: {response}", request.action),
        };
        self.follow(request, &format!("/operations/{}", id.as_str().unwrap()), interruption).await
    }

    async fn follow(
        &mut self,
        request: &Request,
        url: &str,
        interruption: Option<Interruption>,
    ) -> Outcome {
        let has_landed = match interruption {
            Some(interruption) => self.interrupt(request, url, interruption).await,
            None => false,
        };
        loop {
            let operation = self.wait_for(request, url, has_stopped).await;
            if operation["state"] != "paused" {
                self.wait_until_ready().await;
                let text = |key: &str| operation[key].as_str().unwrap_or_default().to_owned();
                return Outcome { state: text("state"), why: text("why"), has_landed };
            }
            assert!(operation["why"].is_null(), "it has paused itself: {operation}");
            self.control(request, url, "continue").await;
            self.wait_for(request, url, |operation| operation["state"] != "paused").await;
        }
    }

    /// Returns whether the fault has landed during the write step. Restarts what it has killed.
    async fn interrupt(&mut self, request: &Request, url: &str, plan: Interruption) -> bool {
        let victim = match plan.fault {
            Fault::KillFollower => self.find_member("follower").await,
            _ => self.find_member("leader").await,
        };
        let has_begun = |operation: &Value| {
            request.write_state(operation) != "waiting" || has_stopped(operation)
        };
        let before = self.wait_for(request, url, has_begun).await;
        sleep(plan.delay).await;
        match plan.fault {
            Fault::KillMenagerie => self.restart_menagerie().await,
            Fault::CrashPostgres => {
                self.postgres.run("crash", &[]);
                sleep(plan.outage).await;
                self.postgres.run("start", &[]);
            }
            Fault::KillLeader | Fault::KillFollower => self.machines.kill(victim),
            Fault::KillTarget => self.target().kill().await,
            Fault::Pause | Fault::Abort => {
                let written = match &self.target {
                    Some(target) => target.pid_file(),
                    None => self.machines.data_folder(victim).with_file_name("pid"),
                };
                // Without a stall, the step could end before the engine has seen the request.
                signal(&written, Signal::STOP);
                let control = if plan.fault == Fault::Pause { "pause" } else { "abort" };
                self.control(request, url, control).await;
                sleep(STALL).await;
                signal(&written, Signal::CONT);
                self.wait_for(request, url, has_stopped).await;
            }
        }
        let after = get(self.client(request), url).await;
        if plan.aborts_afterwards {
            self.control(request, url, "abort").await;
        }
        if matches!(plan.fault, Fault::KillLeader | Fault::KillFollower) {
            sleep(plan.outage).await;
            self.machines.restart(victim);
        }
        request.write_state(&before) == "running" && request.write_state(&after) != "done"
    }

    fn client(&self, request: &Request) -> &ApiClient {
        if matches!(request.action, "restore" | "copy_move") { &self.admin } else { &self.editor }
    }

    async fn control(&self, request: &Request, url: &str, control: &str) {
        let path = format!("{url}/{control}");
        let (status, response) = post(self.client(request), &path, &json!({})).await;
        // The operation may have ended meanwhile.
        assert!(matches!(status, 202 | 409), "{response}");
    }

    /// Returns the operation as soon as it meets the condition.
    async fn wait_for(
        &self,
        request: &Request,
        url: &str,
        is_met: impl Fn(&Value) -> bool,
    ) -> Value {
        let mut operation = Value::Null;
        let polling = async {
            loop {
                operation = get(self.client(request), url).await;
                if is_met(&operation) {
                    break;
                }
                // Only the start of the write step needs a prompt reaction.
                let is_early = request.write_state(&operation) == "waiting";
                sleep(if is_early { POLL_INTERVAL } else { 10 * POLL_INTERVAL }).await;
            }
        };
        let result = timeout(TIMEOUT, polling).await;
        assert!(result.is_ok(), "the operation is stuck: {operation}");
        operation
    }

    async fn wait_until_ready(&self) {
        self.machines.wait_until_serving().await;
        get(&self.editor, &format!("{ENSEMBLE}/znode?path=/")).await;
        if let Some(target) = &self.target {
            target.wait_until_serving(&self.admin).await;
        }
    }

    /// Kills the process, if there is one, and starts another.
    async fn restart_menagerie(&mut self) {
        drop(self.process.take());
        let process = ServerProcess::start_prepared(self.listen, &self.config, |command| command);
        // New clients have no connections to the old process.
        let url = format!("http://{}", process.address().await);
        self.admin = self.admin.with_url(&url);
        self.editor = self.editor.with_url(&url);
        self.process = Some(process);
    }

    async fn find_member(&self, mode: &str) -> u8 {
        for ordinal in 0..MEMBERS {
            if self.machines.mode(ordinal).await.as_deref() == Some(mode) {
                return ordinal;
            }
        }
        panic!("the ensemble has no {mode}");
    }
}

fn signal(pid_file: &Path, signal: Signal) {
    let pid = std::fs::read_to_string(pid_file).unwrap().parse().unwrap();
    kill_process(Pid::from_raw(pid).unwrap(), signal).unwrap();
}

fn has_stopped(operation: &Value) -> bool {
    operation["state"] == "paused" || !operation["endedAt"].is_null()
}

/// Repeats a read until Menagerie has recovered enough to answer it.
async fn get(client: &ApiClient, path: &str) -> Value {
    let mut response = (0, Value::Null);
    wait_until(&format!("{path} can be read"), 60, async || {
        response = client.get(path).await;
        response.0 == 200
    })
    .await;
    response.1
}

/// Repeats a request while Menagerie says that it lacks Postgres or the ensemble.
async fn post(client: &ApiClient, path: &str, body: &Value) -> (u16, Value) {
    let mut response = (0, Value::Null);
    wait_until(&format!("{path} is available"), 60, async || {
        response = client.post(path, body).await;
        !matches!(response.0, 502..=504)
    })
    .await;
    response
}

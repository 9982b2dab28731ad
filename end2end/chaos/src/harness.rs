//! The state shared by all tasks of a run.

use std::{
    collections::BTreeMap,
    sync::Arc,
    time::{Duration, Instant},
};

use kube::{
    Client, Config,
    config::{KubeConfigOptions, Kubeconfig},
};
use parking_lot::Mutex;

use crate::{
    ChaosResult,
    arguments::Arguments,
    event_log::EventLog,
    fault_gate::FaultGate,
    invariants::Records,
    monitor::{ApiWrite, Monitor},
    node::Node,
    replica::{Replica, ReplicaPaths},
    rest::{RestClient, create_token},
    stats::Stats,
};

pub struct Harness {
    pub args: Arguments,
    pub log: EventLog,
    pub stats: Stats,
    pub fault_gate: FaultGate,
    pub node: Node,
    pub replicas: [Replica; 2],
    pub rest: RestClient,
    pub monitor: Monitor,
    pub records: Records,
    /// The current activity of each ensemble, by namespace.
    pub activities: Mutex<BTreeMap<String, Activity>>,
    /// All writes to the run's namespaces.
    pub api_writes: Mutex<Vec<ApiWrite>>,
    /// Held while API requests are stalled or a member is taken down, because together they would
    /// be two faults at once.
    pub fault_lock: tokio::sync::Mutex<()>,
    started: Instant,
}

/// The operation that an ensemble is undergoing.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    /// The ensemble's label in the log.
    pub ensemble: &'static str,
    /// The operation's sequence number.
    pub number: u32,
    /// The action in progress, or empty between operations.
    pub action: &'static str,
    /// Whether member faults may be injected now.
    pub allows_faults: bool,
}

impl Harness {
    /// Starts both replicas, the monitor and the invariant checks.
    pub async fn start(args: Arguments) -> ChaosResult<Arc<Self>> {
        let log = EventLog::new(args.seed, &args.log)?;
        let paths = ReplicaPaths {
            program: &args.panel,
            kubeconfig: &args.panel_kubeconfig,
            postgres: &args.postgres,
            folder: &args.folder,
            password: &args.password_file,
        };
        let replicas = [Replica::new("a", &paths).await?, Replica::new("b", &paths).await?];
        replicas[0].start()?;
        let token = create_token(&replicas[0].url, &args.password_file).await?;
        replicas[1].start()?;
        let rest =
            RestClient::new(replicas.iter().map(|replica| replica.url.clone()).collect(), token)?;
        let config = Config::from_custom_kubeconfig(
            Kubeconfig::read_from(&args.kubeconfig)?,
            &KubeConfigOptions::default(),
        )
        .await?;
        let (monitor, api_writes) = Monitor::start(
            Client::try_from(config)?,
            args.kubeconfig.with_file_name("log").join("audit.jsonl"),
        );
        let harness = Arc::new(Self {
            node: Node::new(args.node_script.clone(), args.node.clone()),
            records: Records::open(&args.postgres)?,
            args,
            log,
            stats: Stats::default(),
            fault_gate: FaultGate::default(),
            replicas,
            rest,
            monitor,
            activities: Mutex::default(),
            api_writes: Mutex::default(),
            fault_lock: tokio::sync::Mutex::default(),
            started: Instant::now(),
        });
        tokio::spawn(crate::invariants::watch(harness.clone(), api_writes));
        Ok(harness)
    }

    /// Returns whether to start another operation.
    pub fn should_continue(&self) -> bool {
        let counts = self.stats.counts();
        let is_done = counts.ended >= self.args.operations && counts.kills >= self.args.kills;
        !is_done
            && self
                .args
                .minutes
                .is_none_or(|minutes| self.started.elapsed() < Duration::from_secs(60 * minutes))
    }

    pub fn activity(&self, namespace: &str) -> Activity {
        self.activities.lock().get(namespace).cloned().unwrap_or_default()
    }

    /// Returns whether the members themselves report that every pod is serving and that the pods
    /// are exactly the voters.
    pub fn is_healthy(&self, namespace: &str) -> bool {
        self.monitor.with(|timeline| timeline.is_healthy(namespace, crate::clock::Timestamp::now()))
    }
}

//! The state shared by all tasks of a run.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use kube::{
    Client, Config,
    config::{KubeConfigOptions, Kubeconfig},
};

use crate::{
    Outcome,
    arguments::Play,
    calm::Calm,
    eyes::{Act, Eyes},
    judge::Records,
    node::Node,
    panel::{Parts, Replica, token},
    rest::Rest,
    story::{Story, held},
    tally::Tally,
};

pub struct Site {
    pub play: Play,
    pub story: Story,
    pub tally: Tally,
    pub calm: Calm,
    pub node: Node,
    pub replicas: [Replica; 2],
    pub rest: Rest,
    pub eyes: Eyes,
    pub records: Records,
    /// The current activity of each ensemble, by namespace.
    pub stages: Mutex<BTreeMap<String, Stage>>,
    /// All writes to the run's namespaces.
    pub acts: Mutex<Vec<Act>>,
    /// Held while API requests are stalled or a member is taken down, because together they would be two faults at once.
    pub apart: tokio::sync::Mutex<()>,
    began: Instant,
}

/// The operation that an ensemble is undergoing.
#[derive(Clone, Debug, Default)]
pub struct Stage {
    /// The ensemble's label in the log.
    pub ensemble: &'static str,
    /// The operation's sequence number.
    pub number: u32,
    /// The action in progress, or empty between operations.
    pub deed: &'static str,
    /// Whether member faults may be injected now.
    pub exposed: bool,
}

impl Site {
    /// Starts both replicas, the monitor and the invariant checks.
    pub async fn open(play: Play) -> Outcome<Arc<Self>> {
        let story = Story::new(play.seed, &play.log)?;
        let parts = Parts {
            program: &play.panel,
            kubeconfig: &play.panel_kubeconfig,
            postgres: &play.postgres,
            folder: &play.folder,
            password: &play.password_file,
        };
        let replicas = [Replica::new("a", &parts).await?, Replica::new("b", &parts).await?];
        replicas[0].start()?;
        let token = token(&replicas[0].url, &play.password_file).await?;
        replicas[1].start()?;
        let rest = Rest::new(replicas.iter().map(|replica| replica.url.clone()).collect(), token)?;
        let access = Config::from_custom_kubeconfig(Kubeconfig::read_from(&play.kubeconfig)?, &KubeConfigOptions::default()).await?;
        let (eyes, told) = Eyes::open(Client::try_from(access)?, play.kubeconfig.with_file_name("log").join("audit.jsonl"));
        let site = Arc::new(Self {
            node: Node::new(play.node_script.clone(), play.node.clone()),
            records: Records::open(&play.postgres)?,
            play,
            story,
            tally: Tally::default(),
            calm: Calm::default(),
            replicas,
            rest,
            eyes,
            stages: Mutex::default(),
            acts: Mutex::default(),
            apart: tokio::sync::Mutex::default(),
            began: Instant::now(),
        });
        tokio::spawn(crate::judge::watch(site.clone(), told));
        Ok(site)
    }

    /// Returns whether to start another operation.
    pub fn goes_on(&self) -> bool {
        let counts = self.tally.counts();
        let enough = counts.ended >= self.play.operations && counts.kills >= self.play.kills;
        !enough && self.play.minutes.is_none_or(|minutes| self.began.elapsed() < Duration::from_secs(60 * minutes))
    }

    pub fn stage(&self, namespace: &str) -> Stage {
        held(&self.stages).get(namespace).cloned().unwrap_or_default()
    }

    /// Returns whether the members themselves report that every pod is serving and that the pods are exactly the voters.
    pub fn is_well(&self, namespace: &str) -> bool {
        self.eyes.with(|seen| seen.is_well(namespace, crate::clock::At::now()))
    }
}

//! Drives one ensemble as a user would: requests one operation at a time, and checks the ensemble after each.

mod ask;
mod deed;
mod follow;
mod kind;
mod settle;
mod way_out;

use std::{sync::Arc, time::Duration};

use ask::Asked;
use deed::Deed;
pub use kind::Kind;
use tokio::time::sleep;

use crate::{
    Outcome,
    clients::Clients,
    dice::Dice,
    site::{Site, Stage},
    story::held,
};

pub struct Player {
    site: Arc<Site>,
    kind: Kind,
    /// The name used in the log and in namespace names.
    word: &'static str,
    /// The number of namespaces that this runner has created.
    generation: u32,
    number: u32,
    namespace: String,
    clients: Option<Clients>,
    /// This field and the next five are the state that a user expects after the last successful operation.
    there: bool,
    stopped: bool,
    size: u16,
    version: &'static str,
    heap: u16,
    connections: u16,
    last: Option<Deed>,
    /// Whether a plan warned that this ZooKeeper release loses writes when members restart.
    is_told: bool,
}

/// Runs operations until the test is done. `instance` numbers the ensembles of one kind, starting at 1.
pub async fn live(site: Arc<Site>, kind: Kind, which: u16) {
    let mut player = Player::new(site, kind, which);
    while player.site.goes_on() {
        player.number += 1;
        if let Err(error) = player.turn().await {
            player.site.story.say(player.word, format!("could not continue: {error}"));
            sleep(Duration::from_secs(3)).await;
        }
    }
    player.leave().await;
}

impl Player {
    fn new(site: Arc<Site>, kind: Kind, which: u16) -> Self {
        let namespace = String::new();
        let (size, version) = (3, kind.first_version());
        Self {
            site,
            kind,
            // The leak is bounded, because runners are created only at startup.
            word: if which == 1 { kind.word() } else { format!("{}{which}", kind.word()).leak() },
            generation: 0,
            number: 0,
            namespace,
            clients: None,
            there: false,
            stopped: false,
            size,
            version,
            heap: 96,
            connections: 60,
            last: None,
            is_told: false,
        }
    }

    /// Runs one operation and the checks that follow it.
    async fn turn(&mut self) -> Outcome {
        if self.namespace.is_empty() {
            self.begin()?;
            // An ensemble created outside Menagerie must be up before its first operation.
            self.settle().await?;
        }
        let mut dice = Dice::of(self.site.play.seed, self.word, self.number);
        let deed = self.next(&mut dice);
        self.stage(deed.word(), false);
        match self.ask(&deed).await {
            Asked::Begun(id) => {
                self.last = Some(deed);
                // No member faults during create, delete, stop or start: there is either nothing to lose, or everything.
                self.stage(deed.word(), !matches!(deed, Deed::Create | Deed::Delete { .. } | Deed::Stop | Deed::Start));
                let state = self.follow(&id, &deed, follow::whim(&mut dice)).await?;
                self.became(&deed, &state).await?;
            }
            Asked::Blocked(why) => {
                // An aborted start may have started the ensemble anyway.
                self.stopped &= deed != Deed::Start || !why.contains("It is not stopped");
                self.site.tally.blocked(self.kind.word(), deed.word(), &why);
                self.site.story.tell(self.word, format!("{deed:?} is blocked: {why}"));
                sleep(Duration::from_secs(1)).await;
            }
        }
        self.stage("", false);
        self.settle().await
    }

    fn next(&self, dice: &mut Dice) -> Deed {
        match (self.there, self.stopped) {
            (false, _) => Deed::Create,
            (true, true) => Deed::Start,
            (true, false) => self.kind.deed(self, dice),
        }
    }

    fn stage(&self, deed: &'static str, exposed: bool) {
        let stage = Stage { ensemble: self.word, number: self.number, deed, exposed };
        held(&self.site.stages).insert(self.namespace.clone(), stage);
    }

    /// Creates a new namespace and, for `Kind::Others`, the ensemble in it.
    fn begin(&mut self) -> Outcome {
        self.generation += 1;
        self.namespace = format!("{}{}-{}", crate::eyes::PREFIX, self.word, self.generation);
        (self.there, self.stopped, self.size, self.version) = (false, false, 3, self.kind.first_version());
        (self.heap, self.connections) = (96, 60);
        self.site.node.kubectl(&format!("create namespace {}", self.namespace))?;
        if self.kind == Kind::Others {
            self.make_by_hand()?;
        }
        Ok(())
    }

    fn make_by_hand(&mut self) -> Outcome {
        let objects = include_str!("../others.yaml").replace("NAMESPACE", &self.namespace);
        self.site.node.kubectl_with("apply -f -", &objects)?;
        self.there = true;
        Ok(())
    }

    /// Deletes the namespace, so that the next operation starts with a new ensemble.
    fn renew(&mut self) -> Outcome {
        self.forget_clients();
        self.is_told = false;
        held(&self.site.stages).remove(&self.namespace);
        let namespace = std::mem::take(&mut self.namespace);
        self.site.node.kubectl(&format!("delete namespace {namespace} --wait=false")).map(drop)
    }

    fn forget_clients(&mut self) {
        if let Some(clients) = self.clients.take() {
            self.site.tally.writes(clients.accepted());
        }
    }

    async fn leave(&mut self) {
        if let Err(error) = self.settle().await {
            self.site.story.say(self.word, format!("could not run the final check: {error}"));
        }
        self.forget_clients();
    }
}

//! One poll of one member, which sends the due commands in sequence.

mod admin;
mod conf;
mod mntr;
mod srvr;

use std::time::Duration;

use menagerie_core::observed::Mode;
use menagerie_kubernetes::{DoorError, Place};
use menagerie_model::EnsembleName;
use menagerie_zookeeper::tls;
use tokio::time::{Instant, timeout};

use super::{
    Prober,
    kept::{Kept, Room},
    meter::{Meter, Metered},
    open::Stream,
};

/// One in this many polls goes to the client port, even when polls are postponed.
const POLLS_FOR_ONE_PLAIN: u32 = 15;

/// The member to poll and the commands to send.
pub struct Visit {
    pub name: EnsembleName,
    /// The pod's UID, under which the response is stored.
    pub uid: String,
    /// The container's restart count.
    pub restarts: u32,
    /// Whether the member led at its last poll. The voting view is requested from the leader, or from any member while no leader is known.
    pub leads: bool,
    pub place: Place,
    pub admin_port: Option<u16>,
    /// Whether the server logs a line for each command on the client port. Servers set up by Menagerie don't.
    pub logs: bool,
    pub srvr: bool,
    pub mntr: bool,
    pub conf: bool,
    pub due_at: Instant,
    /// How long the poll was postponed because the ensemble is calm.
    pub slack: Duration,
    /// The AdminServer connection that the previous poll left open.
    pub kept: Option<Kept>,
}

/// The result of a poll.
pub struct Report {
    /// The poll, including the connection that it leaves open.
    pub visit: Visit,
    /// The mode that the member reported.
    pub mode: Option<Mode>,
    pub told_conf: bool,
    /// Whether the ensemble was calm and the member reported no change.
    pub was_routine: bool,
    pub requests: u32,
}

/// A poll in progress.
struct Visiting<'a> {
    visit: Visit,
    prober: &'a Prober,
    room: &'a Room,
    meter: &'a Meter,
    limit: Duration,
    is_routine: bool,
}

impl Visit {
    /// Sends the due commands, and passes the responses to the fleet state.
    pub async fn pay(self, prober: &Prober, room: &Room) -> Report {
        let (meter, limit) = (Meter::default(), Duration::from_millis(prober.config.timeout_ms));
        let is_routine = prober.present.is_calm(&self.name, prober.clock.now());
        let mut visiting = Visiting { visit: self, prober, room, meter: &meter, limit, is_routine };
        let mode = if visiting.visit.srvr { visiting.learn_srvr().await } else { None };
        if visiting.visit.mntr {
            Box::pin(visiting.learn_mntr()).await;
        }
        let told_conf = visiting.visit.conf && Box::pin(visiting.learn_conf()).await;
        let (Visiting { visit, is_routine, .. }, traffic) = (visiting, meter.read());
        prober.present.costs.add(&visit.name, traffic, prober.clock.now());
        Report { visit, mode, told_conf, was_routine: is_routine, requests: traffic.requests }
    }
}

impl<'a> Visiting<'a> {
    /// Connects to the client port, for one command.
    async fn open_client_port(&mut self) -> Result<Metered<'a, Stream>, DoorError> {
        let Visit { name, place, uid, .. } = &self.visit;
        if let Some(cause) = self.recent_tls_failure() {
            return Err(DoorError::NoWay(cause));
        }
        let port = self.prober.present.tls_port(name, &place.pod, uid).unwrap_or(place.port);
        let mut stream = self.open(port).await?;
        if self.is_tls_only() {
            let handshake = timeout(self.limit, tls::connect(stream, (self.prober.certificates)(&self.visit.name))).await;
            let secured = handshake.map_err(|_| DoorError::Silent)?;
            stream = Box::new(secured.map_err(|error| DoorError::NoWay(format!("its client port speaks only TLS: {error}")))?);
        }
        Ok(self.meter.on(stream))
    }

    async fn open(&mut self, port: u16) -> Result<Stream, DoorError> {
        let place = Place { port, ..self.visit.place.clone() };
        timeout(self.limit, (self.prober.open)(self.visit.name.cluster.clone(), place)).await.unwrap_or(Err(DoorError::Silent))
    }

    fn recent_tls_failure(&self) -> Option<String> {
        self.prober.present.recent_tls_failure(&self.visit.name, &self.visit.place.pod, &self.visit.uid, self.prober.clock.now())
    }

    fn is_tls_only(&self) -> bool {
        self.prober.present.is_tls_only(&self.visit.name, &self.visit.place.pod, &self.visit.uid)
    }

    /// Returns whether to query the AdminServer instead of the client port.
    ///
    /// On the client port, each command needs a new connection and usually logs a line ("Processing srvr command from …"), thousands a day.
    fn is_quiet(&self) -> bool {
        let Visit { name, place, uid, logs, slack, .. } = &self.visit;
        let longer = *slack * POLLS_FOR_ONE_PLAIN;
        (*logs || self.is_routine) && self.prober.present.may_be_quiet(name, &place.pod, uid, longer, self.prober.clock.now())
    }

    fn fold(&self) {
        self.prober.present.fold(&self.visit.name, self.prober.clock.now());
    }
}

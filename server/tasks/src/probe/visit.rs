//! One visit to one member: the questions that are due, one after the other.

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

/// Of so many polls one goes to the client port, also when they are put off.
const POLLS_FOR_ONE_PLAIN: u32 = 15;

/// What to ask of whom.
pub struct Visit {
    pub name: EnsembleName,
    /// The pod's uid: an answer is kept under it.
    pub uid: String,
    /// How often its container had been restarted.
    pub restarts: u32,
    /// Whether the member led when last asked. The voting view is the leader's to tell, and anybody's while no leader is in sight.
    pub leads: bool,
    pub place: Place,
    pub admin_port: Option<u16>,
    /// Whether its server writes a line into its log for each question at the client port. Those that we set up do not.
    pub logs: bool,
    pub srvr: bool,
    pub mntr: bool,
    pub conf: bool,
    pub due_at: Instant,
    /// For how long it was put off because its ensemble is calm.
    pub slack: Duration,
    /// The connection to its AdminServer that the last visit left open.
    pub kept: Option<Kept>,
}

/// What was asked, and what came of it.
pub struct Report {
    /// With the connection that this one leaves open.
    pub visit: Visit,
    /// The mode that the member named.
    pub mode: Option<Mode>,
    pub told_conf: bool,
    /// Whether the ensemble was calm and the member said nothing new.
    pub was_routine: bool,
    pub requests: u32,
}

/// A visit under way.
struct Visiting<'a> {
    visit: Visit,
    prober: &'a Prober,
    room: &'a Room,
    meter: &'a Meter,
    /// For one answer.
    limit: Duration,
    is_routine: bool,
}

impl Visit {
    /// Asks, and hands what was learnt to `live`.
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
    /// A connection to the client port, for one question.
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

    /// Whether the AdminServer may answer for the client port. There each question needs a new connection, and mostly leaves a line in the log
    /// ("Processing srvr command from …"), thousands a day.
    fn is_quiet(&self) -> bool {
        let Visit { name, place, uid, logs, slack, .. } = &self.visit;
        let longer = *slack * POLLS_FOR_ONE_PLAIN;
        (*logs || self.is_routine) && self.prober.present.may_be_quiet(name, &place.pod, uid, longer, self.prober.clock.now())
    }

    fn fold(&self) {
        self.prober.present.fold(&self.visit.name, self.prober.clock.now());
    }
}

//! One poll of one member, which sends the due commands in sequence.
//!
//! # Invariants
//!
//! - A server that logs every four-letter command is polled often at its client port only while it
//!   isn't serving, provided that it has an AdminServer.

mod admin;
mod conf;
mod mntr;
mod srvr;

use std::time::Duration;

use menagerie_core::observed::Mode;
use menagerie_kubernetes::{ConnectError, PodPort};
use menagerie_model::{EnsembleName, Uid};
use menagerie_zookeeper::tls;
use tokio::time::{Instant, timeout};

use super::{
    Prober,
    keep_alive::{ConnectionBudget, IdleConnection},
    meter::{Meter, Metered},
    open::Stream,
};

/// One in this many polls goes to the client port, even when polls are postponed.
const POLLS_PER_CLIENT_PORT_POLL: u32 = 15;

/// The member to poll and the commands to send.
pub struct Poll {
    pub name: EnsembleName,
    /// The pod's UID, under which the response is stored.
    pub uid: Uid,
    /// The container's restart count.
    pub restarts: u32,
    /// Whether the member led at its last poll. The voting view is requested from the leader, or
    /// from any member while no leader is known.
    pub is_leader: bool,
    pub target: PodPort,
    pub admin_port: Option<u16>,
    /// Whether the server logs a line for each command on the client port. Servers set up by
    /// Menagerie don't.
    pub logs_commands: bool,
    pub srvr: bool,
    pub mntr: bool,
    pub conf: bool,
    pub due_at: Instant,
    /// How long the poll was postponed because the ensemble is calm.
    pub slack: Duration,
    /// The AdminServer connection that the previous poll left open.
    pub connection: Option<IdleConnection>,
}

/// The result of a poll.
pub struct Report {
    /// The poll, including the connection that it leaves open.
    pub poll: Poll,
    /// The mode that the member reported.
    pub mode: Option<Mode>,
    pub has_conf: bool,
    /// Whether `mntr` was so much work for the member that it should be sent less often.
    pub was_mntr_costly: bool,
    /// Whether the ensemble was calm and the member reported no change.
    pub was_routine: bool,
    pub requests: u32,
}

/// A poll in progress.
struct ActivePoll<'a> {
    poll: Poll,
    prober: &'a Prober,
    budget: &'a ConnectionBudget,
    meter: &'a Meter,
    request_timeout: Duration,
    is_routine: bool,
}

impl Poll {
    /// Sends the due commands, and passes the responses to the fleet state.
    pub async fn run(self, prober: &Prober, budget: &ConnectionBudget) -> Report {
        let meter = Meter::default();
        let request_timeout = Duration::from_millis(prober.config.timeout_ms);
        let is_routine = prober.state.is_calm(&self.name, prober.clock.now());
        let mut active =
            ActivePoll { poll: self, prober, budget, meter: &meter, request_timeout, is_routine };
        let mode = if active.poll.srvr { active.poll_srvr().await } else { None };
        let was_mntr_costly = active.poll.mntr && Box::pin(active.poll_mntr()).await;
        let has_conf = active.poll.conf && Box::pin(active.poll_conf()).await;
        let ActivePoll { poll, is_routine, .. } = active;
        let traffic = meter.read();
        prober.state.costs.add(&poll.name, traffic, prober.clock.now());
        Report {
            poll,
            mode,
            has_conf,
            was_mntr_costly,
            was_routine: is_routine,
            requests: traffic.requests,
        }
    }
}

impl<'a> ActivePoll<'a> {
    /// Connects to the client port, for one command.
    async fn open_client_port(&mut self) -> Result<Metered<'a, Stream>, ConnectError> {
        let Poll { name, target, uid, .. } = &self.poll;
        if let Some(cause) = self.recent_tls_failure() {
            return Err(ConnectError::NoRoute(cause));
        }
        let port = self.prober.state.tls_port(name, &target.pod, uid).unwrap_or(target.port);
        let mut stream = self.open(port).await?;
        if self.is_tls_only() {
            let handshake = timeout(
                self.request_timeout,
                tls::connect(stream, (self.prober.certificates)(&self.poll.name)),
            )
            .await;
            let secured = handshake.map_err(|_| ConnectError::TimedOut)?;
            stream = Box::new(secured.map_err(|error| {
                ConnectError::NoRoute(format!("its client port speaks only TLS: {error}"))
            })?);
        }
        Ok(self.meter.track_new(stream))
    }

    async fn open(&mut self, port: u16) -> Result<Stream, ConnectError> {
        let target = PodPort { port, ..self.poll.target.clone() };
        timeout(
            self.request_timeout,
            (self.prober.connector)(self.poll.name.cluster.clone(), target),
        )
        .await
        .unwrap_or(Err(ConnectError::TimedOut))
    }

    fn recent_tls_failure(&self) -> Option<String> {
        self.prober.state.recent_tls_failure(
            &self.poll.name,
            &self.poll.target.pod,
            &self.poll.uid,
            self.prober.clock.now(),
        )
    }

    fn is_tls_only(&self) -> bool {
        self.prober.state.is_tls_only(&self.poll.name, &self.poll.target.pod, &self.poll.uid)
    }

    /// Returns whether to query the AdminServer instead of the client port.
    ///
    /// On the client port, each command needs a new connection and usually logs a line ("Processing
    /// srvr command from …"), thousands a day.
    fn prefers_admin_server(&self) -> bool {
        let Poll { name, target, uid, logs_commands, slack, .. } = &self.poll;
        let extra_time = *slack * POLLS_PER_CLIENT_PORT_POLL;
        (*logs_commands || self.is_routine)
            && self.prober.state.can_poll_via_admin(
                name,
                &target.pod,
                uid,
                extra_time,
                self.prober.clock.now(),
            )
    }

    fn update_status(&self) {
        self.prober.state.refresh(&self.poll.name, self.prober.clock.now());
    }
}

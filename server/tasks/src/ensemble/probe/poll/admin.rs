//! Sends AdminServer requests over the keep-alive connection.

use std::time::Duration;

use futures::future::BoxFuture;
use menagerie_core::error::LogError;
use menagerie_kubernetes::MemberStream;
use menagerie_zookeeper::admin_server::AdminError;

use super::ActivePoll;

type AdminCommand<T> =
    for<'a> fn(&'a mut dyn MemberStream, Duration) -> BoxFuture<'a, Result<T, AdminError>>;

impl ActivePoll<'_> {
    pub(super) fn is_admin_unreachable(&self) -> bool {
        self.prober.state.is_admin_unreachable(
            &self.poll.name,
            &self.poll.target.pod,
            &self.poll.uid,
            self.prober.clock.now(),
        )
    }

    pub(super) fn mark_admin_unreachable(&self) {
        self.prober.state.update_probe_of(
            &self.poll.name,
            &self.poll.target.pod,
            &self.poll.uid,
            |probe| {
                probe.admin_failed_at = Some(self.prober.clock.now());
            },
        );
    }

    /// Runs a command, and keeps the connection only if the response was read completely.
    ///
    /// Reconnects if the kept connection was closed, also within a response, since that says
    /// nothing about the server's health.
    pub(super) async fn query_admin<T>(&mut self, command: AdminCommand<T>) -> Option<T> {
        if let Some(mut connection) = self.poll.connection.take() {
            match command(
                &mut self.meter.track_reused(&mut connection.stream),
                self.request_timeout,
            )
            .await
            {
                Ok(response) => {
                    self.poll.connection = Some(connection);
                    return Some(response);
                }
                Err(AdminError::Http(_) | AdminError::Body(_)) => {}
                Err(_) => return None,
            }
        }
        let mut stream = self
            .open(self.poll.admin_port?)
            .await
            .ok_or_debug("could not connect to the AdminServer")?;
        let response = command(&mut self.meter.track_new(&mut stream), self.request_timeout)
            .await
            .ok_or_debug("could not query the AdminServer")?;
        self.poll.connection = self.budget.try_keep(stream);
        Some(response)
    }
}

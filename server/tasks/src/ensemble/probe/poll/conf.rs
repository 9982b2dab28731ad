//! Reads a member's running configuration, once after each server start.

use menagerie_core::{error::LogError, observed::RunningConfig};
use menagerie_zookeeper::{admin_server, four_letter};

use super::ActivePoll;

impl ActivePoll<'_> {
    /// Returns whether the member reported its configuration.
    pub(super) async fn poll_conf(&mut self) -> bool {
        let Some(conf) = self.query_conf().await else { return false };
        self.prober.state.update_probe_of(
            &self.poll.name,
            &self.poll.target.pod,
            &self.poll.uid,
            |probe| {
                probe.conf = Some(conf);
            },
        );
        self.prober.state.refresh(&self.poll.name, self.prober.clock.now());
        true
    }

    async fn query_conf(&mut self) -> Option<RunningConfig> {
        if let Some(stream) =
            self.open_client_port().await.ok_or_debug("could not connect for `conf`")
            && let Some(Some(conf)) = four_letter::conf(stream, self.request_timeout)
                .await
                .ok_or_debug("could not run `conf`")
        {
            return Some(conf);
        }
        self.query_admin(|stream, limit| Box::pin(admin_server::conf(stream, limit))).await?
    }
}

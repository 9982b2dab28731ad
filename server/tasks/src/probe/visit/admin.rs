//! Sends AdminServer requests over the keep-alive connection.

use std::time::Duration;

use futures::future::BoxFuture;
use menagerie_kubernetes::MemberStream;
use menagerie_zookeeper::admin_server::AdminError;

use super::Visiting;

type Question<T> = for<'a> fn(&'a mut dyn MemberStream, Duration) -> BoxFuture<'a, Result<T, AdminError>>;

impl Visiting<'_> {
    pub(super) fn is_admin_silent(&self) -> bool {
        self.prober.present.is_admin_silent(&self.visit.name, &self.visit.place.pod, &self.visit.uid, self.prober.clock.now())
    }

    pub(super) fn note_admin_silent(&self) {
        self.prober.present.note(&self.visit.name, &self.visit.place.pod, |memory| {
            memory.belong_to(&self.visit.uid);
            memory.admin_silent = Some(self.prober.clock.now());
        });
    }

    /// Runs a command, and keeps the connection only if the response was read completely.
    ///
    /// Reconnects if the server has closed the idle connection, since that says nothing about its health.
    pub(super) async fn ask_admin<T>(&mut self, ask: Question<T>) -> Option<T> {
        if let Some(mut kept) = self.visit.kept.take() {
            match ask(&mut self.meter.again(&mut kept.stream), self.limit).await {
                Ok(answer) => {
                    self.visit.kept = Some(kept);
                    return Some(answer);
                }
                Err(AdminError::Http(_)) => {}
                Err(_) => return None,
            }
        }
        let mut stream = self.open(self.visit.admin_port?).await.ok()?;
        let answer = ask(&mut self.meter.on(&mut stream), self.limit).await.ok()?;
        self.visit.kept = self.room.keep(stream);
        Some(answer)
    }
}

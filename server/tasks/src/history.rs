//! Records the timeline and metrics of the clusters whose lease this replica holds. Sampling never waits for Postgres; missed writes are
//! made when it is back.

mod outbox;
mod recording;

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use menagerie_core::error::Error;
use menagerie_model::timestamp::HOUR;
use menagerie_service::Services;
use tokio::{
    sync::Mutex,
    time::{sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};
use uuid::Uuid;

use self::{outbox::Outbox, recording::Recording};

/// The delay before recording starts. A new replica hasn't polled every member or read any log yet, and the missing data would look like
/// changes.
const WARM_UP: Duration = Duration::from_secs(25);
const LOOK: Duration = Duration::from_secs(2);
const WRITE: Duration = Duration::from_secs(3);
const AGE: Duration = Duration::from_secs(300);
/// The time allowed for the final writes.
const FAREWELL: Duration = Duration::from_secs(3);

/// Records history until cancelled.
pub(crate) async fn run(services: Arc<Services>, stop: CancellationToken) {
    if !services.config.history.enabled || stop.run_until_cancelled(sleep(WARM_UP)).await.is_none() {
        return;
    }
    let (holder, recording, mut outbox) = (Uuid::now_v7(), Mutex::new(Recording::default()), Outbox::default());
    let look = async {
        loop {
            sleep(LOOK).await;
            recording.lock().await.look(&services);
        }
    };
    let write = async {
        loop {
            outbox.take_from(&mut recording.lock().await.new);
            log(lease(&services, holder, &recording).await);
            log(outbox.send(&services.store).await);
            sleep(WRITE).await;
        }
    };
    let age = async {
        loop {
            log(services.store.age_history(services.clock.now()).await);
            sleep(AGE).await;
        }
    };
    stop.run_until_cancelled(futures::future::join3(look, write, age)).await;
    let mut recording = recording.into_inner();
    recording.keep_only(&[]);
    outbox.take_from(&mut recording.new);
    let farewell = async { outbox.send(&services.store).await.and(services.store.release_history(holder).await) };
    timeout(FAREWELL, farewell).await.into_iter().for_each(log);
}

/// Renews the leases and updates the set of ensembles that this replica records. While Postgres is unavailable, the set stays unchanged.
async fn lease(services: &Services, holder: Uuid, recording: &Mutex<Recording>) -> menagerie_store::Result<()> {
    let mut names = services.present.names();
    names.sort();
    let clusters: Vec<String> = names.iter().map(|name| &name.cluster).collect::<BTreeSet<_>>().into_iter().cloned().collect();
    let held = services.store.lease_history(holder, &clusters).await?;
    names.retain(|name| held.contains(&name.cluster));
    let new = recording.lock().await.keep_only(&names);
    if !new.is_empty() {
        // The previous replica's clock may be ahead.
        let last = services.store.states_before(&new, services.clock.now().plus_ms(HOUR)).await?;
        recording.lock().await.begin(new, last);
    }
    Ok(())
}

/// Logs an error. A Postgres outage is reported elsewhere, so it only gets debug level.
fn log(result: menagerie_store::Result<()>) {
    match result {
        Ok(()) => {}
        Err(error) if error.is_away() => debug!("{}", Error::from(error).chain()),
        Err(error) => warn!("{}", Error::from(error).chain()),
    }
}

//! Renews the certificates that Menagerie's CA has issued, well before they expire.

use std::{
    collections::HashMap,
    time::{Duration, Instant},
};

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{Uid, ensemble::security::CertificateSource};
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

/// How often a batch of ensembles is checked.
const POLL_INTERVAL: Duration = Duration::from_secs(10);
const BATCH_SIZE: usize = 8;
const RECHECK_INTERVAL: Duration = Duration::from_secs(3600);

/// Checks ensembles until cancelled. If two replicas renew the same certificate, either result is
/// valid.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut checked: HashMap<Uid, Instant> = HashMap::new();
    while stop.run_until_cancelled(sleep(POLL_INTERVAL)).await.is_some() {
        checked.retain(|_, at| at.elapsed() < RECHECK_INTERVAL);
        let all = services.state.all_observed().into_iter();
        let due: Vec<_> = all
            .filter(|observed| uses_own_ca(observed) && !checked.contains_key(&observed.uid))
            .take(BATCH_SIZE)
            .collect();
        for observed in due {
            checked.insert(observed.uid.clone(), Instant::now());
            let name = &observed.name;
            match services.actions().renew_certificate_if_due(name, services.clock.now()).await {
                Ok(true) => info!(ensemble.name = %name, "renewed the certificate of `{name}`"),
                Ok(false) => {}
                Err(error) => warn!(ensemble.name = %name, "{}", error.chain()),
            }
        }
    }
}

fn uses_own_ca(observed: &ObservedEnsemble) -> bool {
    observed
        .startup
        .security
        .iter()
        .flat_map(|state| state.template.trusted_sources())
        .any(|source| *source == CertificateSource::Menagerie)
}

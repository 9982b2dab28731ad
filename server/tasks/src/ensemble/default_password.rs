//! Tries the package's public default password on ensembles whose objects declare it.
//!
//! It is a finding either way, whether the password grants access or is ignored. Ensembles are
//! checked rarely, one at a time, and never with any other password.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use menagerie_core::observed::ObservedEnsemble;
use menagerie_kubernetes::DEFAULT_PASSWORD;
use menagerie_model::{
    EnsembleName,
    ensemble::{operator_problem::OperatorProblem, security::SUPER_USER},
};
use menagerie_service::Services;
use menagerie_zookeeper::login;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

/// How often to look for ensembles that are due for a check.
const POLL_INTERVAL: Duration = Duration::from_secs(10);
/// How long a result stays valid.
const RECHECK_INTERVAL: Duration = Duration::from_secs(600);

/// Checks ensembles until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut tried: HashMap<EnsembleName, Instant> = HashMap::new();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(POLL_INTERVAL) => {}
        }
        tried.retain(|_, at| at.elapsed() < RECHECK_INTERVAL);
        let due = |observed: &Arc<ObservedEnsemble>| {
            has_default_password(observed) && !tried.contains_key(&observed.name)
        };
        let due: Vec<_> = services
            .state
            .all_observed()
            .into_iter()
            .filter(due)
            .map(|observed| observed.name.clone())
            .collect();
        for name in due {
            let hosts = services.sessions().hosts_of(&name).await;
            let result = match login::is_super_password(&hosts, DEFAULT_PASSWORD).await {
                Some(true) => Some(true),
                by_digest => by_digest.max(
                    login::first_accepts_sasl(&hosts, SUPER_USER, &DEFAULT_PASSWORD.into()).await,
                ),
            };
            if let Some(grants_access) = result {
                services.state.set_default_login_works(&name, grants_access, services.clock.now());
                tried.insert(name, Instant::now());
            }
        }
    }
}

fn has_default_password(observed: &ObservedEnsemble) -> bool {
    observed
        .operator_problems
        .iter()
        .any(|(problem, _)| matches!(problem, OperatorProblem::DefaultPassword { .. }))
}

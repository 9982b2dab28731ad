//! Builds a cluster's client, and rebuilds it when the kubeconfig changes or the credentials expire or are rejected.

use std::{pin::pin, sync::Arc, time::Duration};

use k8s_openapi::jiff::{Timestamp, ToSpan};
use kube::{Client, Config};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::{NoAccess, ProgramEnd};
use tokio::time::{sleep, timeout};

use super::{Known, apart::Apart, fault, files::Files, read::read, way::Way};

const LOOK_PAUSE: Duration = Duration::from_secs(5);
/// Maximum number of poll intervals between failed attempts.
const MOST_LOOKS: u32 = 12;
/// A slower plugin is reported as hanging. It may still finish, and no second one is started meanwhile.
const PROGRAM_LIMIT: Duration = Duration::from_secs(15);

pub(super) async fn keep(config: ClusterConfig, known: Arc<Known>) {
    let mut looks = 1;
    loop {
        let mut files = Files::default();
        let way = match read(&config, &mut files).await {
            Ok(access) => open(access, &known).await,
            Err(fault) => Err(fault),
        };
        let ends = way.as_ref().ok().and_then(|way| *way.client.valid_until());
        known.has_tried(way);
        looks = until_needed(&known, &files, ends, looks).await;
    }
}

/// Waits until the client should be rebuilt, and returns the next backoff in poll intervals.
async fn until_needed(known: &Known, files: &Files, ends: Option<Timestamp>, mut looks: u32) -> u32 {
    for looked in 1.. {
        sleep(LOOK_PAUSE).await;
        if files.changed() || ends.is_some_and(|ends| Timestamp::now() + 1.minutes() > ends) {
            return 1;
        }
        match known.fault() {
            None => looks = 1,
            Some(_) if looked >= looks => break,
            Some(_) => {}
        }
    }
    (looks * 2).min(MOST_LOOKS)
}

async fn open(access: Config, known: &Known) -> Result<Way, NoAccess> {
    let Some(program) = access.auth_info.exec.as_ref().map(|exec| exec.command.clone().unwrap_or_default()) else {
        let client = Client::try_from(access).map_err(|error| fault::of_client(&error, None))?;
        return Ok(Way { client, apart: None });
    };
    let apart = Arc::new(Apart::new(program.clone()).map_err(|error| NoAccess::Unusable(error.to_string()))?);
    let mut opening = pin!(apart.run(async move { Client::try_from(access) }));
    let opened = match timeout(PROGRAM_LIMIT, &mut opening).await {
        Ok(opened) => opened,
        Err(_) => {
            known.has_tried(Err(NoAccess::Program { program: program.clone(), end: ProgramEnd::Hangs }));
            opening.await
        }
    };
    let client =
        opened.map_err(|error| NoAccess::Unusable(error.to_string()))?.map_err(|error| fault::of_client(&error, Some(&program)))?;
    Ok(Way { client, apart: Some(apart.clone()) })
}

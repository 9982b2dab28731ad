//! `menagerie check`: tests each configured component, and explains how to fix those that fail. Read-only.

use std::time::Duration;

use comfy_table::{ContentArrangement, Table, presets::NOTHING};
use futures::future::join_all;
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Config, PrometheusConfig},
    error::Error,
};
use menagerie_integrations::{company::Company, prometheus::Prometheus};
use menagerie_kubernetes::{Cluster, needs};
use menagerie_model::{Permission, action::ActionKind, ensemble::driver::DriverKind};
use menagerie_store::Store;
use tokio::time::{sleep, timeout};

use super::Report;

/// How long to wait for the first read of a cluster, and for Postgres to respond.
const PATIENCE: Duration = Duration::from_secs(20);
const LOOK: Duration = Duration::from_millis(100);

/// The result for one component.
struct Row {
    part: String,
    is_well: bool,
    said: String,
}

impl Row {
    fn of(part: impl Into<String>, found: Result<String, String>) -> Self {
        let is_well = found.is_ok();
        Self { part: part.into(), is_well, said: found.unwrap_or_else(|fault| fault) }
    }
}

pub(super) async fn all(config: &Config, store: &Store) -> Report {
    let clusters = join_all(config.clusters.iter().map(cluster));
    let (mut rows, company, clusters) = tokio::join!(database(config, store), company(config), clusters);
    rows.extend(company);
    rows.extend(backups(config).await);
    rows.extend(join_all(config.prometheus.iter().map(prometheus)).await);
    rows.extend(clusters.into_iter().flatten());
    let mut table = Table::new();
    table.load_preset(NOTHING).set_content_arrangement(ContentArrangement::Dynamic).set_header(["PART", "", "FOUND"]);
    for row in &rows {
        table.add_row([row.part.as_str(), if row.is_well { "ok" } else { "FAULT" }, row.said.as_str()]);
    }
    Report { text: table.trim_fmt(), code: u8::from(!rows.iter().all(|row| row.is_well)) }
}

async fn database(config: &Config, store: &Store) -> Vec<Row> {
    let reached = store.reach_within(PATIENCE).await.map_err(|error| Error::from(error).chain());
    let is_there = reached.is_ok();
    let mut rows = vec![Row::of("database", reached)];
    if is_there {
        rows.push(Row::of("schema", schema(store).await));
        rows.push(Row::of("users", people(config, store).await));
    }
    rows
}

async fn schema(store: &Store) -> Result<String, String> {
    let newest = Store::newest_known();
    match store.newest_applied().await.map_err(|error| Error::from(error).chain())? {
        Some(applied) if applied >= newest => Ok(format!("up to date: migration {applied} is the newest")),
        applied => Ok(format!(
            "{} migrations are missing. They run at the next start, or run `menagerie migrate` as the database owner",
            newest - applied.unwrap_or_default()
        )),
    }
}

async fn people(config: &Config, store: &Store) -> Result<String, String> {
    if store.newest_applied().await.is_ok_and(|applied| applied.is_some()) && store.has_accounts().await.unwrap_or(true) {
        return Ok("accounts exist".into());
    }
    match &config.first_admin {
        None => Ok("no users yet: the first start logs a link for creating the first administrator".into()),
        Some(first) => match first.read_password() {
            Ok(_) => Ok(format!("no users yet: the first start creates the administrator `{}`", first.name)),
            Err(error) => Err(error.to_string()),
        },
    }
}

/// Checks the OpenID Connect provider, if one is configured.
async fn company(config: &Config) -> Option<Row> {
    let issuer = &config.oidc.as_ref()?.issuer;
    let found = match Company::of(config, Clock) {
        Ok(Some(company)) => company.reach().await.map(|()| format!("{issuer} is reachable")).map_err(|fault| format!("{issuer}: {fault}")),
        Ok(None) => return None,
        Err(error) => Err(error.to_string()),
    };
    Some(Row::of("OpenID Connect", found))
}

async fn prometheus(config: &PrometheusConfig) -> Row {
    let found = match Prometheus(config).refresh(&mut Default::default(), &[]).await {
        Ok(()) => Ok("reachable".into()),
        Err(error) => Err(Error::internal("check its `url`, `matchers` and `token_file`").because(error).chain()),
    };
    Row::of(format!("Prometheus of {}", config.cluster), found)
}

async fn backups(config: &Config) -> Option<Row> {
    let tried = match menagerie_integrations::archive::of(&config.backup).transpose()? {
        Ok(archive) => archive
            .check()
            .await
            .map(|()| format!("{archive} can be written"))
            .map_err(|error| format!("{archive} can't be written: {error}")),
        Err(error) => Err(error.to_string()),
    };
    Some(Row::of("backups", tried))
}

async fn cluster(config: &ClusterConfig) -> Vec<Row> {
    let (cluster, part) = (Cluster::connect(config), format!("cluster {}", config.name));
    let settled = async {
        while !cluster.state().ready && cluster.state().no_access.is_none() {
            sleep(LOOK).await;
        }
    };
    let answered = tokio::select! {
        () = cluster.watch(Clock) => false,
        answered = timeout(PATIENCE, settled) => answered.is_ok(),
    };
    let state = cluster.state();
    if let Some(fault) = state.no_access {
        return vec![Row::of(part, Err(format!("no access: {fault}")))];
    }
    if !answered {
        return vec![Row::of(part, Err(format!("no response within {} s", PATIENCE.as_secs())))];
    }
    let reads = match state.forbidden.as_slice() {
        [] => Ok("reachable and readable".into()),
        missing => {
            Err(format!("reachable, but Menagerie lacks read permissions. Bind the role menagerie-read; missing: {}", listed(missing)))
        }
    };
    vec![Row::of(part.clone(), reads), Row::of(format!("{part}, changes"), Ok(changes(&cluster).await))]
}

/// Describes the actions allowed on a plain StatefulSet. Read-only access may be intended, so it isn't a failure.
async fn changes(cluster: &Cluster) -> String {
    let Some(lacking) = cluster.lacking().await else { return "Kubernetes did not report the permissions".into() };
    let may = |action: &ActionKind| !needs(*action, DriverKind::StatefulSet).iter().any(|need| lacking.contains(need));
    let (may, may_not): (Vec<ActionKind>, Vec<ActionKind>) = ActionKind::ALL.into_iter().partition(may);
    let names = |actions: &[ActionKind]| actions.iter().map(|action| action.key()).collect::<Vec<_>>().join(", ");
    match (may.as_slice(), may_not.as_slice()) {
        (_, []) => "all are allowed".into(),
        ([], _) => "none is allowed: ensembles are read-only. The role menagerie-act allows them".into(),
        (may, may_not) => format!("allowed: {}. Not allowed: {} (role menagerie-act)", names(may), names(may_not)),
    }
}

fn listed(permissions: &[Permission]) -> String {
    permissions.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

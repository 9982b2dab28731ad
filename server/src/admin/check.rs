//! `menagerie check`: tests each configured component, and explains how to fix those that fail.
//! Read-only.

use std::time::Duration;

use comfy_table::{ContentArrangement, Table, presets::NOTHING};
use futures::future::join_all;
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Config, PrometheusConfig},
    error::Error,
};
use menagerie_integrations::{oidc::OidcProvider, prometheus::Prometheus};
use menagerie_kubernetes::{Cluster, required_permissions};
use menagerie_model::{
    Permission,
    actions::{ActionKind, restore::EXEC},
    ensemble::driver::DriverKind,
};
use menagerie_store::Store;
use tokio::time::{sleep, timeout};

use super::Report;

/// How long to wait for the first read of a cluster, and for Postgres to respond.
const TIMEOUT: Duration = Duration::from_secs(20);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// The result for one component.
struct Row {
    component: String,
    is_ok: bool,
    message: String,
}

impl Row {
    fn new(component: impl Into<String>, result: Result<String, String>) -> Self {
        let is_ok = result.is_ok();
        Self { component: component.into(), is_ok, message: result.unwrap_or_else(|error| error) }
    }
}

pub(super) async fn run(config: &Config, store: &Store) -> Report {
    let clusters = join_all(config.clusters.iter().map(check_cluster));
    let (mut rows, oidc, clusters) =
        tokio::join!(check_database(config, store), check_oidc(config), clusters);
    rows.extend(oidc);
    rows.extend(check_backups(config).await);
    rows.extend(join_all(config.prometheus.iter().map(check_prometheus)).await);
    rows.extend(clusters.into_iter().flatten());
    let mut table = Table::new();
    table
        .load_style(NOTHING)
        .set_content_arrangement(ContentArrangement::Dynamic)
        .set_header(["PART", "", "FOUND"]);
    for row in &rows {
        table.add_row([
            row.component.as_str(),
            if row.is_ok { "ok" } else { "FAULT" },
            row.message.as_str(),
        ]);
    }
    Report { text: table.trim_fmt(), code: u8::from(!rows.iter().all(|row| row.is_ok)) }
}

async fn check_database(config: &Config, store: &Store) -> Vec<Row> {
    let result =
        store.check_connection_within(TIMEOUT).await.map_err(|error| Error::from(error).chain());
    let is_reachable = result.is_ok();
    let mut rows = vec![Row::new("database", result)];
    if is_reachable {
        rows.push(Row::new("schema", check_schema(store).await));
        rows.push(Row::new("users", check_users(config, store).await));
    }
    rows
}

async fn check_schema(store: &Store) -> Result<String, String> {
    let newest = Store::latest_known_migration();
    let applied = store.check_schema().await.map_err(|error| Error::from(error).chain())?;
    if applied == newest {
        return Ok(format!("up to date: migration {applied} is the newest"));
    }
    Ok(format!(
        "schema {applied}: {} migrations are missing. They run at the next start, once no replica \
         of an earlier release is connected, or run `menagerie migrate` as the database owner",
        newest - applied
    ))
}

async fn check_users(config: &Config, store: &Store) -> Result<String, String> {
    if store.latest_applied_migration().await.is_ok_and(|applied| applied.is_some())
        && store.has_accounts().await.unwrap_or(true)
    {
        return Ok("accounts exist".into());
    }
    match &config.first_admin {
        None => {
            Ok("no users yet: the first start logs a link for creating the first administrator"
                .into())
        }
        Some(first) => match first.read_password() {
            Ok(_) => Ok(format!(
                "no users yet: the first start creates the administrator `{}`",
                first.name
            )),
            Err(error) => Err(error.to_string()),
        },
    }
}

/// Checks the OpenID Connect provider, if one is configured.
async fn check_oidc(config: &Config) -> Option<Row> {
    let issuer = &config.oidc.as_ref()?.issuer;
    let result = match OidcProvider::from_config(config, Clock) {
        Ok(Some(oidc)) => oidc
            .check()
            .await
            .map(|()| format!("{issuer} is reachable"))
            .map_err(|error| format!("{issuer}: {error}")),
        Ok(None) => return None,
        Err(error) => Err(error.to_string()),
    };
    Some(Row::new("OpenID Connect", result))
}

async fn check_prometheus(config: &PrometheusConfig) -> Row {
    let result = match Prometheus(config).refresh(&mut Default::default(), &[]).await {
        Ok(()) => Ok("reachable".into()),
        Err(error) => Err(Error::internal("check its `url`, `matchers` and `token_file`")
            .with_source(error)
            .chain()),
    };
    Row::new(format!("Prometheus of {}", config.cluster), result)
}

async fn check_backups(config: &Config) -> Option<Row> {
    let result = match menagerie_integrations::archive::from_config(&config.backup).transpose()? {
        Ok(archive) => archive
            .check()
            .await
            .map(|()| format!("{archive} can be written"))
            .map_err(|error| format!("{archive} can't be written: {error}")),
        Err(error) => Err(error.to_string()),
    };
    Some(Row::new("backups", result))
}

async fn check_cluster(config: &ClusterConfig) -> Vec<Row> {
    let cluster = Cluster::connect(config);
    let component = format!("cluster {}", config.name);
    let settled = async {
        while !cluster.state().ready && cluster.state().no_access.is_none() {
            sleep(POLL_INTERVAL).await;
        }
    };
    let responded = tokio::select! {
        () = cluster.watch(Clock) => false,
        responded = timeout(TIMEOUT, settled) => responded.is_ok(),
    };
    let state = cluster.state();
    if let Some(error) = state.no_access {
        return vec![Row::new(component, Err(format!("no access: {error}")))];
    }
    if !responded {
        return vec![Row::new(
            component,
            Err(format!("no response within {} s", TIMEOUT.as_secs())),
        )];
    }
    let is_optional =
        |permission: &Permission| config.namespace.is_some() && is_cluster_scoped(permission);
    let read_access = match state.forbidden.as_slice() {
        [] => Ok("reachable and readable".into()),
        missing if missing.iter().all(is_optional) => Ok(format!(
            "reachable, and its namespace is readable. Plans leave out the checks that need: {}",
            format_permissions(missing)
        )),
        missing => Err(format!(
            "reachable, but Menagerie lacks read permissions. Bind the role menagerie-read; \
             missing: {}",
            format_permissions(missing)
        )),
    };
    let mut rows = vec![Row::new(component.clone(), read_access)];
    let Some(missing) = cluster.fetch_missing_permissions().await else {
        rows.push(Row::new(
            format!("{component}, changes"),
            Ok("Kubernetes did not report the permissions".into()),
        ));
        return rows;
    };
    rows.push(Row::new(format!("{component}, changes"), Ok(describe_allowed_actions(&missing))));
    rows.push(Row::new(format!("{component}, files"), Ok(describe_file_access(&missing))));
    rows
}

/// Returns whether the permission is for objects outside any namespace, so that no Role can grant
/// it.
fn is_cluster_scoped(permission: &Permission) -> bool {
    ["namespaces", "nodes", "storageclasses"].contains(&&*permission.resource)
}

/// Describes the actions allowed on a plain StatefulSet. Read-only access may be intended, so it
/// isn't a failure.
fn describe_allowed_actions(missing: &[Permission]) -> String {
    let allowed = |action: &ActionKind| {
        !required_permissions(*action, DriverKind::StatefulSet)
            .iter()
            .any(|permission| missing.contains(permission))
    };
    let (allowed, denied): (Vec<ActionKind>, Vec<ActionKind>) =
        ActionKind::ON_MEMBERS.into_iter().partition(allowed);
    let names = |actions: &[ActionKind]| {
        actions.iter().map(|action| action.into_str()).collect::<Vec<_>>().join(", ")
    };
    match (allowed.as_slice(), denied.as_slice()) {
        (_, []) => "all are allowed".into(),
        ([], _) => {
            "none is allowed: ensembles are read-only. The role menagerie-act allows them".into()
        }
        (allowed, denied) => format!(
            "allowed: {}. Not allowed: {} (role menagerie-act)",
            names(allowed),
            names(denied)
        ),
    }
}

/// The role is often bound in single namespaces, so its absence here isn't a failure.
fn describe_file_access(missing: &[Permission]) -> String {
    if missing.contains(&EXEC) {
        format!(
            "missing: {EXEC}. Exact backups, restores and recoveries work only in namespaces where \
             the role menagerie-files is bound"
        )
    } else {
        "exact backups, restores and recoveries can reach the members' files".into()
    }
}

fn format_permissions(permissions: &[Permission]) -> String {
    permissions.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_exec_is_named_with_its_role() {
        let message = describe_file_access(&[EXEC]);
        assert!(message.contains("pods/exec") && message.contains("menagerie-files"), "{message}");
        assert!(!describe_file_access(&[]).contains("missing"));
    }
}

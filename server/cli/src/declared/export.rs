//! `get`: writes what exists as a file that applies without a change.

use std::collections::BTreeMap;

use clap::{Args, ValueEnum};
use menagerie_model::{EnsembleName, access::Scope, backups::mode, tenants::is_default_chroot};
use menagerie_wire::{
    self as wire, Account, BackupMode, BackupSchedule, ConfigSource, EnsembleRow, GroupRule,
    PodTemplate, ReceiverSettings, Settings, StoredPolicy,
    declared::{
        Backups, Binding, Declarations, DeclaredSharing, DeclaredTenant, Ensemble, EnsembleAddress,
        OnCreate, Receiver, Schedule,
    },
};
use serde::Deserialize;
use serde_json::json;

use super::{binding::is_declarable, none_if, pods::to_pods, to_yaml};
use crate::{
    Failure, Output,
    client::ApiClient,
    progress,
    run::{ensemble_path, fetch_all, print},
    table::full_name,
    tenants::fetch_sharing,
};

#[derive(Args, Debug)]
pub struct Get {
    /// What to write. The default is every kind that the token can read.
    #[arg(value_enum, value_delimiter = ',')]
    kinds: Vec<Kind>,
    /// Only what lies within this scope, such as `cluster/namespace`.
    #[arg(long, default_value = "*")]
    scope: Scope,
}

#[derive(ValueEnum, Clone, Copy, Debug)]
enum Kind {
    Policies,
    Bindings,
    Receivers,
    Ensembles,
    Addresses,
    Shared,
    Tenants,
    Backups,
    Schedules,
}

/// The part of `listClusters` that says whether the list of ensembles is complete.
#[derive(Deserialize)]
struct ClusterSync {
    name: String,
    ready: bool,
}

impl Get {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let mut file = Declarations::default();
        let kinds = if self.kinds.is_empty() { Kind::value_variants() } else { &self.kinds };
        for kind in kinds {
            let result = match kind {
                Kind::Policies => self.policies(client).await.map(|items| file.policies = items),
                Kind::Bindings => self.bindings(client).await.map(|items| file.bindings = items),
                Kind::Receivers => self.receivers(client).await.map(|items| file.receivers = items),
                Kind::Ensembles => self.ensembles(client).await.map(|items| file.ensembles = items),
                Kind::Addresses => self.addresses(client).await.map(|items| file.addresses = items),
                Kind::Shared => self.shared(client).await.map(|items| file.shared = items),
                Kind::Tenants => self.tenants(client).await.map(|items| file.tenants = items),
                Kind::Backups => self.backups(client).await.map(|items| file.backups = items),
                Kind::Schedules => self.schedules(client).await.map(|items| file.schedules = items),
            };
            if !self.kinds.is_empty() {
                result?;
            } else if none_if("forbidden", result)?.is_none() {
                progress::note(&format!(
                    "{kind:?} are left out: the token lacks permission to read them."
                ));
            }
        }
        if file == Declarations::default() {
            progress::note(&format!("Nothing was found in the scope {}.", self.scope));
        }
        print(&if output == Output::Json { json!(file).to_string() } else { to_yaml(&file) })
    }

    fn includes(&self, scope: &str) -> bool {
        scope.parse().is_ok_and(|scope| self.scope.contains(&scope))
    }

    async fn policies(&self, client: &ApiClient) -> Result<Vec<wire::Policy>, Failure> {
        let stored: Vec<StoredPolicy> = fetch_all(client, &["policies"], &[]).await?;
        Ok(stored
            .into_iter()
            .map(|stored| stored.policy)
            .filter(|policy| self.includes(&policy.scope))
            .collect())
    }

    /// Leaves out temporary roles and suspended rules, because applying them would grant more than
    /// exists.
    async fn bindings(&self, client: &ApiClient) -> Result<Vec<Binding>, Failure> {
        let mut bindings = Vec::new();
        for account in fetch_all::<Account>(client, &["people"], &[]).await? {
            let held = account.bindings.into_iter().filter(is_declarable);
            bindings.extend(held.map(|held| Binding {
                account: Some(account.name.clone()),
                group: None,
                role: held.role.into_str().to_owned(),
                scope: held.scope,
            }));
        }
        let rules = fetch_all::<GroupRule>(client, &["group-rules"], &[])
            .await?
            .into_iter()
            .filter(|rule| rule.in_force);
        bindings.extend(rules.map(|rule| Binding {
            account: None,
            group: Some(rule.group),
            role: rule.role.into_str().to_owned(),
            scope: rule.scope,
        }));
        bindings.retain(|binding| self.includes(&binding.scope));
        Ok(bindings)
    }

    async fn receivers(&self, client: &ApiClient) -> Result<Vec<Receiver>, Failure> {
        let receivers: Vec<wire::Receiver> = fetch_all(client, &["alert-receivers"], &[]).await?;
        Ok(receivers
            .into_iter()
            .filter_map(to_receiver)
            .filter(|receiver| self.includes(&receiver.scope))
            .collect())
    }

    async fn ensembles(&self, client: &ApiClient) -> Result<Vec<Ensemble>, Failure> {
        let mut ensembles = Vec::new();
        for (name, row) in self.rows(client).await?.into_iter().filter(|(_, row)| {
            EnsembleName::new(&row.cluster, &row.namespace, &row.name).kind().has_pods()
        }) {
            let mut template: PodTemplate =
                client.get(&ensemble_path(&name, &["pod-template"])?, &[]).await?;
            template.items.retain(|field| field.refused.is_none());
            let settings: Settings = client.get(&ensemble_path(&name, &["settings"])?, &[]).await?;
            let settings = settings
                .items
                .into_iter()
                .filter(|setting| setting.changeable && setting.value.is_some());
            ensembles.push(Ensemble {
                name,
                members: Some(row.voters),
                version: row.version,
                pods: to_pods(&template.items),
                settings: settings.map(|setting| (setting.key, setting.value)).collect(),
                on_create: OnCreate {
                    driver: Some(row.driver.into_str().to_owned()),
                    storage: template.volume_size,
                    storage_class: template.storage_class,
                    ..OnCreate::default()
                },
            });
        }
        Ok(ensembles)
    }

    /// Leaves out the credentials, whose secrets can't be read.
    async fn addresses(&self, client: &ApiClient) -> Result<Vec<EnsembleAddress>, Failure> {
        let stored = fetch_all::<wire::Address>(client, &["addresses"], &[]).await?;
        let declare =
            |wire::Address { ensemble, connect_string, tls, admin_port, .. }| EnsembleAddress {
                name: ensemble,
                connect_string,
                tls,
                admin_port,
                credentials: Vec::new(),
            };
        Ok(stored
            .into_iter()
            .filter(|address| self.includes(&address.ensemble))
            .map(declare)
            .collect())
    }

    async fn shared(&self, client: &ApiClient) -> Result<Vec<DeclaredSharing>, Failure> {
        let offers = fetch_all::<wire::SharedEnsemble>(client, &["shared-ensembles"], &[]).await?;
        let mut shared = Vec::new();
        for ensemble in offers
            .into_iter()
            .map(|offer| offer.ensemble)
            .filter(|ensemble| self.includes(ensemble))
        {
            // A team can be offered an ensemble that it can't see.
            let Some(terms) = none_if("no_ensemble", fetch_sharing(client, &ensemble).await)?
                .and_then(|sharing| sharing.body.terms)
            else {
                continue;
            };
            let wire::SharingTerms {
                teams,
                default_znodes,
                default_bytes,
                max_znodes,
                max_bytes,
                spare_logins,
            } = terms;
            shared.push(DeclaredSharing {
                ensemble,
                teams,
                default_znodes,
                default_bytes,
                max_znodes,
                max_bytes,
                spare_logins,
            });
        }
        Ok(shared)
    }

    async fn tenants(&self, client: &ApiClient) -> Result<Vec<DeclaredTenant>, Failure> {
        let stored = fetch_all::<wire::Tenant>(client, &["tenants"], &[]).await?;
        let declare = |wire::Tenant { ensemble, shared_ensemble, chroot, quota, .. }| {
            let is_default = matches!(
                ensemble.parse(),
                Ok(Scope::Ensemble(name)) if is_default_chroot(&name, &chroot)
            );
            DeclaredTenant {
                name: ensemble,
                shared_ensemble,
                znodes: Some(quota.znodes),
                bytes: Some(quota.bytes),
                path: (!is_default).then_some(chroot),
            }
        };
        Ok(stored
            .into_iter()
            .filter(|tenant| self.includes(&tenant.ensemble))
            .map(declare)
            .collect())
    }

    async fn backups(&self, client: &ApiClient) -> Result<Vec<Backups>, Failure> {
        let mut backups = Vec::new();
        for (ensemble, _) in self.rows(client).await? {
            let own: BackupMode =
                client.get(&ensemble_path(&ensemble, &["backup-mode"])?, &[]).await?;
            if own.mode != mode::BackupMode::INHERITED {
                backups.push(Backups { ensemble, mode: own.mode });
            }
        }
        Ok(backups)
    }

    async fn schedules(&self, client: &ApiClient) -> Result<Vec<Schedule>, Failure> {
        let mut schedules = Vec::new();
        for (ensemble, _) in self.rows(client).await? {
            let schedule = client
                .get::<BackupSchedule>(&ensemble_path(&ensemble, &["backup-schedule"])?, &[])
                .await;
            if let Some(BackupSchedule { every_hours, keep, status: Some(status) }) =
                none_if("backup_blocked", schedule)?
                && status.source == ConfigSource::Console
            {
                schedules.push(Schedule { ensemble, every_hours, keep });
            }
        }
        Ok(schedules)
    }

    /// Returns the scope's ensembles by name.
    async fn rows(&self, client: &ApiClient) -> Result<BTreeMap<String, EnsembleRow>, Failure> {
        let clusters: Vec<ClusterSync> = fetch_all(client, &["clusters"], &[]).await?;
        let is_in_scope = |name: &str| self.scope.parts()[0].is_none_or(|cluster| cluster == name);
        if let Some(ClusterSync { name, .. }) =
            clusters.iter().find(|cluster| !cluster.ready && is_in_scope(&cluster.name))
        {
            return Err(Failure::Failed(format!(
                "the ensembles of cluster {name} aren't known yet: try again, or choose another \
                 --scope"
            )));
        }
        let rows: Vec<EnsembleRow> = fetch_all(client, &["ensembles"], &[]).await?;
        let named =
            rows.into_iter().map(|row| (full_name(&row.cluster, &row.namespace, &row.name), row));
        Ok(named.filter(|(name, _)| self.includes(name)).collect())
    }
}

/// Returns `None` for a receiver from the configuration file.
fn to_receiver(receiver: wire::Receiver) -> Option<Receiver> {
    let ReceiverSettings { scope, kind, topics, severity, labels, language, to, .. } =
        receiver.settings?;
    Some(Receiver {
        name: receiver.name,
        scope,
        kind,
        topics,
        severity,
        labels,
        language,
        to,
        url_from: None,
        secret_from: None,
    })
}

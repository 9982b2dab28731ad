//! Runs the `menagerie tenants` subcommands.

use std::time::{Duration, Instant};

use menagerie_model::{
    EnsembleName, plan::GuardOutcome, self_service::policy::CheckResult, tenants::TenantStage,
};
use menagerie_wire::{
    ChangeSecurity, CloseZnodes, DeleteTenant, NewTenant, Plan, PolicyDecision, ResizeTenant,
    Sharing, SharingTerms, Tenant, TenantChange, ZnodesClosed,
};
use serde::Serialize;

use super::{
    Options, Restart, Share, Tenants,
    table::{
        describe_change, describe_closing, describe_sharing, describe_tenant, offers_table,
        tenants_table,
    },
};
use crate::{
    Confirm, Failure, Output,
    actions::submit::Submitter,
    client::{ApiClient, Reply},
    requests::submit,
    run::{ensemble_path, fetch_all, show, show_list, split_name},
    table::policy_checks,
    wait::POLL_INTERVAL,
};

const SECRET_TIMEOUT: Duration = Duration::from_secs(120);

impl Tenants {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        match self {
            Self::List => {
                show_list(output, fetch_all(client, &["tenants"], &[]).await?, tenants_table)
            }
            Self::Offers => show_list(
                output,
                fetch_all(client, &["shared-ensembles"], &[]).await?,
                offers_table,
            ),
            Self::Get(name) => {
                show(output, &fetch_tenant(client, &name.tenant).await?, describe_tenant)
            }
            Self::Create { name, on, limits, path, options } => {
                let body = new_tenant(
                    &name.tenant,
                    on,
                    (limits.znodes, limits.bytes.clone()),
                    path.clone(),
                    &options.reason,
                )?;
                change(client, output, &["tenants"], &body, options).await
            }
            Self::Resize { name, limits, options } => {
                let body = ResizeTenant {
                    znodes: limits.znodes,
                    bytes: limits.bytes.clone(),
                    reason: options.reason.clone(),
                };
                change(
                    client,
                    output,
                    &ensemble_path(&full_name(&name.tenant)?, &["tenant", "resize"])?,
                    &body,
                    options,
                )
                .await
            }
            Self::Delete { name, keep_znodes, options } => {
                let body =
                    DeleteTenant { keep_znodes: *keep_znodes, reason: options.reason.clone() };
                change(
                    client,
                    output,
                    &ensemble_path(&full_name(&name.tenant)?, &["tenant", "delete"])?,
                    &body,
                    options,
                )
                .await
            }
            Self::Close { name, options } => {
                close(client, output, &full_name(&name.tenant)?, options).await
            }
            Self::Rotate(Restart { name, confirm }) => {
                let tenant = fetch_tenant(client, &name.tenant).await?.body;
                let rotation = ChangeSecurity {
                    rotate: vec![tenant.user.clone()],
                    ..ChangeSecurity::default()
                };
                change_logins(client, output, &tenant.shared_ensemble, rotation, confirm).await?;
                if confirm.wait { wait_for_secret(client, &tenant).await } else { Ok(()) }
            }
            Self::Retire(Restart { name, confirm }) => {
                let tenant = fetch_tenant(client, &name.tenant).await?.body;
                change_logins(client, output, &tenant.shared_ensemble, retirement(&tenant), confirm)
                    .await
            }
            Self::Sharing { ensemble } => {
                show(output, &fetch_sharing(client, ensemble).await?, describe_sharing)
            }
            Self::Share(share) => share.run(client, output).await,
            Self::Refill { ensemble, confirm } => {
                let sharing = fetch_sharing(client, ensemble).await?;
                if sharing.body.add_users.is_empty()
                    && sharing.body.remove_users.is_empty()
                    && !sharing.body.needs_isolation
                {
                    return show(output, &sharing, describe_sharing);
                }
                change_logins(client, output, ensemble, refill(sharing.body), confirm).await
            }
        }
    }
}

impl Share {
    async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let before = fetch_sharing(client, &self.ensemble).await?.body;
        let stored = before.terms.unwrap_or_default();
        let terms = SharingTerms {
            teams: self.teams.clone().unwrap_or(stored.teams),
            default_znodes: self.default_znodes.or(stored.default_znodes),
            default_bytes: self.default_bytes.clone().or(stored.default_bytes),
            max_znodes: self.max_znodes.or(stored.max_znodes),
            max_bytes: self.max_bytes.clone().or(stored.max_bytes),
            spare_logins: self.spare_logins.or(stored.spare_logins),
        };
        let needs_restart =
            before.ready_logins == 0 && terms.teams.iter().any(|team| !team.is_empty());
        if needs_restart && self.confirm.reason.trim().is_empty() {
            return Err(Failure::Usage(
                "adding spare logins restarts the members: give a --reason".into(),
            ));
        }
        let saved: Reply<Sharing> =
            client.put(&ensemble_path(&self.ensemble, &["sharing"])?, &[], &terms).await?;
        if needs_logins(&saved.body) {
            change_logins(client, output, &self.ensemble, refill(saved.body), &self.confirm).await
        } else {
            show(output, &saved, describe_sharing)
        }
    }
}

/// Returns whether no tenant can be created before a refill.
pub(crate) const fn needs_logins(sharing: &Sharing) -> bool {
    sharing.ready_logins == 0 && !sharing.add_users.is_empty()
}

pub(crate) fn refill(sharing: Sharing) -> ChangeSecurity {
    let require_sasl = sharing.needs_isolation.then_some(true);
    ChangeSecurity {
        require_sasl,
        add_users: sharing.add_users,
        remove_users: sharing.remove_users,
        ..ChangeSecurity::default()
    }
}

pub(crate) fn full_name(tenant: &str) -> Result<String, Failure> {
    let [cluster, namespace, name] = split_name(tenant, "cluster/namespace/name")?;
    Ok(EnsembleName::tenant(cluster, namespace, name).to_string())
}

pub(crate) fn new_tenant(
    tenant: &str,
    host: &str,
    (znodes, bytes): (Option<u64>, Option<String>),
    path: Option<String>,
    reason: &str,
) -> Result<NewTenant, Failure> {
    let [cluster, namespace, name] = split_name(tenant, "cluster/namespace/name")?;
    if host.split('/').next() != Some(cluster) {
        return Err(Failure::Usage(format!(
            "`{tenant}` must be in the cluster of its shared ensemble, `{host}`"
        )));
    }
    Ok(NewTenant {
        shared_ensemble: host.into(),
        namespace: namespace.into(),
        name: name.into(),
        znodes,
        bytes,
        path,
        reason: reason.into(),
    })
}

pub(crate) async fn fetch_tenant(
    client: &ApiClient,
    tenant: &str,
) -> Result<Reply<Tenant>, Failure> {
    client.get(&ensemble_path(&full_name(tenant)?, &["tenant"])?, &[]).await
}

pub(crate) async fn fetch_sharing(
    client: &ApiClient,
    ensemble: &str,
) -> Result<Reply<Sharing>, Failure> {
    client.get(&ensemble_path(ensemble, &["sharing"])?, &[]).await
}

/// Fails if a change that has started isn't done, although the server has waited for it.
pub(crate) fn ensure_done(change: &TenantChange) -> Result<(), Failure> {
    match &change.tenant {
        Some(Tenant { failure: Some(failure), .. }) => {
            Err(Failure::Unfinished(format!("{failure} The server keeps trying")))
        }
        Some(Tenant { ensemble, stage, .. }) if *stage != TenantStage::Ready => {
            Err(Failure::Unfinished(format!(
                "the tenant is still {}. Follow it with: menagerie tenants get {ensemble}",
                stage.into_str()
            )))
        }
        _ => Ok(()),
    }
}

async fn change(
    client: &ApiClient,
    output: Output,
    path: &[&str],
    body: &impl Serialize,
    options: &Options,
) -> Result<(), Failure> {
    let describe = |change: &TenantChange| describe_change(change).join("\n");
    if options.dry_run {
        let plan: Reply<TenantChange> = client.post(path, &[("dryRun", "true")], body).await?;
        show(output, &plan, |plan| {
            format!("{}{}", describe(plan), policy_checks(plan.policy.as_ref()))
        })?;
        return ensure_allowed(&plan.body);
    }
    let Some(reply) =
        submit::<TenantChange>(client, output, path, &[], body, &options.schedule, options.wait)
            .await?
    else {
        return Ok(());
    };
    show(output, &reply, describe)?;
    ensure_done(&reply.body)
}

async fn close(
    client: &ApiClient,
    output: Output,
    tenant: &str,
    options: &Options,
) -> Result<(), Failure> {
    let path = ensemble_path(tenant, &["tenant", "close"])?;
    let body = CloseZnodes { reason: options.reason.clone() };
    if options.dry_run {
        let plan: Reply<ZnodesClosed> = client.post(&path, &[("dryRun", "true")], &body).await?;
        show(output, &plan, |plan| {
            format!("{}{}", describe_closing(plan), policy_checks(plan.policy.as_ref()))
        })?;
        return ensure_not_refused(plan.body.policy.as_ref());
    }
    let reply =
        submit::<ZnodesClosed>(client, output, &path, &[], &body, &options.schedule, options.wait)
            .await?;
    let Some(reply) = reply else { return Ok(()) };
    show(output, &reply, describe_closing)
}

pub(crate) fn ensure_allowed(plan: &TenantChange) -> Result<(), Failure> {
    ensure_not_refused(plan.policy.as_ref())
}

fn ensure_not_refused(policy: Option<&PolicyDecision>) -> Result<(), Failure> {
    let mut checks = policy.into_iter().flat_map(|policy| &policy.checks);
    match checks.find(|check| check.result == CheckResult::Refuses) {
        Some(check) => Err(Failure::Blocked(format!("{} {}", check.fact, check.note))),
        None => Ok(()),
    }
}

fn retirement(tenant: &Tenant) -> ChangeSecurity {
    ChangeSecurity { retire: vec![tenant.user.clone()], ..ChangeSecurity::default() }
}

/// Waits until the older password could be retired, which shows that the Secret has the newer one.
async fn wait_for_secret(client: &ApiClient, tenant: &Tenant) -> Result<(), Failure> {
    let path = ensemble_path(&tenant.shared_ensemble, &["security"])?;
    let deadline = Instant::now() + SECRET_TIMEOUT;
    loop {
        let plan: Reply<Plan> =
            client.post(&path, &[("dryRun", "true")], &retirement(tenant)).await?;
        let Some(blocker) =
            plan.body.guards.into_iter().find(|guard| guard.outcome == GuardOutcome::Blocks)
        else {
            return Ok(());
        };
        if Instant::now() >= deadline {
            return Err(Failure::Blocked(format!(
                "the new password is valid, but the older one can't be retired yet: {}",
                blocker.fact
            )));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

async fn change_logins(
    client: &ApiClient,
    output: Output,
    host: &str,
    change: ChangeSecurity,
    confirm: &Confirm,
) -> Result<(), Failure> {
    let path = ensemble_path(host, &["security"])?;
    let change =
        ChangeSecurity { reason: confirm.reason.clone(), plan: confirm.plan.clone(), ..change };
    Submitter { client, output, is_dry_run: false }
        .post(&path, &format!("security {host}"), &change, confirm)
        .await
}

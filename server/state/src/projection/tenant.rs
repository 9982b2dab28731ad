//! Computes a tenant's status from that of its shared ensemble, and from the last check with its
//! login.
//!
//! # Invariants
//!
//! - It takes no figure and no finding from the shared ensemble, because those tell of the
//!   neighbours.

use std::sync::Arc;

use menagerie_core::observed::{ObservedEnsemble, TenantReport};
use menagerie_model::{
    EnsembleStatus, Health, Maintenance, Quorum, QuorumBar, Timestamp,
    ensemble::{client_problem::ClientProblem, explanation::Explanation, finding::Finding},
    tenants::{Tenant, TenantProblem, TenantStage},
    znodes::change::QuotaLimit,
};

use crate::{change, findings::clients::is_finding};

/// `host` is `None` if the shared ensemble is gone.
pub fn project(
    observed: &ObservedEnsemble,
    tenant: &Arc<Tenant>,
    report: Option<&TenantReport>,
    host: Option<&EnsembleStatus>,
    previous: Option<&EnsembleStatus>,
    now: Timestamp,
) -> EnsembleStatus {
    let used = report.and_then(|report| report.used);
    let mut status = EnsembleStatus {
        name: observed.name.clone(),
        uid: observed.uid.clone(),
        resource_version: String::new(),
        driver: observed.driver,
        scaling: observed.scaling,
        chain: Vec::new(),
        deployer: None,
        evidence: Vec::new(),
        health: Health::Unknown,
        since: now,
        maintenance: maintenance(tenant, host),
        findings: Vec::new(),
        explanations: Vec::new(),
        agreeing: Vec::new(),
        quorum: Quorum { voters: 0, serving: 0 },
        weights: None,
        quorum_bar: QuorumBar::from_members([].iter(), None),
        leader: None,
        members: Vec::new(),
        spare_volumes: Vec::new(),
        replicas: 0,
        version: host.and_then(|host| host.version.clone()),
        image: None,
        clients: None,
        znodes: used.map(|used| used.znodes),
        data_size: used.map(|used| used.bytes),
        lag: None,
        client_endpoint: host
            .and_then(|host| host.client_endpoint.as_ref())
            .map(|endpoint| format!("{endpoint}{}", tenant.chroot)),
        tenant: Some(tenant.clone()),
        changed_at: now,
        seen_at: observed.seen_at,
        events: Vec::new(),
    };
    add_findings(&mut status, tenant, report, host);
    status.health = status.findings.iter().map(Finding::severity).min().unwrap_or(Health::Healthy);
    if let Some(previous) = previous {
        if previous.health == status.health {
            status.since = previous.since;
        }
        if !change::differs(previous, &status) {
            status.changed_at = previous.changed_at;
        }
    }
    status
}

/// Returns the limit of which a tenant uses the larger share.
pub fn fullest_quota(status: &EnsembleStatus) -> Option<ClientProblem> {
    let quota = status.tenant.as_ref()?.quota;
    let (znodes, bytes) = status.znodes.zip(status.data_size)?;
    let is_by_count = u128::from(znodes) * u128::from(quota.bytes)
        >= u128::from(bytes) * u128::from(quota.znodes);
    let (kind, used, limit) = if is_by_count {
        (QuotaLimit::HardZnodes, znodes, quota.znodes)
    } else {
        (QuotaLimit::HardBytes, bytes, quota.bytes)
    };
    Some(ClientProblem::Quota { kind, used, limit, is_rejecting: false })
}

fn maintenance(tenant: &Tenant, host: Option<&EnsembleStatus>) -> Option<Maintenance> {
    match tenant.stage {
        _ if tenant.failure.is_some() => None,
        TenantStage::Creating => Some(Maintenance::Creating),
        TenantStage::Deleting => Some(Maintenance::Deleting),
        // For a tenant, the other kinds are an outage like any other.
        TenantStage::Ready => {
            host?.maintenance.filter(|maintenance| !maintenance.affects_all_members())
        }
    }
}

fn add_findings(
    status: &mut EnsembleStatus,
    tenant: &Tenant,
    report: Option<&TenantReport>,
    host: Option<&EnsembleStatus>,
) {
    let of_host = match host.map(|host| host.health) {
        None => Some(TenantProblem::HostGone),
        Some(Health::NoQuorum | Health::Stopped) => Some(TenantProblem::HostDown),
        Some(Health::AtRisk) => Some(TenantProblem::HostAtRisk),
        Some(Health::Unknown) => Some(TenantProblem::Unchecked),
        Some(Health::Degraded | Health::Healthy) => None,
    };
    let of_check = match report {
        _ if of_host.is_some_and(|problem| problem != TenantProblem::HostAtRisk) => None,
        Some(report) if tenant.stage == TenantStage::Ready => report.access,
        _ => tenant.failure.is_none().then_some(TenantProblem::Unchecked),
    };
    let of_data = host.and_then(EnsembleStatus::data_loss).map(|_| TenantProblem::HostLostData);
    let problems = [of_host, of_data, of_check, tenant.failure.map(TenantProblem::ChangeFails)];
    status
        .findings
        .extend(problems.into_iter().flatten().map(|problem| Finding::Tenant { problem }));
    status.findings.sort_by_key(Finding::severity);
    let quota = fullest_quota(status).filter(|problem| is_finding(*problem));
    status.findings.extend(quota.map(|problem| Finding::Clients { problem }));
    if let Some(report) = report.filter(|report| report.open_count > 0) {
        let finding =
            Finding::Tenant { problem: TenantProblem::OpenZnodes { count: report.open_count } };
        status.explanations.push((
            finding.clone(),
            Explanation { clues: report.open_znodes.clone(), ..Explanation::default() },
        ));
        status.findings.push(finding);
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        EnsembleName,
        ensemble::driver::DriverKind,
        tenants::{TenantFailure, TenantQuota, default_chroot},
    };

    use super::*;
    use crate::example;

    fn project_with(
        host: Option<Health>,
        report: Option<&TenantReport>,
        failure: Option<TenantFailure>,
    ) -> EnsembleStatus {
        let now = Timestamp::from_ms(0);
        let name = EnsembleName::tenant("alpha", "shop", "cart");
        let tenant = Tenant {
            chroot: default_chroot(&name, "3f"),
            name: name.clone(),
            uid: "t".into(),
            host: EnsembleName::new("alpha", "prod", "zk"),
            host_uid: "u".into(),
            user: "tenant-0123456789".into(),
            quota: TenantQuota { znodes: 100, bytes: 1_000 },
            stage: TenantStage::Ready,
            failure,
            created_at: now,
        };
        let host = host.map(|health| EnsembleStatus {
            health,
            findings: vec![Finding::SingleMember],
            ..example::status("zk").status()
        });
        project(
            &ObservedEnsemble::new(name, "t".into(), DriverKind::Tenant, now),
            &Arc::new(tenant),
            report,
            host.as_ref(),
            None,
            now,
        )
    }

    #[test]
    fn tenant_is_healthy_only_if_its_login_has_read_the_chroot_of_a_serving_ensemble() {
        let passed = TenantReport::default();
        let refused =
            TenantReport { access: Some(TenantProblem::Refused), ..TenantReport::default() };
        for (host, report, failure, expected) in [
            (Some(Health::Healthy), Some(&passed), None, Health::Healthy),
            (Some(Health::Degraded), Some(&passed), None, Health::Healthy),
            (Some(Health::Healthy), None, None, Health::Unknown),
            (Some(Health::Healthy), Some(&refused), None, Health::AtRisk),
            (Some(Health::Healthy), Some(&passed), Some(TenantFailure::Secret), Health::Degraded),
            (Some(Health::AtRisk), Some(&passed), None, Health::AtRisk),
            (Some(Health::Unknown), Some(&refused), None, Health::Unknown),
            (Some(Health::Stopped), Some(&passed), None, Health::NoQuorum),
            (None, Some(&passed), None, Health::NoQuorum),
        ] {
            assert_eq!(
                project_with(host, report, failure).health,
                expected,
                "{host:?}, {report:?}, {failure:?}"
            );
        }
    }

    #[test]
    fn findings_and_figures_are_the_tenants_own() {
        let report = TenantReport {
            used: Some(TenantQuota { znodes: 10, bytes: 950 }),
            ..TenantReport::default()
        };
        let status = project_with(Some(Health::Healthy), Some(&report), None);
        let problem = ClientProblem::Quota {
            kind: QuotaLimit::HardBytes,
            used: 950,
            limit: 1_000,
            is_rejecting: false,
        };
        assert_eq!(
            (status.findings, status.znodes, status.clients),
            (vec![Finding::Clients { problem }], Some(10), None)
        );
    }
}

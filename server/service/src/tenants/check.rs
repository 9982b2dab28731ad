//! Watches one tenant: signs in as it, reads its use of the quota, looks for open znodes, and has
//! what is missing written again.
//!
//! While nobody writes to the shared ensemble, that happens only every few minutes.

use menagerie_core::{error::LogError, observed::TenantReport};
use menagerie_model::{
    EnsembleStatus, MyId, Timestamp,
    ensemble::{
        explanation::{Clue, ClueSource},
        security::{CertificateSource, Generation},
    },
    error::AppError,
    tenants::{Tenant, TenantProblem, TenantQuota, TenantStage},
    timestamp::{HOUR, MINUTE},
};
use menagerie_store::TenantUpdate;
use menagerie_zookeeper::znodes::ReadError;

use super::TenantService;
use crate::{boxed, znodes::ZnodeAccessError};

/// The time between two checks: at rest, while the shared ensemble is written to, and after a
/// failure.
const IDLE_INTERVAL_MS: i64 = 10 * MINUTE;
const BUSY_INTERVAL_MS: i64 = 30_000;
const RETRY_INTERVAL_MS: i64 = 10_000;
/// ACLs are read one by one, so the pause between two searches grows with the tree, up to an hour.
/// The quota limits its size.
const SCAN_PAUSE_MS_PER_ZNODE: i64 = 100;
/// Each refresh is a row under Changes, so one that doesn't last is repeated ever more rarely.
const MAX_REFRESH_DOUBLINGS: u32 = 7;
const MAX_CLUES: usize = 3;

#[derive(Default)]
pub struct TenantCheck {
    report: TenantReport,
    /// The last run, with the leader's count of writes.
    read: Option<(Timestamp, Option<u64>)>,
    /// The last comparison with what the tenant should have.
    inspected: Option<(Timestamp, Setting)>,
    /// The number of comparisons in a row that have started a refresh.
    refreshes: u32,
    /// The last search for open znodes, with the use of the quota then.
    scanned: Option<(Timestamp, Option<TenantQuota>)>,
}

/// The facts about a shared ensemble whose change can outdate a tenant's Secret or znodes.
#[derive(Clone, PartialEq)]
struct Setting {
    password: Option<Generation>,
    endpoint: Option<String>,
    certificates: Option<CertificateSource>,
    /// A restore begins another.
    epoch: u32,
}

/// A shared ensemble that has a leader.
struct Host {
    setting: Setting,
    writes: Option<u64>,
    leader: MyId,
}

impl TenantService {
    /// Returns whether [`Self::run_check`] has work. Makes no requests.
    pub fn is_check_due(&self, check: &TenantCheck, status: &EnsembleStatus) -> bool {
        let Some(tenant) =
            status.tenant.as_deref().filter(|tenant| tenant.stage == TenantStage::Ready)
        else {
            return false;
        };
        let Some(host) = self.serving_host(tenant) else { return false };
        let Some((at, writes)) = check.read else { return true };
        if self.lookup.running_operation(&tenant.host).is_some() {
            return false;
        }
        let interval_ms = match check.report.access {
            Some(_) => RETRY_INTERVAL_MS,
            None if check
                .inspected
                .as_ref()
                .is_none_or(|(_, setting)| *setting != host.setting) =>
            {
                RETRY_INTERVAL_MS
            }
            None if writes.is_none() || writes != host.writes || self.is_scan_due(check) => {
                BUSY_INTERVAL_MS
            }
            None => IDLE_INTERVAL_MS,
        };
        self.has_waited(at, interval_ms)
    }

    #[boxed]
    pub async fn run_check(&self, check: &mut TenantCheck, status: &EnsembleStatus) {
        let Some((tenant, host)) =
            status.tenant.as_deref().and_then(|tenant| Some((tenant, self.serving_host(tenant)?)))
        else {
            return;
        };
        check.read = Some((self.clock.now(), host.writes));
        match self.znodes.read_as_tenant(&tenant.name).await {
            Ok(used) => (check.report.access, check.report.used) = (None, used),
            Err(error) => {
                check.report.access = Some(if host.setting.password.is_none() {
                    TenantProblem::Refused
                } else {
                    to_problem(&error)
                })
            }
        }
        if check.report.access.is_none() && self.is_scan_due(check) {
            // A large tree takes a while.
            self.state.set_tenant_report(
                &tenant.name,
                &tenant.uid,
                check.report.clone(),
                self.clock.now(),
            );
            self.scan(check, tenant, &host).await;
        }
        self.state.set_tenant_report(
            &tenant.name,
            &tenant.uid,
            check.report.clone(),
            self.clock.now(),
        );
        let interval_ms = if check.report.access.is_none() && check.report.used.is_some() {
            IDLE_INTERVAL_MS
        } else {
            MINUTE
        };
        let doublings = check.refreshes.saturating_sub(1).min(MAX_REFRESH_DOUBLINGS);
        let is_due = check.inspected.as_ref().is_none_or(|(at, setting)| {
            *setting != host.setting
                || (self.has_waited(*at, interval_ms) && self.has_backed_off(*at, doublings))
        });
        if is_due
            && self.lookup.running_operation(&tenant.host).is_none()
            && let Some(has_refreshed) = self.inspect(tenant).await
        {
            check.refreshes = if has_refreshed { check.refreshes.saturating_add(1) } else { 0 };
            check.inspected = Some((self.clock.now(), host.setting));
        }
    }

    fn has_backed_off(&self, since: Timestamp, doublings: u32) -> bool {
        doublings == 0 || !(0..MINUTE << doublings).contains(&(self.clock.now().ms() - since.ms()))
    }

    /// A new ACL changes no figure, so only the hourly search finds it, unless open znodes are
    /// known.
    fn is_scan_due(&self, check: &TenantCheck) -> bool {
        let Some((at, used)) = check.scanned else { return true };
        let znodes = used.map_or(0, |used| i64::try_from(used.znodes).unwrap_or(i64::MAX));
        let has_reason = used != check.report.used || check.report.open_count > 0;
        self.has_waited(
            at,
            if has_reason {
                znodes.saturating_mul(SCAN_PAUSE_MS_PER_ZNODE).min(HOUR)
            } else {
                HOUR
            },
        )
    }

    async fn scan(&self, check: &mut TenantCheck, tenant: &Tenant, host: &Host) {
        let now = self.clock.now();
        check.scanned = Some((now, check.report.used));
        let Some(open) = self
            .znodes
            .find_open_znodes(tenant, MAX_CLUES)
            .await
            .ok_or_debug("could not read a tenant's ACLs")
        else {
            return;
        };
        check.report.open_count = open.count;
        let clues = open.first.into_iter().map(|path| Clue {
            myid: host.leader,
            at: now,
            source: ClueSource::Znode,
            text: path.into(),
        });
        check.report.open_znodes = clues.collect();
    }

    /// Starts a refresh if one is needed, and returns whether it did. `None` after an error.
    async fn inspect(&self, tenant: &Tenant) -> Option<bool> {
        if !Box::pin(self.needs_refresh(tenant)).await.ok_or_debug("could not inspect a tenant")? {
            return Some(false);
        }
        match Box::pin(self.start_own_change(tenant, None, TenantUpdate::Refresh)).await {
            // The operation in the way is most likely the tenant's own, which writes what is
            // missing.
            Err(error) if matches!(error.kind, AppError::Busy { .. }) => Some(false),
            started => started.ok_or_debug("could not record a tenant's refresh").map(|()| true),
        }
    }

    fn serving_host(&self, tenant: &Tenant) -> Option<Host> {
        let observed = self.observed_host(tenant)?;
        let status = self.state.statuses.find(&tenant.host)?.status;
        let leader = status.members.get(usize::from(status.leader?))?;
        let security = observed.startup.security.as_deref();
        let setting = Setting {
            password: security.and_then(|security| security.usable_password(&tenant.user)),
            endpoint: status.client_endpoint.clone(),
            certificates: security
                .and_then(|security| security.template.certificate_source().cloned()),
            epoch: leader.current_srvr()?.value.zxid.epoch(),
        };
        let writes = leader
            .mntr
            .as_ref()
            .and_then(|mntr| mntr.value.load.activity)
            .map(|activity| activity.writes);
        Some(Host { setting, writes, leader: leader.myid })
    }

    /// A shorter `probe.survey_interval_s` shortens every wait. A clock that goes back ends it.
    fn has_waited(&self, since: Timestamp, ms: i64) -> bool {
        let limit_ms = match i64::try_from(self.config.probe.survey_interval_s) {
            Ok(seconds @ 1..) => seconds.saturating_mul(1_000),
            _ => i64::MAX,
        };
        !(0..ms.min(limit_ms)).contains(&(self.clock.now().ms() - since.ms()))
    }
}

fn to_problem(error: &ZnodeAccessError) -> TenantProblem {
    match error {
        ZnodeAccessError::Session(error) if error.is_auth_failure() => TenantProblem::Refused,
        ZnodeAccessError::Read(ReadError::NoNode | ReadError::NoAuth) => TenantProblem::Refused,
        _ => TenantProblem::Unchecked,
    }
}

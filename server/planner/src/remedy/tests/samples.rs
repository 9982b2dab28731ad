//! One finding of every kind.

use std::{collections::HashSet, mem::discriminant};

use menagerie_model::{
    ServerFault, Timestamp, Zxid,
    ensemble::{
        client_problem::{ClientProblem, Growing, LoadKind, Refusal},
        data_loss::{DataLoss, LastBackup, TreeSample},
        finding::{DownCause, Finding, SkippedBy},
        operator_problem::{OperatorProblem, UnappliedChange},
    },
    znodes::change::QuotaLimit,
};
use strum::EnumCount;

const AT: Timestamp = Timestamp::from_ms(0);
const TREE: TreeSample = TreeSample { at: AT, zxid: Zxid(3), znodes: 3, persistent: None };

/// Fails if a variant has no sample.
fn complete<T: EnumCount>(samples: Vec<T>) -> Vec<T> {
    let variants: HashSet<_> = samples.iter().map(discriminant).collect();
    assert_eq!(variants.len(), T::COUNT, "add a sample of the new {}", std::any::type_name::<T>());
    samples
}

fn text() -> String {
    "orders-2".into()
}

pub fn findings() -> Vec<Finding> {
    let mut findings = vec![
        Finding::MemberDown {
            myid: 3,
            pod: text(),
            votes: false,
            since: None,
            cause: DownCause::Terminating,
        },
        Finding::MemberNotServing { myid: 3, pod: text(), votes: false, since: None },
        Finding::MemberCannotJoin { myid: 3, pod: text(), votes: false, since: None, ready: false },
        Finding::ImagePullFailed { members: vec![3], image: text(), reason: None },
        Finding::ObjectMissing { members: vec![3], object: text() },
        Finding::MembersIsolated { members: vec![3], since: None },
        Finding::ServerListTooLong { myid: 3, object: text() },
        Finding::TlsOnly { members: vec![3] },
        Finding::Address {
            members: vec![3],
            problem: menagerie_model::addresses::AddressProblem::NotAllowed,
        },
        Finding::Tenant { problem: menagerie_model::tenants::TenantProblem::HostDown },
        Finding::ExternalMembers { members: vec![3], hosts: vec![], in_sync: false },
        Finding::ListsDiffer { counts: vec![] },
        Finding::ForeignServerList { ensemble: text() },
        Finding::MemberUnreachable { myid: 3, pod: text(), since: None },
        Finding::StrayHosts { hosts: vec![text()] },
        Finding::MemberFarBehind { myid: 3, zxid: Zxid(3), ahead: 1, ahead_zxid: Zxid(3) },
        Finding::MemberLags { myid: 3, behind: 3 },
        Finding::NotInVotingView { myid: 3, pod: text() },
        Finding::NoLeader,
        Finding::LeaderUnreachable,
        Finding::VotersScaledAway { voters: 3, desired: 3, object: text() },
        Finding::TwoLeaders { members: vec![3] },
        Finding::MemberDiverged { myid: 3 },
        Finding::DataDisputed { members: vec![2, 3] },
        Finding::ZnodeCountDiffers { myid: 3, znodes: 3, leader_znodes: 3 },
        Finding::DigestDiffers { myid: 3, transactions: 3 },
        Finding::MemberLeaving { myid: 3, pod: text() },
        Finding::DataVanished {
            loss: DataLoss { before: TREE, after: TREE, backup: LastBackup::At(AT) },
        },
        Finding::RolloutLosesData { members: vec![1] },
        Finding::SingleMember,
        Finding::EvenVoters { voters: 3 },
        Finding::MixedVersions { versions: vec![] },
        Finding::RolloutRunning { updated: 3, replicas: 3 },
        Finding::RestartNeeded { waiting: 3 },
        Finding::SettingsPending { waiting: 3, since: AT },
        Finding::VolumeDeleted { myid: 3, pod: text(), claim: text(), last: false },
        Finding::DataInPods { members: vec![3], last: false },
        Finding::ReleaseFlawed { version: "3.7.2".into(), is_packaged: false },
        Finding::ReleaseUnsupported { version: "3.7.2".into(), is_packaged: false },
        Finding::ReleaseVulnerable { version: "3.7.2".into(), is_packaged: false },
        Finding::HeapPressure { data_mb: 3, heap_mb: 3 },
        Finding::HeapAboveLimit { heap_mb: 3, limit_mb: 3 },
        Finding::OomKilled { pod: text(), at: AT },
        Finding::ZxidRollover { percent: 3 },
        Finding::VolumeFills { pod: text(), free_mb: 3, per_day_mb: 3, days: 3 },
        Finding::ConnectionsNearLimit { pod: text(), connections: 3, limit: 3 },
        Finding::CertificateExpiry { pod: text(), at: AT },
        Finding::ClockDiffers { pod: text(), seconds: 3 },
        Finding::AclsSkipped { by: SkippedBy::Settings },
        Finding::SnapshotsOpen { port: 3 },
        Finding::Unprotected,
        Finding::ServiceShared { service: text(), with: text() },
        Finding::KubernetesUnreachable { since: AT },
        Finding::Stopped { members: 3, since: None, by: None },
    ];
    findings.extend(faults().into_iter().map(|fault| Finding::Faulty { members: vec![3], fault }));
    findings.extend(problems().into_iter().map(|problem| Finding::Owner { problem, since: AT }));
    findings.extend(client_problems().into_iter().map(|problem| Finding::Clients { problem }));
    complete(findings)
}

fn client_problems() -> Vec<ClientProblem> {
    complete(vec![
        ClientProblem::EphemeralPaths { znodes: 3, bytes: 3, max_buffer: 3 },
        ClientProblem::ChildList { children: 3, bytes: 3 },
        ClientProblem::SequenceEnds { value: 3 },
        ClientProblem::VersionEnds { value: 3 },
        ClientProblem::Quota { kind: QuotaLimit::Znodes, used: 3, limit: 3, is_rejecting: false },
        ClientProblem::Refused { reason: Refusal::Login, attempts: 3 },
        ClientProblem::Growth { of: Growing::Tree, per_hour: 3, hours_left: 3 },
        ClientProblem::Jump { of: LoadKind::Writes, from: 3, to: 3 },
        ClientProblem::Expiring { expired: 3, ended: 3, timeout_ms: 3, was_healthy: true },
        ClientProblem::Deleted { znodes: 3, of: 3, whole_at: AT },
        ClientProblem::Unserved { member: Some(3) },
    ])
}

fn faults() -> Vec<ServerFault> {
    complete(vec![
        ServerFault::DiskFull { volumes: vec![] },
        ServerFault::DataForbidden,
        ServerFault::DataBroken,
        ServerFault::EpochOutdated,
        ServerFault::EpochAhead,
        ServerFault::HeapExhausted,
        ServerFault::IdMissing,
        ServerFault::IdUnlisted { id: text() },
        ServerFault::IdTaken,
        ServerFault::IdAddressMismatch { address: None },
        ServerFault::CannotListen { address: None },
        ServerFault::TransactionTooLarge { bytes: 3 },
        ServerFault::ConfigInvalid,
        ServerFault::AdminPortTaken,
        ServerFault::CertificateExpired,
        ServerFault::HostsUnknown { hosts: vec![] },
        ServerFault::Partitioned { peers: vec![1] },
        ServerFault::QuotaExceeded { quota: text() },
        ServerFault::EpochNeverBegan,
        ServerFault::SnapshotMissing,
        ServerFault::DirectoriesMixed,
        ServerFault::DataLost,
        ServerFault::JvmOptionsInvalid,
        ServerFault::ClassMissing,
        ServerFault::PortTaken,
        ServerFault::CertificateLacksName,
        ServerFault::CertificateUntrusted,
        ServerFault::KeyStoreUnreadable,
        ServerFault::SaslLoginFailed,
        ServerFault::SaslRejected,
        ServerFault::ElectionPortOnLoopback,
        ServerFault::RunsStandalone,
        ServerFault::PodRefused,
        ServerFault::NodesLackResources,
        ServerFault::VolumeUnavailable,
        ServerFault::NoNodeFits,
        ServerFault::KilledByProbe,
        ServerFault::MemoryLimitReached,
        ServerFault::Suspended,
        ServerFault::SlowFsync,
        ServerFault::LongPauses,
        ServerFault::CpuThrottled,
        ServerFault::FileLimitReached,
        ServerFault::NoClientPort,
        ServerFault::AwaitsReadyPod { pod: text() },
        ServerFault::AddressOutdated { myid: 3, host: text(), address: text() },
    ])
}

fn problems() -> Vec<OperatorProblem> {
    complete(vec![
        OperatorProblem::Refused { object: text(), reason: text() },
        OperatorProblem::NotObserved { object: text() },
        OperatorProblem::NoStatefulSet { object: text() },
        OperatorProblem::SizeNotApplied { object: text(), declared: 3, replicas: 3 },
        OperatorProblem::NotReconciled {
            object: text(),
            change: UnappliedChange::PodTemplate { fields: vec![] },
        },
        OperatorProblem::RecordMissing { object: text() },
        OperatorProblem::RecordConflict { object: text() },
        OperatorProblem::RecordLost { object: text(), declared: 3, replicas: 3 },
        OperatorProblem::Upgrading { object: text(), to: None },
        OperatorProblem::UpgradeFailed { object: text(), reason: text() },
        OperatorProblem::Failing { object: text(), reason: text() },
        OperatorProblem::DeletionHangs { object: text(), finalizer: text() },
        OperatorProblem::RestartIgnored { object: text() },
        OperatorProblem::UpdateStuck { object: text(), version: text() },
        OperatorProblem::VolumeSizeIgnored { declared: text(), actual: text() },
        OperatorProblem::DefaultPassword { object: text(), grants_access: None },
        OperatorProblem::PackageGone { object: text(), package: text() },
        OperatorProblem::RestartsAtEveryChange { object: text() },
        OperatorProblem::Drifted { object: text(), parent: text(), fields: vec![] },
        OperatorProblem::SettingsOverridden { object: text(), keys: vec![] },
        OperatorProblem::BudgetIgnored { declared: 3, actual: text() },
        OperatorProblem::EphemeralData { object: text() },
        OperatorProblem::Paused { object: text() },
        OperatorProblem::Stopped { object: text() },
    ])
}

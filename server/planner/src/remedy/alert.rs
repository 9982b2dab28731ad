//! Chooses the remedies for a firing alert.

use menagerie_model::{
    actions::{ActionKind, create::VersionOffer, remedy::Remedy},
    alerts::{Alert, Evidence, Rule},
};

use super::{
    command::{edit_if_unsupported, possible_command},
    for_finding,
    kubectl::Kubectl,
};
use crate::{configure, context::PlanContext, pod_template};

/// Returns the remedies for an alert on an ensemble, best first. `is_available` is as in
/// [`for_finding`].
pub fn for_alert(
    cx: &PlanContext<'_>,
    alert: &Alert,
    versions: &[VersionOffer],
    is_available: &dyn Fn(&Remedy) -> bool,
) -> Vec<Remedy> {
    let kubectl = Kubectl(cx);
    let Evidence::Number { limit, .. } = &alert.evidence else {
        // The stored finding may be outdated: an alert keeps firing for a while after its cause is
        // gone.
        return match cx.status.findings.iter().find(|finding| alert.evidence.is_about(finding)) {
            Some(finding) => for_finding(cx, finding, versions, is_available),
            None if alert.rule == Rule::BackupOverdue && is_available(&Remedy::Backups) => {
                vec![Remedy::Backups]
            }
            None if alert.rule == Rule::Unreachable => vec![kubectl.check_network()],
            None => vec![kubectl.describe_pods(&kubectl.all_members())],
        };
    };
    // The stored member may be outdated too: its volume has been expanded, and another's keeps the
    // alert firing.
    let worst = alert.rule.gauge().and_then(|gauge| {
        gauge
            .worst(&cx.status.members, cx.now)
            .filter(|(_, value)| gauge.is_worse(*value, f64::from(*limit)))
    });
    let Some((member, _)) = worst else {
        return vec![kubectl.describe_pods(&kubectl.all_members())];
    };
    let members = [member.myid];
    let action = match alert.rule {
        Rule::Cpu | Rule::Memory | Rule::Heap => Some(Remedy::Action(ActionKind::PodTemplate)),
        Rule::Connections => Some(Remedy::Action(ActionKind::Configure)),
        Rule::Volume | Rule::VolumeFills => Some(Remedy::Action(ActionKind::ExpandVolumes)),
        Rule::Epoch => cx.leader().map(Remedy::RestartMember),
        _ => None,
    };
    let action = action.filter(is_available);
    let is_client_load = matches!(
        alert.rule,
        Rule::Latency | Rule::Outstanding | Rule::FileDescriptors | Rule::Connections
    );
    let page = is_client_load.then_some(Remedy::Clients).filter(is_available);
    let command = action.is_none().then(|| match alert.rule {
        Rule::Volume | Rule::VolumeFills => {
            possible_command(cx, kubectl.expand_volumes(&members), &members, is_available)
        }
        Rule::Cpu | Rule::Memory | Rule::Heap => edit_if_unsupported(cx, pod_template::blocker(cx)),
        Rule::Connections => edit_if_unsupported(cx, configure::blocker(cx)),
        Rule::Clock => kubectl.check_clock(&member.pod),
        Rule::Certificate => kubectl.describe_pods(&members),
        _ => kubectl.read_logs(&members),
    });
    [action, page, command].into_iter().flatten().collect()
}

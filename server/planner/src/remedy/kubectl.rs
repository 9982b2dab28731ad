//! Builds `kubectl` commands for an ensemble.
//!
//! Each names the cluster as its context, so it fails instead of acting on whichever cluster is
//! current.

use menagerie_model::{
    Health, Member, MyId,
    actions::{
        expand_volumes::doubled,
        remedy::{Purpose, Remedy},
    },
    ensemble::driver::{DriverKind, Layer, RolloutBlocker},
};
use serde_json::{Value, json};

use crate::{context::PlanContext, replace::log_claim};

const POD_COLUMNS: &str = "--output=custom-columns=POD:.metadata.name,STARTED:.status.startTime,IMAGE:.spec.containers[*].image";

pub(super) struct Kubectl<'a>(pub &'a PlanContext<'a>);

impl Kubectl<'_> {
    pub fn command(&self, purpose: Purpose, args: &[&str]) -> Remedy {
        Remedy::Command(purpose, self.line(args))
    }

    pub fn all_members(&self) -> Vec<MyId> {
        self.0.status.members.iter().map(|member| member.myid).collect()
    }

    pub fn members_in(&self, pod: &str) -> Vec<MyId> {
        self.0
            .status
            .members
            .iter()
            .filter(|member| member.pod == pod)
            .map(|member| member.myid)
            .collect()
    }

    /// Describes the whole chain, because any of its controllers may have reported the cause.
    pub fn describe_owners(&self) -> Remedy {
        let objects: Vec<String> = self.0.status.chain.iter().map(resource).collect();
        if objects.is_empty() {
            return self.command(Purpose::ListPods, &["get", "pods", POD_COLUMNS]);
        }
        let args: Vec<&str> =
            std::iter::once("describe").chain(objects.iter().map(String::as_str)).collect();
        self.command(Purpose::DescribeOwner, &args)
    }

    pub fn describe_pods(&self, members: &[MyId]) -> Remedy {
        self.for_each_pod(Purpose::DescribePods, members, "describe", &[])
    }

    pub fn read_logs(&self, members: &[MyId]) -> Remedy {
        self.for_each_pod(
            Purpose::ReadLogs,
            members,
            "logs",
            &["--all-containers", "--prefix", "--tail=200"],
        )
    }

    pub fn list_pods(&self, purpose: Purpose) -> Remedy {
        let pods = self
            .0
            .status
            .members
            .iter()
            .filter(|member| member.facts.is_some())
            .map(|member| member.pod.as_str());
        let args: Vec<&str> =
            ["get", "pods"].into_iter().chain(pods).chain([POD_COLUMNS]).collect();
        self.command(purpose, &args)
    }

    pub fn check_network(&self) -> Remedy {
        self.command(
            Purpose::CheckNetwork,
            &["get", "services,endpointslices,networkpolicies", "--output=wide"],
        )
    }

    pub fn check_clock(&self, pod: &str) -> Remedy {
        Remedy::Command(
            Purpose::CheckClock,
            format!("{}; date -u", self.line(&["exec", &format!("pod/{pod}"), "--", "date", "-u"])),
        )
    }

    /// Doubles the members' claims. This is the one write below the declared object, because claim
    /// templates are immutable.
    pub fn expand_volumes(&self, members: &[MyId]) -> Remedy {
        let patch = |member: &Member| {
            // With a second claim for the transaction log, it is unknown which one is full.
            let volume = member
                .volume
                .as_ref()
                .filter(|volume| !volume.deleting && log_claim(member).is_none())?;
            let storage = doubled(volume.size.as_deref()?)?;
            let patch = json!({ "spec": { "resources": { "requests": { "storage": storage } } } });
            Some(self.line(&[
                "patch",
                &format!("persistentvolumeclaim/{}", volume.claim),
                "--type=merge",
                "--patch",
                &patch.to_string(),
            ]))
        };
        let lines: Option<Vec<String>> = self
            .0
            .status
            .members
            .iter()
            .filter(|member| members.contains(&member.myid))
            .map(patch)
            .collect();
        match lines {
            Some(lines) if !lines.is_empty() => {
                Remedy::Command(Purpose::ExpandVolume, lines.join("\n"))
            }
            _ => self.check_disks(members),
        }
    }

    pub fn check_disks(&self, members: &[MyId]) -> Remedy {
        self.for_each_pod(Purpose::CheckDisk, members, "exec", &["--", "df", "-h"])
    }

    /// Opens the declared object in an editor, unless the rollout that may follow is unsafe.
    pub fn edit(&self) -> Remedy {
        if self.is_rollout_safe() {
            self.write(Purpose::Edit, "edit", &[])
        } else {
            self.describe_owners()
        }
    }

    /// Returns whether a rollout by the owner keeps the data, and leaves at most one voter of a
    /// serving ensemble down.
    pub fn is_rollout_safe(&self) -> bool {
        let status = self.0.status;
        let keeps_data =
            status.members.iter().all(|member| member.storage.is_durable() != Some(false));
        let stops_one_at_most = match self.0.rollout_blocker {
            Some(RolloutBlocker::OnDelete) => true,
            Some(RolloutBlocker::Parallel { .. } | RolloutBlocker::NoReadinessProbe) => false,
            Some(RolloutBlocker::Partition { .. }) | None => {
                self.0.voters().all(Member::keeps_serving)
            }
        };
        keeps_data
            && (stops_one_at_most || matches!(status.health, Health::NoQuorum | Health::Stopped))
    }

    pub fn restore_replicas(&self, from: u16, to: u16) -> Remedy {
        match self.0.size {
            Some(size) => self.set_field(
                Purpose::RestoreReplicas,
                &size.path.iter().map(String::as_str).collect::<Vec<_>>(),
                to.into(),
            ),
            None if self.0.status.driver == DriverKind::StatefulSet && self.knows_schema() => self
                .write(
                    Purpose::RestoreReplicas,
                    "scale",
                    &[&format!("--current-replicas={from}"), &format!("--replicas={to}")],
                ),
            None => self.edit(),
        }
    }

    /// Raises the partition above every pod. An operator would set it back.
    pub fn hold_rollout(&self) -> Remedy {
        let status = self.0.status;
        if status.driver != DriverKind::StatefulSet || !self.knows_schema() {
            return self.describe_owners();
        }
        let path = ["spec", "updateStrategy", "rollingUpdate", "partition"];
        self.set_field(Purpose::HoldRollout, &path, status.replicas.into())
    }

    pub fn set_field(&self, purpose: Purpose, path: &[&str], value: Value) -> Remedy {
        let patch = path.iter().rev().fold(value, |inner, key| Value::from_iter([(*key, inner)]));
        self.patch(purpose, "--type=merge", &patch)
    }

    /// Replaces the image. The patch fails if the first container no longer has `from`, or is a
    /// sidecar.
    pub fn set_image(&self, from: &str, to: &str) -> Remedy {
        let path = "/spec/template/spec/containers/0/image";
        let patch = json!([
            { "op": "test", "path": path, "value": from },
            { "op": "replace", "path": path, "value": to },
        ]);
        self.patch(Purpose::SetImage, "--type=json", &patch)
    }

    fn patch(&self, purpose: Purpose, kind: &str, patch: &Value) -> Remedy {
        if self.knows_schema() {
            self.write(purpose, "patch", &[kind, "--patch", &patch.to_string()])
        } else {
            self.edit()
        }
    }

    fn knows_schema(&self) -> bool {
        !self.0.is_foreign() && self.0.status.unwatched_owner().is_none()
    }

    /// Writes to the object that users declare. Only describes it during an operation, or if there
    /// are several.
    fn write(&self, purpose: Purpose, verb: &str, options: &[&str]) -> Remedy {
        match self.0.status.chain.split_first() {
            Some((top, others))
                if self.0.running.is_none()
                    && others.iter().all(|layer| layer.kind != top.kind) =>
            {
                Remedy::Command(purpose, self.line_for(verb, &resource(top), options))
            }
            _ => self.describe_owners(),
        }
    }

    /// Returns a line for each of the members' pods. If none exists, its owner knows why.
    fn for_each_pod(
        &self,
        purpose: Purpose,
        members: &[MyId],
        verb: &str,
        options: &[&str],
    ) -> Remedy {
        let existing = self
            .0
            .status
            .members
            .iter()
            .filter(|member| members.contains(&member.myid) && member.facts.is_some());
        let lines: Vec<String> = existing
            .map(|member| self.line_for(verb, &format!("pod/{}", member.pod), options))
            .collect();
        if lines.is_empty() {
            self.describe_owners()
        } else {
            Remedy::Command(purpose, lines.join("\n"))
        }
    }

    fn line_for(&self, verb: &str, object: &str, options: &[&str]) -> String {
        let mut args = vec![verb, object];
        args.extend_from_slice(options);
        self.line(&args)
    }

    fn line(&self, args: &[&str]) -> String {
        let name = &self.0.status.name;
        let args: Vec<String> = args.iter().copied().map(quote).collect();
        format!(
            "kubectl --context={} --namespace={} {}",
            quote(&name.cluster),
            quote(&name.namespace),
            args.join(" ")
        )
    }
}

/// Names an object with its API group, because two operators have a kind `ZookeeperCluster`.
fn resource(layer: &Layer) -> String {
    // Kubernetes doesn't validate the kind in an owner reference, so it could pose as an option.
    let kind = layer.kind.trim_start_matches('-').to_ascii_lowercase();
    match layer.api_version.split_once('/') {
        Some((group, _)) => format!("{kind}.{group}/{}", layer.name),
        None => format!("{kind}/{}", layer.name),
    }
}

/// Quotes a word for a POSIX shell. Replaces control characters, which a terminal acts on even
/// between quotes.
fn quote(word: &str) -> String {
    if !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./=,:".contains(c))
    {
        return word.to_owned();
    }
    format!("'{}'", word.replace(char::is_control, "?").replace('\'', r"'\''"))
}

//! Checks whether the namespace would admit the pods and volumes that a change asks for.
//!
//! The StatefulSet's own dry run can't tell, because quotas, LimitRanges and most admission
//! policies apply to pods. What couldn't be checked is named, and doesn't block.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Guard, GuardFact, preflight::QuotaUsage};
use crate::kubernetes::quantity::Quantity;

pub const CPU_LIMIT: &str = "limits.cpu";
/// The resources that each container must state if a quota counts them.
const REQUIRED_RESOURCES: [&str; 4] =
    ["requests.cpu", "requests.memory", CPU_LIMIT, "limits.memory"];
const MIB_IN_MILLI: u128 = 1_000 << 20;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionFact {
    /// The API server has accepted a dry run of the pod.
    PodAdmitted,
    PodRefused {
        message: String,
    },
    /// The pod wasn't tried, or the attempt had no result.
    PodUnchecked,
    /// The namespace has quotas, and they have room.
    QuotasFit,
    /// The quotas, their usage or the LimitRanges couldn't be read, or a quota has scopes.
    QuotasUnchecked,
    QuotaTooSmall {
        quota: String,
        resource: String,
        needed: String,
        left: String,
    },
    /// The quota counts a resource that a container doesn't state, and no LimitRange supplies it.
    AmountMissing {
        quota: String,
        resource: String,
    },
    /// A LimitRange refuses a container's amount, or its lack of one.
    OutOfRange {
        range: String,
        resource: String,
    },
}

impl AdmissionFact {
    pub const fn is_unchecked(&self) -> bool {
        matches!(self, Self::PodUnchecked | Self::QuotasUnchecked)
    }
}

/// Quantities by the name that a quota has for them, such as `requests.cpu` or `pods`.
pub type Amounts = BTreeMap<String, Quantity>;

/// A LimitRange's defaults and bounds for one resource of each container.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ContainerLimit {
    /// The name of the LimitRange.
    pub range: String,
    /// Such as `cpu`.
    pub resource: String,
    pub default_request: Option<Quantity>,
    pub default_limit: Option<Quantity>,
    pub min: Option<Quantity>,
    pub max: Option<Quantity>,
    /// The highest limit as a multiple of the request.
    pub max_ratio: Option<Quantity>,
}

/// The resources that the members will use after a change, and the namespace's rules.
#[derive(Clone, Debug)]
pub struct Admission {
    /// The result of the pod's dry run.
    pub trial: AdmissionFact,
    pub replicas: u16,
    /// The requests and limits of each container of a new pod.
    pub containers: Vec<Amounts>,
    /// The pods that exist, and their containers. Each frees what it has when it is replaced.
    pub existing: Vec<Amounts>,
    /// The CPU limit of a container that has none, if a webhook has given the existing pods one.
    pub supplied_cpu_limit: Option<Quantity>,
    /// The claims that have yet to be created.
    pub new_claims: Vec<Amounts>,
    /// The quotas without scopes, as far as they could be read.
    pub quotas: Vec<QuotaUsage>,
    /// Whether the namespace has, or may have, further quotas.
    pub has_other_quotas: bool,
    /// `None` if the LimitRanges couldn't be read.
    pub limits: Option<Vec<ContainerLimit>>,
}

impl Admission {
    pub fn guards(&self) -> Vec<Guard> {
        let containers: Vec<Amounts> =
            self.containers.iter().map(|container| self.with_defaults(container)).collect();
        let limits = self.limits.iter().flatten();
        let mut facts: Vec<AdmissionFact> = limits
            .filter_map(|limit| containers.iter().find_map(|amounts| limit.check(amounts)))
            .collect();
        facts.extend(self.quotas.iter().filter_map(|quota| self.check_quota(quota, &containers)));
        facts.dedup();
        if facts.is_empty() && self.has_other_quotas {
            facts.push(AdmissionFact::QuotasUnchecked);
        } else if facts.is_empty() && !self.quotas.is_empty() {
            facts.push(AdmissionFact::QuotasFit);
        }
        facts.push(self.trial.clone());
        facts.into_iter().map(guard).collect()
    }

    /// Fills in what Kubernetes would: a limit stands in for its request, and only then do the
    /// LimitRanges' defaults apply.
    fn with_defaults(&self, container: &Amounts) -> Amounts {
        let mut amounts = container.clone();
        for (name, limit) in container {
            if let Some(resource) = name.strip_prefix("limits.") {
                amounts.entry(format!("requests.{resource}")).or_insert(*limit);
            }
        }
        for limit in self.limits.iter().flatten() {
            for (kind, default) in
                [("requests", limit.default_request), ("limits", limit.default_limit)]
            {
                if let Some(default) = default {
                    amounts.entry(format!("{kind}.{}", limit.resource)).or_insert(default);
                }
            }
        }
        if let Some(limit) = self.supplied_cpu_limit {
            amounts.entry(CPU_LIMIT.to_owned()).or_insert(limit);
        }
        amounts
    }

    fn check_quota(&self, usage: &QuotaUsage, containers: &[Amounts]) -> Option<AdmissionFact> {
        let (quota, resource) = (usage.quota.clone(), usage.resource.clone());
        let name = match resource.trim_start_matches("count/") {
            short @ ("cpu" | "memory" | "ephemeral-storage") => format!("requests.{short}"),
            name => name.to_owned(),
        };
        if REQUIRED_RESOURCES.contains(&name.as_str())
            && containers.iter().any(|amounts| !amounts.contains_key(&name))
        {
            return Some(if self.limits.is_some() {
                AdmissionFact::AmountMissing { quota, resource }
            } else {
                AdmissionFact::QuotasUnchecked
            });
        }
        let per_pod =
            if name == "pods" { Quantity::from_units(1).milli() } else { total(containers, &name) };
        let needed = per_pod
            .saturating_mul(self.replicas.into())
            .saturating_add(total(&self.new_claims, &name))
            .saturating_sub(total(&self.existing, &name));
        // A new quota has no usage until its controller has counted it.
        let (Some(hard), Some(used)) = (Quantity::parse(&usage.hard), Quantity::parse(&usage.used))
        else {
            return Some(AdmissionFact::QuotasUnchecked);
        };
        let left = hard.milli().saturating_sub(used.milli());
        (needed > left).then(|| AdmissionFact::QuotaTooSmall {
            quota,
            resource,
            needed: format(&name, needed),
            left: format(&name, left),
        })
    }
}

/// Sums one resource, in thousandths.
fn total(all: &[Amounts], name: &str) -> u128 {
    all.iter().filter_map(|amounts| amounts.get(name)).map(|amount| amount.milli()).sum()
}

impl ContainerLimit {
    fn check(&self, amounts: &Amounts) -> Option<AdmissionFact> {
        let request = amounts.get(&format!("requests.{}", self.resource)).copied();
        let limit = amounts.get(&format!("limits.{}", self.resource)).copied();
        let is_too_low = self.min.is_some_and(|min| request.is_none_or(|request| request < min));
        let is_too_high = self.max.is_some_and(|max| limit.is_none_or(|limit| limit > max));
        let is_too_far_apart = self.max_ratio.is_some_and(|ratio| {
            request.zip(limit).is_none_or(|(request, limit)| {
                limit.milli().saturating_mul(1_000) > request.milli().saturating_mul(ratio.milli())
            })
        });
        let is_default_below_request =
            limit.is_some() && limit == self.default_limit && request > limit;
        let is_refused = is_too_low || is_too_high || is_too_far_apart || is_default_below_request;
        is_refused.then(|| AdmissionFact::OutOfRange {
            range: self.range.clone(),
            resource: self.resource.clone(),
        })
    }
}

pub fn guard(fact: AdmissionFact) -> Guard {
    let passes = fact.is_unchecked()
        || matches!(fact, AdmissionFact::PodAdmitted | AdmissionFact::QuotasFit);
    let fact = GuardFact::Admission(fact);
    if passes { Guard::passes(fact) } else { Guard::blocks(fact) }
}

fn format(resource: &str, milli: u128) -> String {
    if resource.ends_with("memory") || resource.ends_with("storage") {
        format!("{}Mi", milli.div_ceil(MIB_IN_MILLI))
    } else if milli.is_multiple_of(1_000) {
        (milli / 1_000).to_string()
    } else {
        format!("{milli}m")
    }
}

#[cfg(test)]
mod tests {
    use super::{AdmissionFact::*, *};

    fn amounts(pairs: &[(&str, &str)]) -> Amounts {
        pairs
            .iter()
            .map(|(name, text)| ((*name).to_owned(), Quantity::parse(text).unwrap()))
            .collect()
    }

    /// Three new members under one quota.
    fn under_quota(resource: &str, used: &str, hard: &str) -> Admission {
        Admission {
            trial: PodUnchecked,
            replicas: 3,
            containers: vec![amounts(&[("requests.cpu", "250m"), ("limits.memory", "512Mi")])],
            existing: Vec::new(),
            supplied_cpu_limit: None,
            new_claims: vec![amounts(&[("requests.storage", "1Gi")]); 3],
            quotas: vec![QuotaUsage {
                quota: "team".into(),
                resource: resource.into(),
                used: used.into(),
                hard: hard.into(),
            }],
            has_other_quotas: false,
            limits: Some(Vec::new()),
        }
    }

    fn first_fact(admission: &Admission) -> AdmissionFact {
        let GuardFact::Admission(fact) = admission.guards().remove(0).fact else { unreachable!() };
        fact
    }

    #[test]
    fn quota_must_have_room_for_all_members() {
        for (resource, used, fitting, tight, needed, left) in [
            ("cpu", "1", "1750m", "1500m", "750m", "500m"),
            ("requests.memory", "0", "1536Mi", "1Gi", "1536Mi", "1024Mi"),
            ("count/pods", "8", "11", "10", "3", "2"),
            ("requests.storage", "1Gi", "4Gi", "2Gi", "3072Mi", "1024Mi"),
        ] {
            assert_eq!(first_fact(&under_quota(resource, used, fitting)), QuotasFit, "{resource}");
            let too_small = QuotaTooSmall {
                quota: "team".into(),
                resource: resource.into(),
                needed: needed.into(),
                left: left.into(),
            };
            assert_eq!(first_fact(&under_quota(resource, used, tight)), too_small);
        }
    }

    #[test]
    fn quota_with_unreadable_figure_is_unchecked() {
        assert_eq!(first_fact(&under_quota("cpu", "", "4")), QuotasUnchecked);
        assert_eq!(first_fact(&under_quota("cpu", "0", "many")), QuotasUnchecked);
    }

    #[test]
    fn replaced_pods_free_their_share_of_a_full_quota() {
        let full = Admission {
            existing: vec![amounts(&[("requests.cpu", "250m")]); 3],
            ..under_quota("requests.cpu", "750m", "750m")
        };
        assert_eq!(first_fact(&full), QuotasFit);
    }

    #[test]
    fn missing_limit_blocks_only_if_no_limit_range_can_supply_it() {
        let with =
            |limits| first_fact(&Admission { limits, ..under_quota("limits.cpu", "0", "3") });
        let default = |limit| {
            Some(vec![ContainerLimit {
                range: "r".into(),
                resource: "cpu".into(),
                default_limit: Quantity::parse(limit),
                ..Default::default()
            }])
        };
        assert_eq!(
            with(Some(Vec::new())),
            AmountMissing { quota: "team".into(), resource: "limits.cpu".into() }
        );
        assert_eq!(with(None), QuotasUnchecked);
        assert_eq!(
            first_fact(&Admission {
                supplied_cpu_limit: Quantity::parse("1"),
                ..under_quota(CPU_LIMIT, "0", "3")
            }),
            QuotasFit
        );
        assert_eq!(with(default("1")), QuotasFit);
        assert!(matches!(with(default("2")), QuotaTooSmall { .. }));
        assert_eq!(with(default("100m")), OutOfRange { range: "r".into(), resource: "cpu".into() });
    }
}

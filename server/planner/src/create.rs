//! Plans a new ensemble: write its objects, then wait for its voters. The caller supplies the
//! objects.

use menagerie_model::{
    EnsembleName, OperationId, Permission, QuorumBar, Timestamp, Uid, VoterState,
    actions::{
        create::{CreateSpec, VolumePolicy, fact::CreateFact},
        intent::Intent,
        pod_template::PodKey,
        restart::RestartFact,
        scheduling::SchedulingFact,
        size::{ScaleFact, SizeError},
    },
    ensemble::{driver::DriverKind, release::KnownIssue},
    kubernetes::node::Node,
    plan::{Guard, GuardFact, Plan, PlannedStep, Step, Write, verdict},
};

use super::{
    context::Pace, guards::missing_permissions, restart::PRAVEGA_START_S, scheduling, security,
};

/// The inputs for planning a new ensemble.
#[derive(Clone, Debug)]
pub struct CreateContext {
    /// Kind and name of an object that already has the name.
    pub taken_by: Option<String>,
    /// The claims adopted from an earlier ensemble of the same name, and whether the new ensemble
    /// can read their data.
    pub adopted_claims: Option<(Vec<String>, bool)>,
    pub namespace_exists: bool,
    /// The namespaces that OpenSaola's operators watch. Only set if OpenSaola creates the ensemble
    /// and no operator watches its namespace.
    pub watched_elsewhere: Option<Vec<String>>,
    /// Whether the namespace enforces Pod Security `restricted`.
    pub is_restricted: bool,
    /// Whether a pod in the cluster runs the image, which means that some node has it.
    pub image_seen: bool,
    /// The cluster's nodes, if they can be read.
    pub nodes: Option<Vec<Node>>,
    /// The operation that has locked the name.
    pub running: Option<OperationId>,
    /// The required Kubernetes permissions that Menagerie is known to lack.
    pub missing: Vec<Permission>,
    /// Whether Menagerie is known to lack permission to create a NetworkPolicy. If so, none is
    /// created.
    pub policy_refused: bool,
    /// Every object that will be written, without secrets.
    pub objects: Vec<Write>,
    pub pace: Pace,
    pub now: Timestamp,
}

/// Time to write the objects.
const WRITE_S: u16 = 2;
/// Time until a new ensemble has a leader and all voters serve (measured: 3 to 5 s until Ready,
/// then 2 to 5 s until there is a leader).
const SERVE_S: u16 = 15;

/// Plans the creation of an ensemble.
pub fn plan(name: EnsembleName, spec: CreateSpec, cx: CreateContext) -> Plan {
    let mut guards = guards(&name, &spec, &cx);
    guards.sort_by_key(|guard| guard.outcome);
    let voters = spec.members;
    Plan {
        ensemble: name,
        verdict: verdict(&guards),
        guards,
        now: QuorumBar::new(Vec::new(), Vec::new()),
        after: QuorumBar {
            observers: vec![VoterState::Follower; spec.observers.into()],
            ..all_serving(voters)
        },
        steps: steps(spec.driver, voters, cx.objects.len() as u16, cx.pace),
        writes: cx.objects,
        intent: Intent::Create(Box::new(spec)),
        uid: Uid::default(),
        observed_version: String::new(),
        fingerprint: String::new(),
        planned_at: cx.now,
        last: None,
        policy: None,
    }
}

fn guards(name: &EnsembleName, spec: &CreateSpec, cx: &CreateContext) -> Vec<Guard> {
    let free = GuardFact::Create(CreateFact::NameFree { taken_by: cx.taken_by.clone() });
    let idle = GuardFact::NoOtherOperation { running: cx.running.clone() };
    let size = GuardFact::Scale(ScaleFact::TargetSize {
        to: spec.members,
        error: SizeError::for_size(spec.members),
    });
    let mut guards = vec![
        if cx.taken_by.is_some() { Guard::blocks(free) } else { Guard::passes(free) },
        if cx.running.is_some() { Guard::blocks(idle) } else { Guard::passes(idle) },
        if SizeError::for_size(spec.members).is_some() {
            Guard::blocks(size)
        } else {
            Guard::passes(size)
        },
    ];
    guards.extend(missing_permissions(name, &cx.missing));
    guards.extend(cx.adopted_claims.clone().map(|(claims, known)| {
        let fact = GuardFact::Create(CreateFact::VolumesTakenOver { claims, known });
        if known { Guard::warns(fact) } else { Guard::blocks(fact) }
    }));
    guards.extend(check_scheduling(spec, cx.nodes.as_deref()));
    guards.extend(security::check_authority(&spec.security).map(security::guard));
    if cx.is_restricted {
        // pravega's object has no field for a container's security context. The fork in OpenSaola's
        // package may set one.
        let fact = GuardFact::Create(CreateFact::NamespaceRestricted {
            namespace: name.namespace.clone(),
        });
        match spec.driver {
            DriverKind::Pravega => guards.push(Guard::blocks(fact)),
            DriverKind::OpenSaola => guards.push(Guard::warns(fact)),
            DriverKind::StatefulSet
            | DriverKind::Stackable
            | DriverKind::Foreign
            | DriverKind::Address
            | DriverKind::Tenant => {}
        }
    }
    if spec.members == 1 {
        guards.push(Guard::warns(RestartFact::SingleMemberOutage));
    }
    if spec.volumes != VolumePolicy::Retain {
        guards.push(Guard::warns(CreateFact::DataNotRetained { volumes: spec.volumes }));
    }
    if let Some(watched) = &cx.watched_elsewhere {
        guards.push(Guard::warns(CreateFact::NotWatched {
            namespace: name.namespace.clone(),
            watched: watched.clone(),
        }));
    }
    if !cx.namespace_exists {
        guards
            .push(Guard::warns(CreateFact::NamespaceCreated { namespace: name.namespace.clone() }));
    }
    let is_own = spec.driver == DriverKind::StatefulSet;
    let refused = is_own && spec.network_policy && cx.policy_refused;
    // An operator's ensemble never gets a NetworkPolicy, which is news only to a user who asked for
    // one.
    let lacks_policy = if is_own { refused || !spec.network_policy } else { spec.network_policy };
    if lacks_policy {
        guards.push(Guard::warns(CreateFact::PortsOpen { refused }));
    }
    if KnownIssue::for_version(&spec.version).is_some() {
        guards.push(Guard::warns(GuardFact::ReleaseFlawed { version: spec.version.clone() }));
    }
    if !cx.image_seen {
        guards.push(Guard::warns(CreateFact::ImagePull { image: spec.image.clone() }));
    }
    guards
}

/// Checks scheduling if the spec constrains the choice of nodes. Resource requests were already
/// checked with their form fields.
fn check_scheduling(spec: &CreateSpec, nodes: Option<&[Node]>) -> Vec<Guard> {
    let affects_scheduling = |key| {
        matches!(
            key,
            PodKey::NodeSelector
                | PodKey::Tolerations
                | PodKey::AntiAffinity
                | PodKey::NodeAffinity
        )
    };
    match nodes {
        _ if !spec.pods.iter().any(|change| affects_scheduling(change.key)) => Vec::new(),
        Some(nodes) => scheduling::check_pods(&spec.pod_requirements(), spec.replicas(), nodes),
        None => vec![Guard::warns(SchedulingFact::NodesNotSeen)],
    }
}

fn steps(driver: DriverKind, voters: u16, objects: u16, pace: Pace) -> Vec<PlannedStep> {
    // pravega's operator starts one member after the other.
    let serve_s = if matches!(driver, DriverKind::Pravega | DriverKind::OpenSaola) {
        voters.saturating_mul(PRAVEGA_START_S)
    } else {
        SERVE_S
    };
    let planned = QuorumBar::new(vec![VoterState::Planned; usize::from(voters)], Vec::new());
    vec![
        PlannedStep {
            step: Step::WriteObjects { count: objects },
            during: planned.clone(),
            estimate_s: WRITE_S,
        },
        PlannedStep { step: Step::AwaitServing { voters }, during: planned, estimate_s: serve_s },
        PlannedStep {
            step: Step::Watch { seconds: pace.watch_s },
            during: all_serving(voters),
            estimate_s: pace.watch_s,
        },
    ]
}

/// Returns the state in which all voters serve under one leader.
fn all_serving(voters: u16) -> QuorumBar {
    QuorumBar::new(
        (0..voters)
            .map(|index| if index == 0 { VoterState::Leader } else { VoterState::Follower })
            .collect(),
        Vec::new(),
    )
}

#[cfg(test)]
mod tests {
    use menagerie_model::plan::{DiffLine, GuardOutcome, PlanVerdict};

    use menagerie_model::IntoEnumIterator;

    use super::*;
    use crate::example::step_labels;

    fn context() -> CreateContext {
        CreateContext {
            taken_by: None,
            adopted_claims: None,
            namespace_exists: true,
            watched_elsewhere: None,
            is_restricted: false,
            image_seen: true,
            nodes: None,
            running: None,
            missing: vec![],
            policy_refused: false,
            objects: vec![Write {
                object: "StatefulSet prod/orders".into(),
                step: 0,
                lines: vec![DiffLine::Added("kind: StatefulSet".into())],
            }],
            pace: Pace { steady_s: 10, watch_s: 30 },
            now: Timestamp::from_ms(0),
        }
    }

    fn plan_for(members: u16, cx: CreateContext) -> Plan {
        plan(EnsembleName::new("alpha", "prod", "orders"), spec(members), cx)
    }

    fn plan_with(volumes: VolumePolicy) -> Plan {
        plan(
            EnsembleName::new("alpha", "prod", "orders"),
            CreateSpec { volumes, ..spec(3) },
            context(),
        )
    }

    fn spec(members: u16) -> CreateSpec {
        let text = String::from;
        CreateSpec {
            driver: DriverKind::StatefulSet,
            members,
            version: text("3.9.4"),
            image: text("zookeeper:3.9.4"),
            cpu: text("100m"),
            memory: text("512Mi"),
            heap_mb: 256,
            pods: vec![],
            storage: text("1Gi"),
            storage_class: None,
            volumes: VolumePolicy::Retain,
            package: None,
            network_policy: true,
            reuses_volumes: false,
            observers: 0,
            settings: Vec::new(),
            security: Default::default(),
        }
    }

    #[test]
    fn create_writes_objects_then_awaits_voters() {
        let plan = plan_for(3, context());
        assert_eq!(plan.verdict, PlanVerdict::Allowed);
        assert_eq!(step_labels(&plan), ["write 1", "await 3", "watch"]);
        assert_eq!(plan.after.quorum().fault_tolerance(), Some(1));
    }

    #[test]
    fn fingerprint_ignores_image_pull() {
        let fingerprint = |cx: CreateContext| {
            serde_json::to_string(&plan_for(3, cx).fingerprint_input()).unwrap()
        };
        assert_eq!(
            fingerprint(CreateContext { image_seen: false, ..context() }),
            fingerprint(context())
        );
        assert_ne!(
            fingerprint(CreateContext { namespace_exists: false, ..context() }),
            fingerprint(context())
        );
    }

    #[test]
    fn blockers_and_warnings_are_reported() {
        let taken =
            plan_for(3, CreateContext { taken_by: Some("StatefulSet orders".into()), ..context() });
        assert_eq!(
            taken.blocker(),
            Some(&GuardFact::Create(CreateFact::NameFree {
                taken_by: Some("StatefulSet orders".into())
            }))
        );
        let busy =
            plan_for(3, CreateContext { running: Some(OperationId("op".into())), ..context() });
        assert_eq!(busy.verdict, PlanVerdict::Blocked);
        let missing = vec![Permission::new("create", "", "secrets")];
        let forbidden = plan_for(3, CreateContext { missing: missing.clone(), ..context() });
        let fact = GuardFact::MissingPermissions {
            cluster: "alpha".into(),
            namespace: "prod".into(),
            missing,
        };
        assert_eq!(forbidden.blocker(), Some(&fact));
        let watched_elsewhere = Some(vec!["shop".to_owned()]);
        let warned = plan_for(
            1,
            CreateContext {
                namespace_exists: false,
                watched_elsewhere,
                image_seen: false,
                ..context()
            },
        );
        assert_eq!(warned.verdict, PlanVerdict::Warned);
        assert_eq!(warned.guards.iter().filter(|g| g.outcome == GuardOutcome::Warns).count(), 4);
    }

    #[test]
    fn data_in_pods_and_a_missing_network_policy_are_losses() {
        for (spec, policy_refused, losses) in [
            (spec(3), false, 0),
            (spec(3), true, 1),
            (CreateSpec { network_policy: false, ..spec(3) }, false, 0),
            (CreateSpec { volumes: VolumePolicy::Ephemeral, ..spec(3) }, false, 1),
            (CreateSpec { volumes: VolumePolicy::Delete, ..spec(3) }, false, 0),
        ] {
            let plan = plan(
                EnsembleName::new("alpha", "prod", "orders"),
                spec,
                CreateContext { policy_refused, ..context() },
            );
            assert_eq!(plan.losses().count(), losses, "{:?}", plan.guards);
        }
    }

    #[test]
    fn open_ports_and_flawed_release_warn() {
        let warnings = |spec: CreateSpec, policy_refused| {
            let plan = plan(
                EnsembleName::new("alpha", "prod", "orders"),
                spec,
                CreateContext { policy_refused, ..context() },
            );
            plan.guards
                .into_iter()
                .filter(|guard| guard.outcome == GuardOutcome::Warns)
                .map(|guard| guard.fact)
                .collect::<Vec<_>>()
        };
        assert_eq!(warnings(spec(3), false), []);
        assert_eq!(
            warnings(spec(3), true),
            [GuardFact::Create(CreateFact::PortsOpen { refused: true })]
        );
        assert_eq!(
            warnings(CreateSpec { network_policy: false, ..spec(3) }, true),
            [GuardFact::Create(CreateFact::PortsOpen { refused: false })]
        );
        let by_operator =
            |network_policy| CreateSpec { driver: DriverKind::Pravega, network_policy, ..spec(3) };
        assert_eq!(
            warnings(by_operator(true), true),
            [GuardFact::Create(CreateFact::PortsOpen { refused: false })]
        );
        assert_eq!(warnings(by_operator(false), false), []);
        let old = CreateSpec { version: "3.8.4".into(), ..spec(3) };
        assert_eq!(warnings(old, false), [GuardFact::ReleaseFlawed { version: "3.8.4".into() }]);
    }

    #[test]
    fn restricted_namespace_blocks_only_pravega() {
        let verdict = |driver| {
            plan(
                EnsembleName::new("alpha", "prod", "orders"),
                CreateSpec { driver, ..spec(3) },
                CreateContext { is_restricted: true, ..context() },
            )
            .verdict
        };
        assert_eq!(verdict(DriverKind::Pravega), PlanVerdict::Blocked);
        assert_eq!(verdict(DriverKind::OpenSaola), PlanVerdict::Warned);
        assert_eq!(verdict(DriverKind::StatefulSet), PlanVerdict::Allowed);
    }

    #[test]
    fn unretained_data_warns() {
        let warns = |volumes| {
            plan_with(volumes).guards.iter().any(|guard| {
                guard.fact == GuardFact::Create(CreateFact::DataNotRetained { volumes })
            })
        };
        assert_eq!(VolumePolicy::iter().map(warns).collect::<Vec<_>>(), [false, true, true]);
    }
}

//! Plans a new ensemble: write its objects, then wait for its voters. The caller supplies the objects.

use super::{
    Guard, GuardFact, Intent, Pace, Plan, PlannedStep, Step, Write, guards::panel_may_not, placing, restart::PRAVEGA_START_S, verdict,
};
use crate::{
    Cell, EnsembleName, OperationId, Permission, Strip, Timestamp,
    action::{
        create::{CreateSpec, Volumes},
        pod_template::PodKey,
        size::SizeFault,
    },
    ensemble::{driver::DriverKind, release::Known},
    kubernetes::node::Node,
};

/// The inputs for planning a new ensemble.
#[derive(Clone, Debug)]
pub struct Site {
    /// Kind and name of an object that already has the name.
    pub taken_by: Option<String>,
    /// The claims adopted from an earlier ensemble of the same name, and whether the new ensemble can read their data.
    pub kept: Option<(Vec<String>, bool)>,
    pub namespace_exists: bool,
    /// The namespaces that OpenSaola's operators watch. Only set if OpenSaola creates the ensemble and no operator watches its namespace.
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
    /// Whether Menagerie is known to lack permission to create a NetworkPolicy. If so, none is created.
    pub policy_refused: bool,
    /// Every object that will be written, without secrets.
    pub objects: Vec<Write>,
    pub pace: Pace,
    pub now: Timestamp,
}

/// Time to write the objects.
const WRITE_S: u16 = 2;
/// Time until a new ensemble has a leader and all voters serve (measured: 3 to 5 s until Ready, then 2 to 5 s until there is a leader).
const SERVE_S: u16 = 15;

/// Plans the creation of an ensemble.
pub fn plan(name: EnsembleName, spec: CreateSpec, site: Site) -> Plan {
    let mut guards = guards(&name, &spec, &site);
    guards.sort_by_key(|guard| guard.outcome);
    let voters = spec.members;
    Plan {
        ensemble: name,
        verdict: verdict(&guards),
        guards,
        now: Strip::new(Vec::new(), Vec::new()),
        after: serving(voters),
        steps: steps(spec.driver, voters, site.objects.len() as u16, site.pace),
        writes: site.objects,
        intent: Intent::Create(Box::new(spec)),
        uid: String::new(),
        seen: String::new(),
        fingerprint: String::new(),
        planned_at: site.now,
        last: None,
    }
}

fn guards(name: &EnsembleName, spec: &CreateSpec, site: &Site) -> Vec<Guard> {
    let free = GuardFact::NameFree { taken_by: site.taken_by.clone() };
    let idle = GuardFact::NoOtherOperation { running: site.running.clone() };
    let size = GuardFact::TargetSize { to: spec.members, fault: SizeFault::of(spec.members) };
    let mut guards = vec![
        if site.taken_by.is_some() { Guard::blocks(free) } else { Guard::passes(free) },
        if site.running.is_some() { Guard::blocks(idle) } else { Guard::passes(idle) },
        if SizeFault::of(spec.members).is_some() { Guard::blocks(size) } else { Guard::passes(size) },
    ];
    guards.extend(panel_may_not(name, &site.missing));
    guards.extend(site.kept.clone().map(|(claims, known)| {
        let fact = GuardFact::VolumesTakenOver { claims, known };
        if known { Guard::warns(fact) } else { Guard::blocks(fact) }
    }));
    guards.extend(placed(spec, site.nodes.as_deref()));
    if site.is_restricted {
        // pravega's object has no field for a container's security context. The fork in OpenSaola's package may set one.
        let fact = GuardFact::NamespaceRestricted { namespace: name.namespace.clone() };
        match spec.driver {
            DriverKind::Pravega => guards.push(Guard::blocks(fact)),
            DriverKind::OpenSaola => guards.push(Guard::warns(fact)),
            DriverKind::StatefulSet | DriverKind::Stackable | DriverKind::Foreign => {}
        }
    }
    if spec.members == 1 {
        guards.push(Guard::warns(GuardFact::SingleMemberAway));
    }
    if spec.volumes != Volumes::Retain {
        guards.push(Guard::warns(GuardFact::DataGoes { volumes: spec.volumes }));
    }
    if let Some(watched) = &site.watched_elsewhere {
        guards.push(Guard::warns(GuardFact::NotWatched { namespace: name.namespace.clone(), watched: watched.clone() }));
    }
    if !site.namespace_exists {
        guards.push(Guard::warns(GuardFact::NamespaceMade { namespace: name.namespace.clone() }));
    }
    let refused = spec.network_policy && site.policy_refused;
    if spec.driver == DriverKind::StatefulSet && (refused || !spec.network_policy) {
        guards.push(Guard::warns(GuardFact::PortsOpen { refused }));
    }
    if Known::against(&spec.version).is_some() {
        guards.push(Guard::warns(GuardFact::ReleaseFlawed { version: spec.version.clone() }));
    }
    if !site.image_seen {
        guards.push(Guard::warns(GuardFact::ImagePull { image: spec.image.clone() }));
    }
    guards
}

/// Checks scheduling if the spec constrains the choice of nodes. Resource requests were already checked with their form fields.
fn placed(spec: &CreateSpec, nodes: Option<&[Node]>) -> Vec<Guard> {
    let chooses = |key| matches!(key, PodKey::NodeSelector | PodKey::Tolerations | PodKey::AntiAffinity);
    match nodes {
        _ if !spec.pods.iter().any(|change| chooses(change.key)) => Vec::new(),
        Some(nodes) => placing::of_pods(&spec.asks(), spec.members, nodes),
        None => vec![Guard::warns(GuardFact::NodesNotSeen)],
    }
}

fn steps(driver: DriverKind, voters: u16, objects: u16, pace: Pace) -> Vec<PlannedStep> {
    // pravega's operator starts one member after the other.
    let serve_s =
        if matches!(driver, DriverKind::Pravega | DriverKind::OpenSaola) { voters.saturating_mul(PRAVEGA_START_S) } else { SERVE_S };
    let coming = Strip::new(vec![Cell::Planned; usize::from(voters)], Vec::new());
    vec![
        PlannedStep { step: Step::WriteObjects { count: objects }, during: coming.clone(), about_s: WRITE_S },
        PlannedStep { step: Step::AwaitServing { voters }, during: coming, about_s: serve_s },
        PlannedStep { step: Step::Watch { seconds: pace.watch_s }, during: serving(voters), about_s: pace.watch_s },
    ]
}

/// Returns the state in which all voters serve under one leader.
fn serving(voters: u16) -> Strip {
    Strip::new((0..voters).map(|place| if place == 0 { Cell::Leader } else { Cell::Follower }).collect(), Vec::new())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::{DiffLine, GuardOutcome, PlanVerdict, example::words};

    fn site() -> Site {
        Site {
            taken_by: None,
            kept: None,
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

    fn plan_of(members: u16, site: Site) -> Plan {
        plan(EnsembleName::new("alpha", "prod", "orders"), spec(members), site)
    }

    fn plan_with(volumes: Volumes) -> Plan {
        plan(EnsembleName::new("alpha", "prod", "orders"), CreateSpec { volumes, ..spec(3) }, site())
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
            volumes: Volumes::Retain,
            package: None,
            network_policy: true,
            takes_over: false,
        }
    }

    #[test]
    fn create_writes_objects_then_awaits_voters() {
        let plan = plan_of(3, site());
        assert_eq!(plan.verdict, PlanVerdict::Allowed);
        assert_eq!(words(&plan), ["write 1", "await 3", "watch"]);
        assert_eq!(plan.after.quorum().survives(), Some(1));
    }

    #[test]
    fn fingerprint_ignores_image_pull() {
        let essence = |site: Site| serde_json::to_string(&plan_of(3, site).essence()).unwrap();
        assert_eq!(essence(Site { image_seen: false, ..site() }), essence(site()));
        assert_ne!(essence(Site { namespace_exists: false, ..site() }), essence(site()));
    }

    #[test]
    fn blockers_and_warnings_are_reported() {
        let taken = plan_of(3, Site { taken_by: Some("StatefulSet orders".into()), ..site() });
        assert_eq!(taken.obstacle(), Some(&GuardFact::NameFree { taken_by: Some("StatefulSet orders".into()) }));
        let busy = plan_of(3, Site { running: Some(OperationId("op".into())), ..site() });
        assert_eq!(busy.verdict, PlanVerdict::Blocked);
        let missing = vec![Permission::of("create", "", "secrets")];
        let forbidden = plan_of(3, Site { missing: missing.clone(), ..site() });
        let fact = GuardFact::PanelMayNot { cluster: "alpha".into(), namespace: "prod".into(), missing };
        assert_eq!(forbidden.obstacle(), Some(&fact));
        let watched_elsewhere = Some(vec!["shop".to_owned()]);
        let warned = plan_of(1, Site { namespace_exists: false, watched_elsewhere, image_seen: false, ..site() });
        assert_eq!(warned.verdict, PlanVerdict::Warned);
        assert_eq!(warned.guards.iter().filter(|g| g.outcome == GuardOutcome::Warns).count(), 4);
    }

    #[test]
    fn open_ports_and_flawed_release_warn() {
        let warned = |spec: CreateSpec, policy_refused| {
            let plan = plan(EnsembleName::new("alpha", "prod", "orders"), spec, Site { policy_refused, ..site() });
            plan.guards.into_iter().filter(|guard| guard.outcome == GuardOutcome::Warns).map(|guard| guard.fact).collect::<Vec<_>>()
        };
        assert_eq!(warned(spec(3), false), []);
        assert_eq!(warned(spec(3), true), [GuardFact::PortsOpen { refused: true }]);
        assert_eq!(warned(CreateSpec { network_policy: false, ..spec(3) }, true), [GuardFact::PortsOpen { refused: false }]);
        let old = CreateSpec { version: "3.8.4".into(), ..spec(3) };
        assert_eq!(warned(old, false), [GuardFact::ReleaseFlawed { version: "3.8.4".into() }]);
    }

    #[test]
    fn restricted_namespace_blocks_only_pravega() {
        let verdict = |driver| {
            plan(EnsembleName::new("alpha", "prod", "orders"), CreateSpec { driver, ..spec(3) }, Site { is_restricted: true, ..site() })
                .verdict
        };
        assert_eq!(verdict(DriverKind::Pravega), PlanVerdict::Blocked);
        assert_eq!(verdict(DriverKind::OpenSaola), PlanVerdict::Warned);
        assert_eq!(verdict(DriverKind::StatefulSet), PlanVerdict::Allowed);
    }

    #[test]
    fn unretained_data_warns() {
        let warned = |volumes| plan_with(volumes).guards.iter().any(|guard| guard.fact == GuardFact::DataGoes { volumes });
        assert_eq!(Volumes::ALL.map(warned), [false, true, true]);
    }
}

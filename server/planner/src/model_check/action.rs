//! The actions that users request, and the mapping from plan steps to effects on the world.

use menagerie_model::{
    EnsembleStatus, Member, MyId, ServerFault,
    actions::{
        adoption::{AdoptionStage, AdoptionStep},
        expand_volumes::{ClaimState, VolumePurpose},
        pod_template::{PodChange, PodKey},
        restart::RestartBy,
        security::{SecurityChange, SecurityStep, rotation},
        settings::{SettingChange, SettingKey},
    },
    ensemble::{driver::DriverKind, finding::Finding},
    plan::{GuardFact, Plan, Step, step::PlannedConversion},
};

use super::{
    super::{
        adopt::{self, AdoptionInputs},
        configure::{self, deployed::DeployedInputs},
        context::PlanContext,
        example::Example,
        expand_volumes::{self, ExpansionInputs, TemplateState},
        pod_template, repair, replace, restart, scale,
        security::{self, SecurityInputs},
        start, stop, upgrade,
    },
    observe::revision,
    server::Template,
    world::Owner,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    Restart,
    RestartByOwner,
    RestartMember(MyId),
    /// A change to a working or a broken pod template.
    Template(Template),
    Scale(u16),
    /// Scales to this many voters and observers.
    Observers(u16, u16),
    Repair,
    Replace(MyId),
    Stop,
    Start,
    /// An adoption whose template works or doesn't.
    Adopt(Template),
    UndoAdoption,
    /// Turns on SASL between members, in three rounds whose templates work or don't.
    Security(Template),
    /// A setting that the user deploys, with a template that works or doesn't.
    Deploy(Template),
    /// A version whose image works or doesn't. Where pravega's operator runs the pods, it goes
    /// through a `Middleware`.
    Upgrade(Template),
    /// A new password in a `Middleware`, whose operator leaves the restarts to Menagerie.
    RotatePassword,
    /// An expansion that was planned while every disk was full. Any member may have recovered
    /// since.
    ExpandVolumes,
}

/// A plan step, reduced to what it changes or waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    Restart(MyId),
    StartMember(MyId),
    StopMember(MyId),
    GiveVotes(Vec<MyId>),
    TakeVotes(Vec<MyId>),
    SetObservers(Vec<MyId>),
    DeleteVolume(usize),
    WriteTemplate(Template),
    ReplacePods(Vec<usize>),
    /// Deletes those of these pods that only wait for the end of their back-off.
    SkipBackOff(Vec<usize>),
    ReplaceMember(MyId),
    StopAll(usize),
    StartAll(usize),
    AwaitServing,
    /// Sets the operator's size, so that it adds or removes members.
    SetOperatorSize(usize),
    /// Waits until the owner has replaced all pods for a new template. `AwaitRestart` also does,
    /// but deletes no stuck pod.
    AwaitPods,
    AwaitRestart,
    /// Enters a stage of an adoption, with its template.
    EnterStage(AdoptionStage, Template),
    /// Ends an adoption under this owner.
    EndAdoption(Owner),
}

impl Action {
    /// Returns every modelled action. Create and Delete aren't modelled, nor are settings that
    /// Menagerie writes itself.
    pub fn all(max_servers: usize) -> impl Iterator<Item = Self> {
        let sizes = [1, 3, 5]
            .into_iter()
            .filter(move |to| usize::from(*to) <= max_servers)
            .map(Self::Scale);
        let members = (1..=max_servers as MyId)
            .flat_map(|myid| [Self::Replace(myid), Self::RestartMember(myid)]);
        let templates = [Self::Template(Template::New), Self::Template(Template::Bad)];
        let others = [
            Self::Restart,
            Self::RestartByOwner,
            Self::Repair,
            Self::Stop,
            Self::Start,
            Self::RotatePassword,
            Self::ExpandVolumes,
        ];
        let adoptions =
            [Self::Adopt(Template::New), Self::Adopt(Template::Bad), Self::UndoAdoption];
        let security = [Self::Security(Template::New), Self::Security(Template::Bad)];
        let deployments = [Template::New, Template::Bad]
            .into_iter()
            .flat_map(|template| [Self::Deploy(template), Self::Upgrade(template)]);
        let observers = [(1, 0), (1, 2), (3, 0), (3, 1)]
            .into_iter()
            .filter(move |(to, observers): &(u16, u16)| usize::from(to + observers) <= max_servers)
            .map(|(to, observers)| Self::Observers(to, observers));
        others
            .into_iter()
            .chain(observers)
            .chain(adoptions)
            .chain(security)
            .chain(deployments)
            .chain(templates)
            .chain(sizes)
            .chain(members)
    }

    pub fn plan(self, example: &Example) -> Plan {
        match self {
            Self::Restart => example.restart(),
            Self::RestartByOwner => example.restart_by(RestartBy::Owner),
            Self::RestartMember(myid) => restart::member::plan(&example.context(), myid),
            Self::Template(_) => example.pod_template(&[PodChange {
                key: PodKey::HeapMb,
                before: None,
                after: Some("300".into()),
            }]),
            Self::Scale(to) => example.scale(to),
            Self::Observers(to, observers) => {
                scale::plan_with_observers(&example.context(), to, observers)
            }
            Self::Repair => example.repair(),
            Self::Replace(myid) => example.replace(myid),
            Self::Stop => example.stop(),
            Self::Start => example.start(),
            Self::Adopt(_) => {
                let cx = example.context();
                let conversion = cx.adoption.is_none().then(PlannedConversion::default);
                let is_reverted =
                    cx.adoption.is_some_and(|adoption| adoption.stage == AdoptionStage::Undoing);
                adopt::plan(
                    &cx,
                    &AdoptionInputs {
                        conversion,
                        is_reverted,
                        has_second_round: true,
                        ..AdoptionInputs::default()
                    },
                )
            }
            Self::RotatePassword => {
                let mut inputs = SecurityInputs::default();
                inputs.password.accepting =
                    example.status.members.iter().map(|member| member.pod.clone()).collect();
                under_opensaola(example, |cx| security::plan(cx, &rotation(), &inputs))
            }
            Self::Upgrade(template) => {
                let version = version(revision(template));
                let target = upgrade::Target {
                    version: version.into(),
                    image: Some(format!("zookeeper:{version}")),
                    image_seen: true,
                    has_sasl_in_fips_mode: false,
                };
                with_versions(example, |cx| upgrade::plan(cx, &target))
            }
            Self::Deploy(_) => {
                let changes = [SettingChange {
                    key: SettingKey::SnapCount,
                    before: None,
                    after: Some("500".into()),
                }];
                configure::deployed::plan(
                    &example.context(),
                    &changes,
                    false,
                    &Ok(DeployedInputs::default()),
                )
            }
            Self::ExpandVolumes => {
                let mut status = example.status.clone();
                let members = status.members.iter().map(|member| member.myid).collect();
                status.findings.push(Finding::Faulty {
                    members,
                    fault: ServerFault::DiskFull { volumes: Vec::new() },
                });
                let inputs = ExpansionInputs {
                    template: TemplateState::Smaller("1Gi".into()),
                    ..ExpansionInputs::default()
                };
                let cx = PlanContext { status: &status, ..example.context() };
                expand_volumes::plan(&cx, VolumePurpose::Data, "2Gi", &claims(example), &inputs)
            }
            Self::UndoAdoption => adopt::plan_undo(&example.context(), &AdoptionInputs::default()),
            Self::Security(_) => {
                let change =
                    SecurityChange { member_sasl: Some(true), ..SecurityChange::default() };
                security::plan(&example.context(), &change, &SecurityInputs::default())
            }
        }
    }

    /// Returns the blocker that applies while the action is running.
    pub fn blocker(self, example: &Example) -> Option<GuardFact> {
        let cx = example.context();
        match self {
            Self::Restart | Self::RestartByOwner | Self::RestartMember(_) => {
                self.plan(example).blocker().cloned()
            }
            Self::Template(_) => pod_template::blocker(&cx),
            Self::Scale(to) | Self::Observers(to, _) => scale::blocker_for_size(&cx, to),
            Self::RotatePassword => under_opensaola(example, security::blocker),
            Self::Deploy(_) => self.plan(example).blocker().cloned(),
            Self::ExpandVolumes => expand_volumes::blocker(&cx, &claims(example)),
            Self::Upgrade(_) => with_versions(example, upgrade::blocker),
            Self::Repair => repair::blocker(&cx),
            Self::Replace(myid) => replace::blocker(&cx, myid),
            Self::Stop => stop::blocker(&cx),
            Self::Start => start::blocker(&cx),
            Self::Adopt(_) => adopt::blocker(&cx),
            Self::UndoAdoption => adopt::undo_blocker(&cx),
            Self::Security(_) => security::blocker(&cx),
        }
    }

    /// Returns the effect of a plan step, or `None` if the step changes nothing that is modelled.
    pub fn effect(self, step: &Step) -> Option<Effect> {
        let all = |myid: &MyId, others: &[MyId]| [&[*myid], others].concat();
        Some(match step {
            Step::Recheck
            | Step::Watch { .. }
            | Step::SaveMemberData { .. }
            | Step::ExpandClaims { .. }
            | Step::RecreateStatefulSet { .. }
            | Step::Security(
                SecurityStep::CloseRoot
                | SecurityStep::CleanUp { .. }
                | SecurityStep::WritePassword { .. }
                | SecurityStep::EndRotation,
            ) => return None,
            Step::RestartMember { myid, .. } => Effect::Restart(*myid),
            Step::StartMember { myid, .. } => Effect::StartMember(*myid),
            Step::StopMember { myid, .. } => Effect::StopMember(*myid),
            Step::GiveVote { myid, others } => Effect::GiveVotes(all(myid, others)),
            Step::TakeVote { myid, others, .. } => Effect::TakeVotes(all(myid, others)),
            Step::SetObservers { myids } => Effect::SetObservers(myids.clone()),
            Step::DeleteVolume { claim } => Effect::DeleteVolume(ordinal(claim)),
            Step::WritePodTemplate { .. }
            | Step::AwaitSettings { .. }
            | Step::WriteImage { .. }
            | Step::AwaitDeployment { .. }
            | Step::Security(SecurityStep::BeginRound { .. }) => {
                Effect::WriteTemplate(self.template())
            }
            Step::TriggerRestart { .. } => Effect::WriteTemplate(Template::New),
            Step::RestoreTemplate { .. } => Effect::WriteTemplate(Template::Verified),
            Step::ReplacePods { pods } => {
                Effect::ReplacePods(pods.iter().map(|planned| ordinal(&planned.pod)).collect())
            }
            Step::RecoverMembers { pods } => {
                Effect::SkipBackOff(pods.iter().map(|planned| ordinal(&planned.pod)).collect())
            }
            Step::ReplaceMember { lost } => Effect::ReplaceMember(lost.myid),
            Step::StopAll { members, .. } => Effect::StopAll(usize::from(*members)),
            Step::StartAll { members, .. } => Effect::StartAll(usize::from(*members)),
            Step::AwaitServing { .. } => Effect::AwaitServing,
            Step::GrowByOwner { members, .. } | Step::ShrinkByOwner { members, .. } => {
                Effect::SetOperatorSize(usize::from(*members))
            }
            Step::AwaitPods { .. } => Effect::AwaitPods,
            Step::AwaitRestart { .. } | Step::AwaitRollout { .. } => Effect::AwaitRestart,
            Step::Adoption(AdoptionStep::Begin { .. } | AdoptionStep::Reapply) => {
                Effect::EnterStage(AdoptionStage::Begun, self.template())
            }
            Step::Adoption(AdoptionStep::Commit) => {
                Effect::EnterStage(AdoptionStage::Committed, Template::New)
            }
            Step::Adoption(AdoptionStep::RestoreTemplate) => {
                Effect::EnterStage(AdoptionStage::Undoing, Template::Verified)
            }
            Step::Adoption(AdoptionStep::Finish) => Effect::EndAdoption(Owner::Menagerie),
            Step::Adoption(AdoptionStep::CleanUp) => Effect::EndAdoption(Owner::Plain),
            other => unreachable!("no plan for these ensembles has {other:?}"),
        })
    }

    /// Returns the template that the action writes.
    const fn template(self) -> Template {
        match self {
            Self::Template(template)
            | Self::Adopt(template)
            | Self::Security(template)
            | Self::Deploy(template)
            | Self::Upgrade(template) => template,
            _ => Template::New,
        }
    }
}

/// Decides for OpenSaola in place of pravega. Their pods behave alike, so they share a world.
fn under_opensaola<T>(example: &Example, decide: impl Fn(&PlanContext<'_>) -> T) -> T {
    let driver = if example.status.driver == DriverKind::Pravega {
        DriverKind::OpenSaola
    } else {
        example.status.driver
    };
    let status = EnsembleStatus { driver, ..example.status.clone() };
    decide(&PlanContext { status: &status, ..example.context() })
}

/// Gives each revision an image that is tagged with a version of its own.
fn with_versions<T>(example: &Example, decide: impl Fn(&PlanContext<'_>) -> T) -> T {
    let image = |revision: Option<&str>| Some(format!("zookeeper:{}", version(revision?)));
    under_opensaola(example, |cx| {
        let mut status =
            EnsembleStatus { image: image(cx.last_good.newest.as_deref()), ..cx.status.clone() };
        for facts in status.members.iter_mut().filter_map(Member::facts_mut) {
            facts.image = image(facts.revision.as_deref());
        }
        decide(&PlanContext { status: &status, ..*cx })
    })
}

fn version(name: &str) -> &'static str {
    match name {
        _ if name == revision(Template::New) => "3.9.98",
        _ if name == revision(Template::Bad) => "3.9.99",
        _ => "3.9.4",
    }
}

fn claims(example: &Example) -> Vec<ClaimState> {
    example.status.members.iter().filter_map(claim).collect()
}

fn claim(member: &Member) -> Option<ClaimState> {
    Some(ClaimState {
        name: member.volume.as_ref()?.claim.clone(),
        uid: member.myid.to_string().into(),
        purpose: VolumePurpose::Data,
        requested: "1Gi".into(),
        capacity: Some("1Gi".into()),
        storage_class: None,
        allows_expansion: Some(true),
    })
}

fn ordinal(name: &str) -> usize {
    name.rsplit('-')
        .next()
        .and_then(|ordinal| ordinal.parse().ok())
        .expect("names end with the ordinal")
}

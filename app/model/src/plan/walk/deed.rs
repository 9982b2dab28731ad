//! The actions that users request, and the mapping from plan steps to effects on the world.

use super::{
    super::{GuardFact, Plan, RestartBy, Step, example::Example, pod_template, repair, replace, scale, start, stop},
    server::Template,
};
use crate::{
    MyId,
    action::pod_template::{PodChange, PodKey},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deed {
    Restart,
    RestartByOwner,
    /// A change to a working or a broken pod template.
    Template(Template),
    Scale(u16),
    Repair,
    Replace(MyId),
    Stop,
    Start,
}

/// A plan step, reduced to what it changes or waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Act {
    Restart(MyId),
    StartMember(MyId),
    StopMember(MyId),
    GiveVotes(Vec<MyId>),
    TakeVotes(Vec<MyId>),
    DeleteVolume(usize),
    WriteTemplate(Template),
    ReplacePods(Vec<usize>),
    ReplaceMember(MyId),
    StopAll(usize),
    StartAll(usize),
    AwaitServing,
    /// Sets the operator's size, so that it adds or removes members.
    Tell(usize),
    /// Waits until the owner has replaced all pods for a new template. `AwaitRestart` is the equivalent for a triggered restart.
    AwaitPods,
    AwaitRestart,
}

impl Deed {
    /// Returns every modelled action. Create and Delete aren't modelled.
    pub fn all(places: usize) -> impl Iterator<Item = Self> {
        let sizes = [1, 3, 5].into_iter().filter(move |to| usize::from(*to) <= places).map(Self::Scale);
        let members = (1..=places as MyId).map(Self::Replace);
        let templates = [Self::Template(Template::New), Self::Template(Template::Bad)];
        let others = [Self::Restart, Self::RestartByOwner, Self::Repair, Self::Stop, Self::Start];
        others.into_iter().chain(templates).chain(sizes).chain(members)
    }

    pub fn plan(self, seen: &Example) -> Plan {
        match self {
            Self::Restart => seen.restart(),
            Self::RestartByOwner => seen.restart_by(RestartBy::Owner),
            Self::Template(_) => seen.pod_template(&[PodChange { key: PodKey::HeapMb, before: None, after: Some("300".into()) }]),
            Self::Scale(to) => seen.scale(to),
            Self::Repair => seen.repair(),
            Self::Replace(myid) => seen.replace(myid),
            Self::Stop => seen.stop(),
            Self::Start => seen.start(),
        }
    }

    /// Returns the blocker that applies while the action is running.
    pub fn obstacle(self, seen: &Example) -> Option<GuardFact> {
        let s = seen.situation();
        match self {
            Self::Restart | Self::RestartByOwner => self.plan(seen).obstacle().cloned(),
            Self::Template(_) => pod_template::obstacle(&s),
            Self::Scale(to) => scale::obstacle_to(&s, to),
            Self::Repair => repair::obstacle(&s),
            Self::Replace(myid) => replace::obstacle(&s, myid),
            Self::Stop => stop::obstacle(&s),
            Self::Start => start::obstacle(&s),
        }
    }

    /// Returns the effect of a plan step, or `None` if the step only observes.
    pub fn act(self, step: &Step) -> Option<Act> {
        let all = |myid: &MyId, also: &[MyId]| [&[*myid], also].concat();
        Some(match step {
            Step::CheckAgain | Step::Watch { .. } => return None,
            Step::RestartMember { myid, .. } => Act::Restart(*myid),
            Step::StartMember { myid, .. } => Act::StartMember(*myid),
            Step::StopMember { myid, .. } => Act::StopMember(*myid),
            Step::GiveVote { myid, also } => Act::GiveVotes(all(myid, also)),
            Step::TakeVote { myid, also, .. } => Act::TakeVotes(all(myid, also)),
            Step::DeleteVolume { claim } => Act::DeleteVolume(ordinal(claim)),
            Step::WritePodTemplate { .. } => {
                Act::WriteTemplate(if self == Self::Template(Template::Bad) { Template::Bad } else { Template::New })
            }
            Step::TriggerRestart { .. } => Act::WriteTemplate(Template::New),
            Step::PutTemplateBack { .. } => Act::WriteTemplate(Template::Proven),
            Step::ReplacePods { pods } => Act::ReplacePods(pods.iter().map(|planned| ordinal(&planned.pod)).collect()),
            Step::ReplaceMember { lost } => Act::ReplaceMember(lost.myid),
            Step::StopAll { members, .. } => Act::StopAll(usize::from(*members)),
            Step::StartAll { members, .. } => Act::StartAll(usize::from(*members)),
            Step::AwaitServing { .. } => Act::AwaitServing,
            Step::GrowByOwner { members, .. } | Step::ShrinkByOwner { members, .. } => Act::Tell(usize::from(*members)),
            Step::AwaitPods { .. } => Act::AwaitPods,
            Step::AwaitRestart { .. } => Act::AwaitRestart,
            other => unreachable!("no plan for these ensembles has {other:?}"),
        })
    }
}

fn ordinal(name: &str) -> usize {
    name.rsplit('-').next().and_then(|ordinal| ordinal.parse().ok()).expect("names end with the ordinal")
}

//! Safety invariants, checked against observations that don't depend on Menagerie.

mod margin;
mod records;
mod twice;

use std::{process::Command, sync::Arc};

pub use records::Records;
use tokio::{sync::mpsc::UnboundedReceiver, time::sleep};
pub use twice::{follows_somebody, replaced_twice};

use crate::{
    Outcome,
    eyes::{Act, Who},
    node::said,
    site::Site,
    story::{ALL, held},
    wire::Mode,
};

/// Checks each API write as it happens, until the run ends.
pub async fn watch(site: Arc<Site>, mut told: UnboundedReceiver<Act>) {
    while let Some(act) = told.recv().await {
        let stage = site.stage(&act.namespace);
        if act.who != Who::Somebody && (act.ends_pod() || act.who == Who::Panel) {
            site.story.tell(stage.ensemble, format!("{:?}: {} {} {}", act.who, act.verb, act.resource, act.name));
        }
        let by_hand = {
            let mut acts = held(&site.acts);
            acts.push(act.clone());
            follows_somebody(&acts, &act)
        };
        // Menagerie is also responsible for pods that Kubernetes removes because Menagerie changed the replica count.
        let by_number = stage.deed == "scale" && act.who != Who::Somebody && !by_hand;
        if act.ends_pod() && (act.who == Who::Panel || by_number) {
            tokio::spawn(taken(site.clone(), act));
        }
    }
}

/// Checks a pod removal, after waiting for all sources to report their observations of that moment.
async fn taken(site: Arc<Site>, act: Act) {
    sleep(margin::ASKED_AGAIN).await;
    let stage = site.stage(&act.namespace);
    match site.eyes.with(|seen| margin::taken(seen, &act.namespace, &act.name, act.at)) {
        margin::Taken::Rightly => {}
        margin::Taken::InTheSameMoment => site.tally.moment(),
        margin::Taken::Wrongly(why) => site.story.violation(stage.ensemble, stage.number, why),
    }
}

/// Checks, at the end of the run, that every action was recorded and that the audit chain is intact.
pub async fn close(site: &Site) -> Outcome {
    site.replicas.iter().for_each(|replica| replica.wires(Mode::Whole));
    let acts = held(&site.acts).clone();
    for why in site.records.lacking(&acts).await? {
        site.story.violation(ALL, 0, why);
    }
    let mut verify = Command::new(&site.play.panel);
    verify.args(["audit", "verify", "--config"]).arg(site.replicas[0].configuration());
    match said(verify, "") {
        Ok(verified) => site.story.say(ALL, format!("audit: {}", verified.trim())),
        Err(broken) => site.story.violation(ALL, 0, format!("the audit chain is broken: {broken}")),
    }
    Ok(())
}

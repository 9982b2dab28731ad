//! What must never happen, looked for in what was seen without the panel's help.

mod margin;
mod records;
mod twice;

use std::{process::Command, sync::Arc};

use tokio::{sync::mpsc::UnboundedReceiver, time::sleep};

pub use records::Records;
pub use twice::{follows_somebody, replaced_twice};

use crate::{
    Outcome,
    eyes::{Act, Who},
    node::said,
    site::Site,
    story::{ALL, held},
    wire::Mode,
};

/// Looks at each write as it is done, until the run ends.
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
        // What Kubernetes takes away because the panel told it another size is the panel's doing as well.
        let by_number = stage.deed == "scale" && act.who != Who::Somebody && !by_hand;
        if act.ends_pod() && (act.who == Who::Panel || by_number) {
            tokio::spawn(taken(site.clone(), act));
        }
    }
}

/// Judges when all that was seen of that moment is there, which comes by several ways.
async fn taken(site: Arc<Site>, act: Act) {
    sleep(margin::ASKED_AGAIN).await;
    let stage = site.stage(&act.namespace);
    match site.eyes.with(|seen| margin::taken(seen, &act.namespace, &act.name, act.at)) {
        margin::Taken::Rightly => {}
        margin::Taken::InTheSameMoment => site.tally.moment(),
        margin::Taken::Wrongly(why) => site.story.violation(stage.ensemble, stage.number, why),
    }
}

/// At the end: is all recorded that was done, and is the audit one chain.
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
        Err(broken) => site.story.violation(ALL, 0, format!("the audit is no whole chain: {broken}")),
    }
    Ok(())
}

//! Injection of realistic faults.
//!
//! Two loops run concurrently: one for Menagerie and its dependencies, and one for members and manual changes. They never take down more
//! members at once than an ensemble tolerates.

mod members;
mod panel;
mod people;

use std::{sync::Arc, time::Duration};

use tokio::{task::JoinHandle, time::sleep};

use crate::{
    dice::Dice,
    site::Site,
    story::{ALL, held},
    wire::Mode,
};

/// Injects faults until the task is aborted.
pub async fn go_on(site: Arc<Site>) {
    tokio::join!(around(&site, "panel"), around(&site, "members"));
}

async fn around(site: &Arc<Site>, whose: &str) {
    for n in 0.. {
        let mut dice = Dice::of(site.play.seed, whose, n);
        sleep(if whose == "panel" { dice.seconds(1.0, 6.0) } else { dice.seconds(3.0, 15.0) }).await;
        let turn = site.calm.fault().await;
        let done = if whose == "panel" { panel::strike(site, &mut dice).await } else { members::strike(site, &mut dice).await };
        drop(turn);
        if let Err(error) = done {
            site.story.say(ALL, format!("could not inject a fault: {error}"));
        }
    }
}

/// Stops injecting faults and restores all connections.
pub async fn end(site: &Site, harm: JoinHandle<()>) {
    // Wait for active faults to end, so that none is left half done.
    let _quiet = site.calm.quiet().await;
    harm.abort();
    for replica in &site.replicas {
        replica.wires(Mode::Whole);
    }
}

/// Picks a random ensemble that is healthy and allowed to lose a member now. Returns its namespace and label.
fn victim(site: &Site, dice: &mut Dice) -> Option<(String, &'static str)> {
    let stages = held(&site.stages).clone();
    let exposed = stages.into_iter().filter(|(namespace, stage)| (stage.exposed || stage.deed.is_empty()) && is_steady(site, namespace));
    let victims: Vec<_> = exposed.map(|(namespace, stage)| (1, (namespace, stage.ensemble))).collect();
    dice.among(&victims)
}

/// Returns whether the ensemble has at least three members, all serving.
fn is_steady(site: &Site, namespace: &str) -> bool {
    site.is_well(namespace) && site.eyes.with(|seen| seen.present(namespace)).len() >= 3
}

async fn until_steady(site: &Site, namespace: &str, patience: Duration) -> bool {
    for _ in 0..patience.as_millis() / 500 {
        if is_steady(site, namespace) {
            return true;
        }
        sleep(Duration::from_millis(500)).await;
    }
    false
}

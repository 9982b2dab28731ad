//! Faults of Menagerie and its dependencies: killed or frozen replicas, cut, stalled or slow connections, and unavailable operators.

use std::{fs, process::Command, time::Duration};

use tokio::time::sleep;

use crate::{
    Outcome,
    dice::Dice,
    node::said,
    site::Site,
    story::ALL,
    wire::{Mode, Wire},
};

#[derive(Clone, Copy, Debug)]
enum Fault {
    Killed,
    BothKilled,
    Asleep,
    Api(Mode),
    Postgres(Mode),
    NoApi,
    NoPostgres,
    NoOperator,
    NoSaola,
}

const FAULTS: [(u8, Fault); 13] = [
    (24, Fault::Killed),
    (2, Fault::BothKilled),
    (4, Fault::Asleep),
    (1, Fault::Api(Mode::Cut)),
    (1, Fault::Api(Mode::Held)),
    (1, Fault::Api(Mode::Slow)),
    (1, Fault::Postgres(Mode::Cut)),
    (1, Fault::Postgres(Mode::Held)),
    (1, Fault::Postgres(Mode::Slow)),
    (1, Fault::NoApi),
    (1, Fault::NoPostgres),
    (1, Fault::NoOperator),
    (1, Fault::NoSaola),
];

/// Injects one random fault and waits until it is over.
pub async fn strike(site: &Site, dice: &mut Dice) -> Outcome {
    let Some(fault) = dice.among(&FAULTS) else { return Ok(()) };
    let (one, other) = if dice.percent(50) { (0, 1) } else { (1, 0) };
    let (replica, for_long) = (&site.replicas[one], dice.seconds(2.0, 12.0));
    for replica in site.replicas.iter().filter(|replica| replica.gave_up()) {
        site.story.violation(ALL, 0, format!("replica {} exited unexpectedly: see its log", replica.name));
        replica.start()?;
    }
    site.tally.fault(&format!("{fault:?}"));
    site.story.tell(ALL, format!("{fault:?}, replica {}, {for_long:.1?}", replica.name));
    match fault {
        Fault::Killed | Fault::BothKilled => {
            replica.kill();
            site.tally.kill();
            if matches!(fault, Fault::BothKilled) {
                site.replicas[other].kill();
                site.tally.kill();
            }
            // Wait about as long as Kubernetes would take to restart it.
            sleep(for_long / 4).await;
            replica.start()?;
            if matches!(fault, Fault::BothKilled) {
                site.replicas[other].start()?;
            }
        }
        Fault::Asleep => {
            replica.signal("-STOP")?;
            // Outlast the replica's four-second lease.
            sleep(Duration::from_secs(5) + for_long / 2).await;
            replica.signal("-CONT")?;
        }
        Fault::Api(Mode::Held) => {
            let _apart = site.apart.lock().await;
            over(&[&replica.api], Mode::Held, for_long).await;
            // Let the stalled requests arrive.
            sleep(Duration::from_secs(2)).await;
        }
        Fault::Api(mode) => over(&[&replica.api], mode, for_long).await,
        Fault::Postgres(mode) => over(&[&replica.postgres], mode, for_long).await,
        Fault::NoApi => over(&site.replicas.each_ref().map(|replica| &replica.api), Mode::Cut, for_long).await,
        Fault::NoPostgres => over(&site.replicas.each_ref().map(|replica| &replica.postgres), Mode::Cut, for_long).await,
        Fault::NoOperator => {
            let scale = "scale -n zookeeper-operator deployment/zookeeper-operator --replicas";
            site.node.kubectl(&format!("{scale}=0"))?;
            sleep(for_long * 2).await;
            site.node.kubectl(&format!("{scale}=1"))?;
        }
        Fault::NoSaola => {
            signal_saola(site, "-STOP")?;
            sleep(for_long * 2).await;
            signal_saola(site, "-CONT")?;
        }
    }
    site.story.tell(ALL, format!("{fault:?} is over"));
    Ok(())
}

async fn over(wires: &[&Wire], mode: Mode, for_long: Duration) {
    wires.iter().for_each(|wire| wire.becomes(mode));
    sleep(for_long).await;
    wires.iter().for_each(|wire| wire.becomes(Mode::Whole));
}

fn signal_saola(site: &Site, signal: &str) -> Outcome {
    let Ok(record) = fs::read_to_string(&site.play.saola_pid) else { return Ok(()) };
    let pid = record.split_whitespace().next().ok_or("the fake operator's PID file is empty")?;
    let mut command = Command::new("kill");
    command.args([signal, pid]);
    said(command, "").map(drop)
}

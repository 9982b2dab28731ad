//! Faults of Menagerie and its dependencies: killed or frozen replicas, cut, stalled or slow
//! connections, and unavailable operators.

use std::{fs, process::Command, time::Duration};

use tokio::time::sleep;

use crate::{
    ChaosResult,
    event_log::ALL,
    harness::Harness,
    node::run_command,
    proxy::{Mode, Proxy},
    rng::Rng,
};

#[derive(Clone, Copy, Debug)]
enum Fault {
    Killed,
    BothKilled,
    Frozen,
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
    (4, Fault::Frozen),
    (1, Fault::Api(Mode::Cut)),
    (1, Fault::Api(Mode::Stalled)),
    (1, Fault::Api(Mode::Slow)),
    (1, Fault::Postgres(Mode::Cut)),
    (1, Fault::Postgres(Mode::Stalled)),
    (1, Fault::Postgres(Mode::Slow)),
    (1, Fault::NoApi),
    (1, Fault::NoPostgres),
    (1, Fault::NoOperator),
    (1, Fault::NoSaola),
];

/// Injects one random fault and waits until it is over.
pub async fn inject(harness: &Harness, rng: &mut Rng) -> ChaosResult {
    let Some(fault) = rng.choose_weighted(&FAULTS) else { return Ok(()) };
    let (target, other) = if rng.percent(50) { (0, 1) } else { (1, 0) };
    let replica = &harness.replicas[target];
    let duration = rng.seconds(2.0, 12.0);
    for replica in harness.replicas.iter().filter(|replica| replica.has_exited()) {
        harness.log.violation(
            ALL,
            0,
            format!("replica {} exited unexpectedly: see its log", replica.name),
        );
        replica.start()?;
    }
    harness.stats.record_fault(&format!("{fault:?}"));
    harness.log.record(ALL, format!("{fault:?}, replica {}, {duration:.1?}", replica.name));
    match fault {
        Fault::Killed | Fault::BothKilled => {
            replica.kill();
            harness.stats.record_kill();
            if matches!(fault, Fault::BothKilled) {
                harness.replicas[other].kill();
                harness.stats.record_kill();
            }
            // Wait about as long as Kubernetes would take to restart it.
            sleep(duration / 4).await;
            replica.start()?;
            if matches!(fault, Fault::BothKilled) {
                harness.replicas[other].start()?;
            }
        }
        Fault::Frozen => {
            replica.signal("-STOP")?;
            // Outlast the replica's four-second lease.
            sleep(Duration::from_secs(5) + duration / 2).await;
            replica.signal("-CONT")?;
        }
        Fault::Api(Mode::Stalled) => {
            let _guard = harness.fault_lock.lock().await;
            disrupt(&[&replica.api], Mode::Stalled, duration).await;
            // Let the stalled requests arrive.
            sleep(Duration::from_secs(2)).await;
        }
        Fault::Api(mode) => disrupt(&[&replica.api], mode, duration).await,
        Fault::Postgres(mode) => disrupt(&[&replica.postgres], mode, duration).await,
        Fault::NoApi => {
            disrupt(&harness.replicas.each_ref().map(|replica| &replica.api), Mode::Cut, duration)
                .await
        }
        Fault::NoPostgres => {
            disrupt(
                &harness.replicas.each_ref().map(|replica| &replica.postgres),
                Mode::Cut,
                duration,
            )
            .await
        }
        Fault::NoOperator => {
            let scale = "scale -n zookeeper-operator deployment/zookeeper-operator --replicas";
            harness.node.kubectl(&format!("{scale}=0"))?;
            sleep(duration * 2).await;
            harness.node.kubectl(&format!("{scale}=1"))?;
        }
        Fault::NoSaola => {
            signal_saola(harness, "-STOP")?;
            sleep(duration * 2).await;
            signal_saola(harness, "-CONT")?;
        }
    }
    harness.log.record(ALL, format!("{fault:?} is over"));
    Ok(())
}

async fn disrupt(proxies: &[&Proxy], mode: Mode, duration: Duration) {
    proxies.iter().for_each(|proxy| proxy.set_mode(mode));
    sleep(duration).await;
    proxies.iter().for_each(|proxy| proxy.set_mode(Mode::Normal));
}

fn signal_saola(harness: &Harness, signal: &str) -> ChaosResult {
    let Ok(record) = fs::read_to_string(&harness.args.saola_pid) else { return Ok(()) };
    let pid = record.split_whitespace().next().ok_or("the fake operator's PID file is empty")?;
    let mut command = Command::new("kill");
    command.args([signal, pid]);
    run_command(command, "").map(drop)
}

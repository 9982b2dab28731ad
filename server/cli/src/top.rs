//! Shows the load of an ensemble's clients, like `top`.

use std::{
    io::{IsTerminal, stdout},
    time::Duration,
};

use clap::Args;
use menagerie_i18n::number::{bytes, rate, thousands};
use menagerie_model::znodes::escape_invisible;
use menagerie_wire::{ClientFigures, ClientLoad};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, print, show},
    table::{or_dash, table},
};

const INTERVAL: Duration = Duration::from_secs(3);
const CLEAR_SCREEN: &str = "\x1b[H\x1b[2J";
/// The rows that fit on a usual screen together with the paths. Output that isn't refreshed has
/// all.
const MAX_LIVE_ROWS: usize = 25;

#[derive(Args, Debug)]
pub struct Top {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// Words that a session's pod, workload, address, ID or ephemeral znodes must contain.
    #[arg(short)]
    q: Option<String>,
    /// List the sessions below each pod.
    #[arg(long)]
    sessions: bool,
    /// Also name the holders of watches on members that have more than 20,000. Such a member fires
    /// no watch while it copies its list.
    #[arg(long)]
    count_watches: bool,
    /// Print once, also on a terminal.
    #[arg(long)]
    once: bool,
}

impl Top {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let endpoint = ensemble_path(&self.ensemble, &["clients", "load"])?;
        let filter = ("q", self.q.as_deref().unwrap_or_default());
        let mut reply: Reply<ClientLoad> = client
            .get(&endpoint, &[filter, ("countWatches", &self.count_watches.to_string())])
            .await?;
        if self.once || output != Output::Table || !stdout().is_terminal() {
            return show(output, &reply, |load| self.format(load, usize::MAX));
        }
        progress::stop();
        loop {
            print(&format!("{CLEAR_SCREEN}{}", self.format(&reply.body, MAX_LIVE_ROWS)))?;
            tokio::time::sleep(INTERVAL).await;
            reply = client.with_retries(async || client.get(&endpoint, &[filter]).await).await?;
        }
    }

    fn format(&self, load: &ClientLoad, max_rows: usize) -> String {
        let total = &load.total;
        let sum = |text: String| match (load.complete, total.sessions) {
            (true, _) => Some(text),
            (false, 0) => None,
            (false, _) => Some(format!("at least {text}")),
        };
        let head = format!(
            "{}  sessions {}  requests {}  watches {}  ephemeral znodes {}",
            self.ensemble,
            or_dash(sum(thousands(total.sessions))),
            or_dash(total.rate.map(rate).and_then(sum)),
            or_dash(load.watches.map(thousands)),
            or_dash(total.ephemerals.map(thousands).and_then(sum)),
        );
        let sections = [head, warnings(load), paths(load), self.clients(load, max_rows)];
        sections.into_iter().filter(|section| !section.is_empty()).collect::<Vec<_>>().join("\n\n")
    }

    fn clients(&self, load: &ClientLoad, max_rows: usize) -> String {
        let mut rows = Vec::new();
        for workload in &load.workloads {
            rows.push(row(workload.name.clone(), &workload.figures));
            for host in &workload.hosts {
                if host.address != workload.name {
                    rows.push(row(
                        format!("  {}", host.pod.as_ref().unwrap_or(&host.address)),
                        &host.figures,
                    ));
                }
                if self.sessions {
                    rows.extend(
                        host.sessions.iter().map(|session| {
                            row(format!("    {}", session.session), &session.into())
                        }),
                    );
                }
            }
        }
        let is_cut = rows.len() > max_rows || load.more_workloads > 0;
        let mut table = table(&[
            "CLIENT",
            "SESSIONS",
            "REQUESTS",
            "WRITES",
            "WAITING",
            "LATENCY",
            "WATCHES",
            "EPHEMERALS",
            "RECONNECTS",
        ]);
        table.add_rows(rows.into_iter().take(max_rows));
        format!(
            "{}{}",
            table.trim_fmt(),
            if is_cut { "\nMore clients are left out. Find them with -q." } else { "" }
        )
    }
}

fn row(name: String, figures: &ClientFigures) -> [String; 9] {
    [
        name,
        thousands(figures.sessions),
        or_dash(figures.rate.map(rate)),
        or_dash(figures.write_rate.map(rate)),
        thousands(figures.outstanding),
        format!("{:.0} ms", figures.latency_ms),
        or_dash(figures.watches.map(thousands)),
        or_dash(figures.ephemerals.map(thousands)),
        thousands(figures.reconnects),
    ]
}

fn paths(load: &ClientLoad) -> String {
    let Some(paths) = load.paths.as_ref().filter(|paths| !paths.is_empty()) else {
        return String::new();
    };
    let mut table = table(&["PATH", "READS", "WRITES", "WRITTEN"]);
    for path in paths {
        let written = format!("{}/s", bytes(path.written_bytes.round() as u64));
        table.add_row([escape_invisible(&path.path), rate(path.reads), rate(path.writes), written]);
    }
    table.trim_fmt()
}

fn warnings(load: &ClientLoad) -> String {
    let mut lines = Vec::new();
    if !load.unreachable.is_empty() {
        lines.push(format!(
            "{} didn't list clients. Allow the AdminServer or the commands cons and dump.",
            load.unreachable.join(", ")
        ));
    }
    if !load.unasked.is_empty() {
        lines.push(format!("The clients of {} are unknown.", load.unasked.join(", ")));
    } else if !load.complete && load.unreachable.is_empty() {
        lines.push("Not all members are known, so there may be more clients.".into());
    }
    if !load.unlisted_watches.is_empty() {
        lines.push(format!(
            "{} didn't list watches. Allow the AdminServer or the commands mntr and wchc.",
            load.unlisted_watches.join(", ")
        ));
    }
    if let (Some(at), Some(ms)) = (&load.watches_counted_at, load.watches_count_ms) {
        lines.push(format!(
            "The watches on {} were counted at {at}, which took {ms} ms.",
            load.crowded_members.join(", ")
        ));
    } else if !load.crowded_members.is_empty() {
        let members = load.crowded_members.join(", ");
        lines.push(format!(
            "There are too many watches on {members} to name their holders unasked. \
             --count-watches does, and may stall a member."
        ));
    }
    if load.paths.is_none() {
        lines.push(
            "The busiest paths need ZooKeeper 3.6 or later, and the AdminServer or the \
             command mntr."
                .to_owned(),
        );
    }
    lines.join("\n")
}

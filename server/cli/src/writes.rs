//! Shows the writes of a period, once the server has read its logs.

use clap::Args;
use menagerie_i18n::number::{bytes, thousands};
use menagerie_model::znodes::escape_invisible;
use menagerie_wire::{WriteCount, Writes};

use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, show},
    table::{client_name, or_dash, table},
};

#[derive(Args, Debug)]
pub struct ShowWrites {
    /// `cluster/namespace/name`.
    ensemble: String,
    /// A path, or a pattern that was listed.
    #[arg(default_value = "/")]
    path: String,
    /// A time, or an age such as `12h`. Defaults to an hour before the end.
    #[arg(long)]
    from: Option<String>,
    /// A time or an age. Defaults to now.
    #[arg(long)]
    to: Option<String>,
}

impl ShowWrites {
    pub(crate) async fn run(&self, client: &ApiClient, output: Output) -> Result<(), Failure> {
        let endpoint = ensemble_path(&self.ensemble, &["writes"])?;
        let mut from = self.from.clone().unwrap_or_default();
        let mut to = self.to.clone().unwrap_or_default();
        // The server holds each request for a few seconds while it reads.
        loop {
            let query = [("path", self.path.as_str()), ("from", &from), ("to", &to)];
            let reply: Reply<Writes> =
                client.with_retries(async || client.get(&endpoint, &query).await).await?;
            let Some(read_until) = &reply.body.read_until else {
                return show(output, &reply, format);
            };
            progress::set(format!(
                "reading the logs: {} writes until {read_until}",
                thousands(reply.body.total.writes)
            ));
            (from, to) = (reply.body.from.to_string(), reply.body.to.to_string());
        }
    }
}

fn format(writes: &Writes) -> String {
    let WriteCount { writes: count, bytes: size } = writes.total;
    let path = escape_invisible(&writes.path);
    let mut head = vec![format!(
        "{path} from {} to {}  writes {}  written {}",
        writes.from,
        writes.to,
        thousands(count),
        bytes(size)
    )];
    head.extend(writes.gaps.iter().map(|gap| {
        format!("Writes from {} to {} aren't counted. {}", gap.from, gap.to, gap.advice)
    }));
    if writes.cut {
        head.push(
            "There were too many paths and sessions to keep them all. Figures below the root \
             may be too low."
                .to_owned(),
        );
    }
    if writes.children_hidden {
        head.push(
            "Only an administrator sees the names below a pattern, or below a znode that you \
             can't list now."
                .to_owned(),
        );
    }
    let paths = writes.children.iter().map(|child| {
        (
            escape_invisible(&child.path),
            child.count,
            or_dash(child.example.as_deref().map(escape_invisible)),
        )
    });
    let clients = writes.clients.iter().map(|writer| {
        let client = writer
            .main_client
            .as_ref()
            .map(|client| format!(" {}", client_name(Some(client))))
            .unwrap_or_default();
        let main = format!("{}{client}", writer.main_session);
        (escape_invisible(writer.name.as_deref().unwrap_or("(never seen)")), writer.count, main)
    });
    let kinds = writes.kinds.iter().map(|(kind, count)| (kind.clone(), *count, String::new()));
    let tables = [
        section("PATH", "EXAMPLE", paths),
        section("CLIENT", "MAIN SESSION", clients),
        section("KIND", "", kinds),
    ];
    [head.join("\n")]
        .into_iter()
        .chain(tables.into_iter().flatten())
        .collect::<Vec<_>>()
        .join("\n\n")
}

fn section(
    first: &str,
    last: &str,
    rows: impl Iterator<Item = (String, WriteCount, String)>,
) -> Option<String> {
    let mut table = table(&[first, "WRITES", "WRITTEN", last]);
    table.add_rows(
        rows.map(|(name, count, detail)| {
            [name, thousands(count.writes), bytes(count.bytes), detail]
        }),
    );
    (!table.is_empty()).then(|| table.trim_fmt())
}

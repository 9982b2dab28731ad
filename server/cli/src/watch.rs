//! Prints one line per server-sent event until interrupted. Resumes from the last event ID if the
//! stream ends.

use std::time::Duration;

use menagerie_model::EnsembleName;
use serde_json::{Map, Value};

use super::{Failure, Output, client::ApiClient, run, table};

/// Gives a restarting server time to come up.
const RECONNECT_DELAY: Duration = Duration::from_secs(1);

/// A server-sent event, possibly still incomplete.
#[derive(Default)]
struct Event {
    kind: String,
    id: Option<String>,
    data: String,
}

/// Prints ensemble changes as they happen.
pub(crate) async fn ensembles(client: &ApiClient, output: Output) -> Result<(), Failure> {
    let mut last_id = None;
    loop {
        let mut lines = client
            .with_retries(async || {
                client.stream(&["events", "ensembles"], last_id.as_deref()).await
            })
            .await?;
        let mut event = Event::default();
        // Treat an error as the end of the stream. Reconnecting shows whether the server is still
        // up.
        while let Ok(Some(line)) = lines.next().await {
            if event.push_line(line.trim_end()) {
                let complete = std::mem::take(&mut event);
                last_id = complete.id.clone().or(last_id);
                print(output, &complete)?;
            }
        }
        tokio::time::sleep(RECONNECT_DELAY).await;
    }
}

impl Event {
    /// Parses a line and returns whether it completed the event.
    fn push_line(&mut self, line: &str) -> bool {
        match line.split_once(':').map(|(name, value)| (name, value.trim_start())) {
            Some(("event", kind)) => self.kind = kind.into(),
            Some(("id", id)) => self.id = Some(id.into()),
            Some(("data", data)) => self.data.push_str(data),
            _ => {}
        }
        line.is_empty() && !self.data.is_empty()
    }
}

fn print(output: Output, event: &Event) -> Result<(), Failure> {
    let line = format_event(output, event)
        .map_err(|error| Failure::Failed(format!("could not read an event: {error}")))?;
    line.map_or(Ok(()), |line| run::print(&line))
}

fn format_event(output: Output, event: &Event) -> serde_json::Result<Option<String>> {
    Ok(match (output, event.kind.as_str()) {
        (Output::Json | Output::Yaml, kind) => {
            let mut row: Map<String, Value> = serde_json::from_str(&event.data)?;
            row.insert("event".into(), kind.into());
            Some(if output == Output::Yaml {
                crate::declared::to_yaml(&row)
            } else {
                Value::Object(row).to_string()
            })
        }
        // The line stays on the screen, so a relative time would become wrong.
        (Output::Table, "ensemble") => Some(
            table::ensemble_cells(&serde_json::from_str(&event.data)?, |at| at.to_string())
                .join(" "),
        ),
        (Output::Table, "gone") => {
            Some(format!("{} gone", serde_json::from_str::<EnsembleName>(&event.data)?))
        }
        // Table output has no state to reset, and all rows follow a `reset`.
        (Output::Table, _) => None,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn event_completes_at_blank_line() {
        let mut event = Event::default();
        let completed: Vec<bool> =
            [":", "", "event: ensemble", "id: 1-2", "data: {\"a\":", "data: 1}", ""]
                .map(|line| event.push_line(line))
                .into();
        assert_eq!(completed, [false, false, false, false, false, false, true]);
        assert_eq!(
            (event.kind.as_str(), event.id.as_deref(), event.data.as_str()),
            ("ensemble", Some("1-2"), "{\"a\":1}")
        );
    }

    #[test]
    fn removed_ensemble_is_printed_as_gone() {
        let row = json!({ "cluster": "alpha", "namespace": "orders", "name": "zk" });
        let event = Event { kind: "gone".into(), id: None, data: row.to_string() };
        assert_eq!(format_event(Output::Table, &event).unwrap().unwrap(), "alpha/orders/zk gone");
    }
}

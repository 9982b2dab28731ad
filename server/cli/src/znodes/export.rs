//! Streams an export from the server. If it is interrupted, resumes after the last znode received.

use std::io::{self, IsTerminal};

use menagerie_core::import_file::Marks;
use menagerie_model::znodes::change::ZnodeInputError;
use menagerie_wire::ZnodeRecord;
use serde::{Deserialize, de::DeserializeOwned};

use super::super::{
    Failure,
    client::{ApiClient, Lines},
    progress,
    run::{ensemble_path, print, write_line},
};

pub struct Export<'a> {
    client: &'a ApiClient,
    endpoint: Vec<&'a str>,
    /// The root of the exported subtree.
    pub root: &'a str,
    lines: Lines,
    /// The last path in the current response. A response that fails before its first znode isn't
    /// retried.
    last_path: Option<String>,
    count: u64,
    marks: Marks,
    /// Off in a transfer, where the import shows the progress.
    pub shows_progress: bool,
}

impl<'a> Export<'a> {
    pub async fn start(
        client: &'a ApiClient,
        ensemble: &'a str,
        root: &'a str,
    ) -> Result<Self, Failure> {
        let endpoint = ensemble_path(ensemble, &["znode", "export"])?;
        let lines = client.get_lines(&endpoint, &[("path", root)]).await?;
        Ok(Self {
            client,
            endpoint,
            root,
            lines,
            last_path: None,
            count: 0,
            marks: Marks::default(),
            shows_progress: true,
        })
    }

    /// Returns the next znode, or `None` at the end. Fails on an unknown field, which would
    /// otherwise be lost.
    pub async fn next(&mut self) -> Result<Option<ZnodeRecord>, Failure> {
        self.next_line().await?.as_deref().map(parse_line).transpose()
    }

    async fn next_line(&mut self) -> Result<Option<String>, Failure> {
        loop {
            match self.lines.next().await {
                Ok(None) => return self.marks.check_end().map(|()| None).map_err(ended_early),
                Ok(Some(line)) => {
                    let Position { path, first, last } = parse_line(&line)?;
                    self.last_path = Some(path);
                    self.marks.follow(first, last).map_err(ended_early)?;
                    self.count += 1;
                    if self.shows_progress {
                        progress::set(format!("Exported {} znodes", self.count));
                    }
                    return Ok(Some(line));
                }
                Err(failure) => {
                    let after = self.last_path.take().ok_or(failure)?;
                    let query = [("path", self.root), ("after", &after)];
                    self.lines = self
                        .client
                        .with_retries(async || self.client.get_lines(&self.endpoint, &query).await)
                        .await?;
                }
            }
        }
    }

    /// Prints each line as it arrives. After a failure, the output ends in a line that says so, and
    /// that no JSON parser accepts.
    pub async fn print(mut self) -> Result<(), Failure> {
        let write = if io::stdout().is_terminal() { print } else { write_line };
        loop {
            match self.next_line().await {
                Ok(Some(line)) => write(&line)?,
                Ok(None) => return Ok(()),
                Err(failure) => return write("# This export is incomplete.").and(Err(failure)),
            }
        }
    }
}

/// The part of a line that is needed to resume. Unlike [`ZnodeRecord`], it allows unknown fields.
#[derive(Deserialize)]
struct Position {
    path: String,
    #[serde(default)]
    first: bool,
    #[serde(default)]
    last: bool,
}

fn ended_early(_: ZnodeInputError) -> Failure {
    Failure::Failed("the export ended early: run it again".into())
}

fn parse_line<T: DeserializeOwned>(line: &str) -> Result<T, Failure> {
    serde_json::from_str(line)
        .map_err(|error| Failure::Failed(format!("could not read the server's response: {error}")))
}

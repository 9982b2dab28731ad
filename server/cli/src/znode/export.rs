//! Streams an export from the server. If it is interrupted, resumes after the last znode received.

use serde_json::Value;

use super::super::{
    Failure,
    client::{ApiClient, Lines},
    run::{ensemble_path, print},
};

pub struct Export<'a> {
    client: &'a ApiClient,
    endpoint: Vec<&'a str>,
    /// The root of the exported subtree.
    pub root: &'a str,
    lines: Lines,
    /// The last path in the current response. A response that fails before its first znode isn't retried.
    last_path: Option<String>,
}

impl<'a> Export<'a> {
    pub async fn start(client: &'a ApiClient, ensemble: &'a str, root: &'a str) -> Result<Self, Failure> {
        let endpoint = ensemble_path(ensemble, &["znode", "export"])?;
        let lines = client.get_lines(&endpoint, &[("path", root)]).await?;
        Ok(Self { client, endpoint, root, lines, last_path: None })
    }

    /// Returns the next line and its parsed znode, or `None` at the end.
    pub async fn next(&mut self) -> Result<Option<(String, Value)>, Failure> {
        loop {
            match self.lines.next().await {
                Ok(None) => return Ok(None),
                Ok(Some(line)) => {
                    let parse_error = |error| Failure::Failed(format!("could not read the server's response: {error}"));
                    let znode: Value = serde_json::from_str(&line).map_err(parse_error)?;
                    self.last_path = znode["path"].as_str().map(str::to_owned);
                    return Ok(Some((line, znode)));
                }
                Err(failure) => {
                    let after = self.last_path.take().ok_or(failure)?;
                    let query = [("path", self.root), ("after", &after)];
                    self.lines = self.client.with_retries(async || self.client.get_lines(&self.endpoint, &query).await).await?;
                }
            }
        }
    }

    /// Prints each line as it arrives.
    pub async fn print(mut self) -> Result<(), Failure> {
        while let Some((line, _)) = self.next().await? {
            print(&line)?;
        }
        Ok(())
    }
}

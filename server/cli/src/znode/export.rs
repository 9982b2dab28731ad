//! Streams an export from the server. If it is interrupted, resumes after the last znode received.

use serde_json::Value;

use super::super::{
    Failure,
    ask::{below, print},
    client::{Lines, Remote},
};

pub struct Export<'a> {
    remote: &'a Remote,
    address: Vec<&'a str>,
    /// The root of the exported subtree.
    pub root: &'a str,
    lines: Lines,
    /// The last path in the current response. A response that fails before its first znode isn't retried.
    last: Option<String>,
}

impl<'a> Export<'a> {
    pub async fn begin(remote: &'a Remote, ensemble: &'a str, root: &'a str) -> Result<Self, Failure> {
        let address = below(ensemble, &["znode", "export"])?;
        let lines = remote.lines(&address, &[("path", root)]).await?;
        Ok(Self { remote, address, root, lines, last: None })
    }

    /// Returns the next line and its parsed znode, or `None` at the end.
    pub async fn next(&mut self) -> Result<Option<(String, Value)>, Failure> {
        loop {
            match self.lines.next().await {
                Ok(None) => return Ok(None),
                Ok(Some(line)) => {
                    let unreadable = |error| Failure::Failed(format!("could not read the server's response: {error}"));
                    let znode: Value = serde_json::from_str(&line).map_err(unreadable)?;
                    self.last = znode["path"].as_str().map(str::to_owned);
                    return Ok(Some((line, znode)));
                }
                Err(broken) => {
                    let after = self.last.take().ok_or(broken)?;
                    let query = [("path", self.root), ("after", &after)];
                    self.lines = self.remote.patiently(async || self.remote.lines(&self.address, &query).await).await?;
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

//! An export as it comes from the server. Where it breaks off, it goes on behind the last znode that came.

use serde_json::Value;

use super::super::{
    Failure,
    ask::{below, print},
    client::{Lines, Remote},
};

pub struct Export<'a> {
    remote: &'a Remote,
    address: Vec<&'a str>,
    /// The znode that it begins with.
    pub root: &'a str,
    lines: Lines,
    /// The last path of this answer: one that breaks before its first znode is not asked for again.
    last: Option<String>,
}

impl<'a> Export<'a> {
    pub async fn begin(remote: &'a Remote, ensemble: &'a str, root: &'a str) -> Result<Self, Failure> {
        let address = below(ensemble, &["znode", "export"])?;
        let lines = remote.lines(&address, &[("path", root)]).await?;
        Ok(Self { remote, address, root, lines, last: None })
    }

    /// The next line, and the znode in it; nothing at the end.
    pub async fn next(&mut self) -> Result<Option<(String, Value)>, Failure> {
        loop {
            match self.lines.next().await {
                Ok(None) => return Ok(None),
                Ok(Some(line)) => {
                    let unreadable = |error| Failure::Failed(format!("could not read the server's answer: {error}"));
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

    /// Prints it as it comes.
    pub async fn print(mut self) -> Result<(), Failure> {
        while let Some((line, _)) = self.next().await? {
            print(&line)?;
        }
        Ok(())
    }
}

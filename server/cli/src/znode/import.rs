//! Imports znodes in batches. Existing znodes are skipped, so an interrupted import can be run again.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znode::{ZnodePath, change::MOST_BYTES};
use serde_json::{Value, json};

use super::{
    super::{Failure, ask::below, client::Remote},
    Importing,
};

const PIECE_BYTES: usize = 1_500_000;
const PIECE: usize = 1_000;
const COUNTERS: usize = 250;
const NAMED: usize = 20;

pub struct Import<'a> {
    remote: &'a Remote,
    address: Vec<&'a str>,
    how: &'a Importing,
    /// The path of the first znode, which is mapped to `under`.
    root: Option<ZnodePath>,
    under: Option<ZnodePath>,
    piece: Vec<Value>,
    bytes: usize,
    /// Sequence counters. Sent last, because creating a child advances its parent's counter.
    counters: Vec<Value>,
    sum: Value,
}

impl<'a> Import<'a> {
    pub fn new(remote: &'a Remote, ensemble: &'a str, how: &'a Importing) -> Result<Self, Failure> {
        let under = how.under.as_deref().map(|under| path("--under", ZnodePath::asked(under.trim_end_matches('/')))).transpose()?;
        let sum = json!({ "created": 0, "replaced": 0, "same": 0, "conflicts": 0, "first": [], "countersBehind": [] });
        Ok(Self {
            remote,
            address: below(ensemble, &["znode", "import"])?,
            how,
            root: None,
            under,
            piece: Vec::new(),
            bytes: 0,
            counters: Vec::new(),
            sum,
        })
    }

    /// Queues a znode, and sends the batch if it is full. Parents must come first.
    pub async fn add(&mut self, mut znode: Value) -> Result<(), Failure> {
        if let Some(under) = &self.under {
            let own = path("path", znode["path"].as_str().unwrap_or_default())?;
            let root = self.root.get_or_insert_with(|| own.clone());
            let outside = || Failure::Usage(format!("--under: {own} is not below {root}, the first znode"));
            znode["path"] = own.moved(root, under).ok_or_else(outside)?.as_str().into();
        }
        if let Some(sequence) = znode.as_object_mut().and_then(|fields| fields.remove("sequence")) {
            self.counters.push(json!({ "path": znode["path"], "sequence": sequence }));
        }
        // Escapes can double the size of text, and base64 only adds a third.
        if let Some(text) = znode["text"].as_str().filter(|text| text.len() > PIECE_BYTES) {
            znode["base64"] = STANDARD.encode(text).into();
            znode["text"].take();
        }
        let bytes = znode.to_string().len();
        if bytes > MOST_BYTES / 3 * 4 + PIECE_BYTES / 2 {
            let path = znode["path"].as_str().unwrap_or_default();
            return Err(Failure::Usage(format!("{path} has more than {MOST_BYTES} bytes, the most that can be imported as one znode")));
        }
        if self.piece.len() >= PIECE || self.bytes + bytes > PIECE_BYTES {
            self.send(&[]).await?;
        }
        self.bytes += bytes;
        self.piece.push(znode);
        Ok(())
    }

    /// Sends the last batch and the counters, and returns the totals.
    pub async fn finish(mut self) -> Result<Value, Failure> {
        self.send(&[]).await?;
        for counters in std::mem::take(&mut self.counters).chunks(COUNTERS) {
            self.send(counters).await?;
        }
        Ok(self.sum)
    }

    async fn send(&mut self, counters: &[Value]) -> Result<(), Failure> {
        let query: &[(&str, &str)] = if self.how.dry_run { &[("dryRun", "true")] } else { &[] };
        let mut body = json!({ "replace": self.how.replace, "reason": self.how.reason, "counters": counters, "substituteAcl": self.how.substitute_acl });
        (body["znodes"], self.bytes) = (std::mem::take(&mut self.piece).into(), 0);
        let done = self.remote.post(&self.address, query, &body).await?;
        for key in ["created", "replaced", "same", "conflicts"] {
            self.sum[key] = (self.sum[key].as_u64().unwrap_or_default() + done[key].as_u64().unwrap_or_default()).into();
        }
        if let (Some(all), Some(first)) = (self.sum["first"].as_array_mut(), done["first"].as_array()) {
            all.extend(first.iter().take(NAMED.saturating_sub(all.len())).cloned());
        }
        if let (Some(all), Some(more)) = (self.sum["countersBehind"].as_array_mut(), done["countersBehind"].as_array()) {
            all.extend_from_slice(more);
        }
        Ok(())
    }
}

fn path(field: &str, text: &str) -> Result<ZnodePath, Failure> {
    ZnodePath::parse(text).map_err(|_| Failure::Usage(format!("{field}: {text:?} is not the path of a znode")))
}

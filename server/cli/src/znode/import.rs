//! Imports znodes in batches. Existing znodes are skipped, so an interrupted import can be run again.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znode::{ZnodePath, change::MAX_DATA_BYTES};
use serde_json::{Value, json};

use super::{
    super::{Failure, client::ApiClient, run::ensemble_path},
    ImportArgs,
};

const MAX_BATCH_BYTES: usize = 1_500_000;
const MAX_BATCH_ZNODES: usize = 1_000;
const MAX_BATCH_COUNTERS: usize = 250;
const MAX_LISTED_CONFLICTS: usize = 20;

pub struct Import<'a> {
    client: &'a ApiClient,
    endpoint: Vec<&'a str>,
    options: &'a ImportArgs,
    /// The path of the first znode, which is mapped to `under`.
    root: Option<ZnodePath>,
    under: Option<ZnodePath>,
    batch: Vec<Value>,
    batch_bytes: usize,
    /// Sequence counters. Sent last, because creating a child advances its parent's counter.
    counters: Vec<Value>,
    totals: Value,
}

impl<'a> Import<'a> {
    pub fn new(client: &'a ApiClient, ensemble: &'a str, options: &'a ImportArgs) -> Result<Self, Failure> {
        let under =
            options.under.as_deref().map(|under| parse_path("--under", ZnodePath::or_root(under.trim_end_matches('/')))).transpose()?;
        let totals = json!({ "created": 0, "replaced": 0, "same": 0, "conflicts": 0, "first": [], "countersBehind": [] });
        Ok(Self {
            client,
            endpoint: ensemble_path(ensemble, &["znode", "import"])?,
            options,
            root: None,
            under,
            batch: Vec::new(),
            batch_bytes: 0,
            counters: Vec::new(),
            totals,
        })
    }

    /// Queues a znode, and sends the batch if it is full. Parents must come first.
    pub async fn add(&mut self, mut znode: Value) -> Result<(), Failure> {
        if let Some(under) = &self.under {
            let source = parse_path("path", znode["path"].as_str().unwrap_or_default())?;
            let root = self.root.get_or_insert_with(|| source.clone());
            let outside = || Failure::Usage(format!("--under: {source} is not below {root}, the first znode"));
            znode["path"] = source.rebase(root, under).ok_or_else(outside)?.as_str().into();
        }
        if let Some(sequence) = znode.as_object_mut().and_then(|fields| fields.remove("sequence")) {
            self.counters.push(json!({ "path": znode["path"], "sequence": sequence }));
        }
        // Escapes can double the size of text, and base64 only adds a third.
        if let Some(text) = znode["text"].as_str().filter(|text| text.len() > MAX_BATCH_BYTES) {
            znode["base64"] = STANDARD.encode(text).into();
            znode["text"].take();
        }
        let bytes = znode.to_string().len();
        if bytes > MAX_DATA_BYTES / 3 * 4 + MAX_BATCH_BYTES / 2 {
            let path = znode["path"].as_str().unwrap_or_default();
            return Err(Failure::Usage(format!("{path} has more than {MAX_DATA_BYTES} bytes, the most that can be imported as one znode")));
        }
        if self.batch.len() >= MAX_BATCH_ZNODES || self.batch_bytes + bytes > MAX_BATCH_BYTES {
            self.send(&[]).await?;
        }
        self.batch_bytes += bytes;
        self.batch.push(znode);
        Ok(())
    }

    /// Sends the last batch and the counters, and returns the totals.
    pub async fn finish(mut self) -> Result<Value, Failure> {
        self.send(&[]).await?;
        for counters in std::mem::take(&mut self.counters).chunks(MAX_BATCH_COUNTERS) {
            self.send(counters).await?;
        }
        Ok(self.totals)
    }

    async fn send(&mut self, counters: &[Value]) -> Result<(), Failure> {
        let query: &[(&str, &str)] = if self.options.dry_run { &[("dryRun", "true")] } else { &[] };
        let mut body = json!({ "replace": self.options.replace, "reason": self.options.reason, "counters": counters, "substituteAcl": self.options.substitute_acl });
        (body["znodes"], self.batch_bytes) = (std::mem::take(&mut self.batch).into(), 0);
        let response = self.client.post(&self.endpoint, query, &body).await?;
        for key in ["created", "replaced", "same", "conflicts"] {
            self.totals[key] = (self.totals[key].as_u64().unwrap_or_default() + response[key].as_u64().unwrap_or_default()).into();
        }
        if let (Some(all), Some(first)) = (self.totals["first"].as_array_mut(), response["first"].as_array()) {
            all.extend(first.iter().take(MAX_LISTED_CONFLICTS.saturating_sub(all.len())).cloned());
        }
        if let (Some(all), Some(more)) = (self.totals["countersBehind"].as_array_mut(), response["countersBehind"].as_array()) {
            all.extend_from_slice(more);
        }
        Ok(())
    }
}

fn parse_path(field: &str, text: &str) -> Result<ZnodePath, Failure> {
    ZnodePath::parse(text).map_err(|_| Failure::Usage(format!("{field}: {text:?} is not the path of a znode")))
}

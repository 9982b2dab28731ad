//! Imports znodes in batches. Existing znodes are skipped, so an interrupted import can be run again.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znode::{ZnodePath, change::MAX_DATA_BYTES};
use menagerie_wire::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodesImported};
use serde_json::json;

use super::{
    super::{
        Failure,
        client::{ApiClient, Reply},
        run::ensemble_path,
    },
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
    batch: Vec<ZnodeRecord>,
    batch_bytes: usize,
    /// Sequence counters. Sent last, because creating a child advances its parent's counter.
    counters: Vec<ZnodeCounter>,
    totals: ZnodesImported,
}

impl<'a> Import<'a> {
    pub fn new(client: &'a ApiClient, ensemble: &'a str, options: &'a ImportArgs) -> Result<Self, Failure> {
        let under =
            options.under.as_deref().map(|under| parse_path("--under", ZnodePath::or_root(under.trim_end_matches('/')))).transpose()?;
        Ok(Self {
            client,
            endpoint: ensemble_path(ensemble, &["znode", "import"])?,
            options,
            root: None,
            under,
            batch: Vec::new(),
            batch_bytes: 0,
            counters: Vec::new(),
            totals: ZnodesImported::default(),
        })
    }

    /// Queues a znode, and sends the batch if it is full. Parents must come first.
    pub async fn add(&mut self, mut znode: ZnodeRecord) -> Result<(), Failure> {
        if let Some(under) = &self.under {
            let source = parse_path("path", &znode.path)?;
            let root = self.root.get_or_insert_with(|| source.clone());
            let outside = || Failure::Usage(format!("--under: {source} is not below {root}, the first znode"));
            znode.path = source.rebase(root, under).ok_or_else(outside)?.as_str().into();
        }
        if znode.sequence > 0 {
            self.counters.push(ZnodeCounter { path: znode.path.clone(), sequence: std::mem::take(&mut znode.sequence) });
        }
        // Escapes can double the size of text, and base64 only adds a third.
        if let Some(text) = znode.text.take_if(|text| text.len() > MAX_BATCH_BYTES) {
            znode.base64 = Some(STANDARD.encode(text));
        }
        let bytes = serde_json::to_vec(&znode).map_err(|error| Failure::Failed(format!("could not encode a znode: {error}")))?.len();
        if bytes > MAX_DATA_BYTES / 3 * 4 + MAX_BATCH_BYTES / 2 {
            let path = &znode.path;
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
    pub async fn finish(mut self) -> Result<Reply<ZnodesImported>, Failure> {
        self.send(&[]).await?;
        for counters in std::mem::take(&mut self.counters).chunks(MAX_BATCH_COUNTERS) {
            self.send(counters).await?;
        }
        let mut json = json!(self.totals);
        // Each batch has its own audit number, so the totals have none.
        if let Some(fields) = json.as_object_mut() {
            fields.remove("number");
        }
        Ok(Reply { body: self.totals, json })
    }

    async fn send(&mut self, counters: &[ZnodeCounter]) -> Result<(), Failure> {
        let query: &[(&str, &str)] = if self.options.dry_run { &[("dryRun", "true")] } else { &[] };
        let body = ImportZnodes {
            znodes: std::mem::take(&mut self.batch),
            counters: counters.to_vec(),
            substitute_acl: self.options.substitute_acl.clone(),
            replace: self.options.replace,
            reason: self.options.reason.clone(),
        };
        self.batch_bytes = 0;
        let imported: ZnodesImported = self.client.post(&self.endpoint, query, &body).await?;
        self.totals.created += imported.created;
        self.totals.replaced += imported.replaced;
        self.totals.same += imported.same;
        self.totals.conflicts += imported.conflicts;
        self.totals.first.extend(imported.first);
        self.totals.first.truncate(MAX_LISTED_CONFLICTS);
        self.totals.counters_behind.extend(imported.counters_behind);
        Ok(())
    }
}

fn parse_path(field: &str, text: &str) -> Result<ZnodePath, Failure> {
    ZnodePath::parse(text).map_err(|_| Failure::Usage(format!("{field}: {text:?} is not the path of a znode")))
}

//! Imports znodes in batches. Existing znodes are skipped, so an interrupted import can be run
//! again.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::znodes::{
    ZnodePath,
    change::{MAX_COUNTER_STEPS, MAX_DATA_BYTES},
};
use menagerie_wire::{ImportZnodes, ZnodeCounter, ZnodeRecord, ZnodesImported};
use serde_json::json;

use super::table;
use super::{
    super::{
        Failure, Output,
        client::{ApiClient, Reply},
        progress,
        run::{ensemble_path, show},
    },
    ImportArgs,
    submit::{interrupted, too_many_batches},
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
    has_sent: bool,
    totals: ZnodesImported,
    /// The number of znodes in the source, if it is known.
    pub expected: Option<u64>,
}

impl<'a> Import<'a> {
    pub fn new(
        client: &'a ApiClient,
        ensemble: &'a str,
        options: &'a ImportArgs,
    ) -> Result<Self, Failure> {
        let under = options
            .under
            .as_deref()
            .map(|under| parse_path("--under", ZnodePath::or_root(under.trim_end_matches('/'))))
            .transpose()?;
        Ok(Self {
            client,
            endpoint: ensemble_path(ensemble, &["znode", "import"])?,
            options,
            root: None,
            under,
            batch: Vec::new(),
            batch_bytes: 0,
            counters: Vec::new(),
            has_sent: false,
            totals: ZnodesImported::default(),
            expected: None,
        })
    }

    /// Queues a znode, and sends the batch if it is full. Parents must come first.
    pub async fn add(&mut self, mut znode: ZnodeRecord) -> Result<(), Failure> {
        let bytes = self.prepare(&mut znode).map_err(|failure| self.with_progress(failure))?;
        if self.batch.len() >= MAX_BATCH_ZNODES || self.batch_bytes + bytes > MAX_BATCH_BYTES {
            self.send(&[]).await?;
        }
        self.batch_bytes += bytes;
        self.batch.push(znode);
        Ok(())
    }

    /// Gives a znode its target path, sets its counter aside, and returns its size in a request.
    fn prepare(&mut self, znode: &mut ZnodeRecord) -> Result<usize, Failure> {
        if let Some(under) = &self.under {
            let source = parse_path("path", &znode.path)?;
            let root = self.root.get_or_insert_with(|| source.clone());
            let outside = || {
                Failure::Usage(format!("--under: {source} is not below {root}, the first znode"))
            };
            znode.path = source.rebase(root, under).ok_or_else(outside)?.as_str().into();
        }
        if znode.sequence > 0 {
            self.counters.push(ZnodeCounter {
                path: znode.path.clone(),
                sequence: std::mem::take(&mut znode.sequence),
            });
        }
        // Escapes can double the size of text, and base64 only adds a third.
        if let Some(text) = znode.text.take_if(|text| text.len() > MAX_BATCH_BYTES) {
            znode.base64 = Some(STANDARD.encode(text));
        }
        let bytes = serde_json::to_vec(znode)
            .map_err(|error| Failure::Failed(format!("could not encode a znode: {error}")))?
            .len();
        if bytes > MAX_DATA_BYTES / 3 * 4 + MAX_BATCH_BYTES / 2 {
            let path = &znode.path;
            return Err(Failure::Usage(format!(
                "{path} has more than {MAX_DATA_BYTES} bytes, the most that can be imported as one \
                 znode"
            )));
        }
        Ok(bytes)
    }

    /// Sends the last batch and the counters, and prints the totals. An import of a single batch
    /// can become a request.
    pub async fn finish(mut self, output: Output) -> Result<(), Failure> {
        let mut body = self.take_batch(&[]);
        let imported = match self.post(&body).await? {
            Some(imported) => imported,
            None if self.has_sent => return Err(self.too_large()),
            None => {
                // The request must carry the counters, because no batch follows it.
                for znode in &mut body.znodes {
                    znode.sequence = self
                        .counters
                        .iter()
                        .find(|counter| counter.path == znode.path)
                        .map_or(0, |counter| counter.sequence);
                }
                self.counters.clear();
                match self
                    .options
                    .submit
                    .post::<ZnodesImported>(self.client, output, &self.endpoint, &body)
                    .await?
                {
                    Some(reply) => reply.body,
                    None => return Ok(()),
                }
            }
        };
        self.add_to_totals(imported);
        let counters = std::mem::take(&mut self.counters);
        let mut rest = counters.as_slice();
        while !rest.is_empty() {
            let batch;
            (batch, rest) = rest.split_at(count_fitting(rest));
            self.send(batch).await?;
        }
        let behind = if self.options.dry_run { 0 } else { self.totals.counters_behind.len() };
        let mut json = json!(self.totals);
        // Each batch has its own audit number, so the totals have none.
        if let Some(fields) = json.as_object_mut() {
            fields.remove("number");
        }
        show(output, &Reply { body: self.totals, json }, table::import_totals)
            .or_else(Failure::ignore_closed_output)?;
        check_counters(behind)
    }

    async fn send(&mut self, counters: &[ZnodeCounter]) -> Result<(), Failure> {
        let body = self.take_batch(counters);
        let imported = self.post(&body).await?.ok_or_else(|| self.too_large())?;
        self.has_sent = true;
        self.add_to_totals(imported);
        Ok(())
    }

    /// Returns `None` if the batch would have to wait as a request.
    async fn post(&self, body: &ImportZnodes) -> Result<Option<ZnodesImported>, Failure> {
        self.show_progress();
        if self.options.dry_run {
            return self.client.post(&self.endpoint, &[("dryRun", "true")], body).await.map(Some);
        }
        self.options
            .submit
            .post_batch(self.client, &self.endpoint, body)
            .await
            .map_err(|failure| self.with_progress(failure))
    }

    /// Adds to a failure how many znodes were written before it.
    pub fn with_progress(&self, failure: Failure) -> Failure {
        let written = self.totals.created + self.totals.replaced;
        if written == 0 || self.options.dry_run {
            failure
        } else {
            interrupted(failure, &format!("after {written} znodes"))
        }
    }

    fn show_progress(&self) {
        let done =
            self.totals.created + self.totals.replaced + self.totals.same + self.totals.conflicts;
        let verb = if self.options.dry_run { "Compared" } else { "Imported" };
        let of_total = self.expected.map(|total| format!(" of {total}")).unwrap_or_default();
        progress::set(format!("{verb} {done}{of_total} znodes"));
    }

    fn too_large(&self) -> Failure {
        let way_out = format!(
            "Import parts of at most {MAX_BATCH_ZNODES} znodes and {MAX_BATCH_BYTES} bytes, \
             restore a backup"
        );
        too_many_batches(self.totals.created + self.totals.replaced, &way_out)
    }

    fn take_batch(&mut self, counters: &[ZnodeCounter]) -> ImportZnodes {
        self.batch_bytes = 0;
        ImportZnodes {
            znodes: std::mem::take(&mut self.batch),
            counters: counters.to_vec(),
            substitute_acl: self.options.substitute_acl.clone(),
            replace: self.options.replace,
            reason: self.options.reason.clone(),
        }
    }

    fn add_to_totals(&mut self, imported: ZnodesImported) {
        self.totals.created += imported.created;
        self.totals.replaced += imported.replaced;
        self.totals.same += imported.same;
        self.totals.conflicts += imported.conflicts;
        self.totals.first.extend(imported.first);
        self.totals.first.truncate(MAX_LISTED_CONFLICTS);
        self.totals.counters_behind.extend(imported.counters_behind);
        self.show_progress();
    }
}

/// Returns how many of the first counters go into one request, in which they share a budget of
/// steps.
fn count_fitting(counters: &[ZnodeCounter]) -> usize {
    let mut steps = 0;
    let fitting = counters.iter().take(MAX_BATCH_COUNTERS).take_while(|counter| {
        steps += u64::from(counter.sequence);
        steps <= u64::from(MAX_COUNTER_STEPS)
    });
    fitting.count().max(1)
}

/// Fails if the sequence counters of any parents were not carried over.
pub(super) fn check_counters(behind: usize) -> Result<(), Failure> {
    if behind == 0 {
        return Ok(());
    }
    Err(Failure::Failed(format!(
        "the znodes were written, but {behind} of their sequence counters were reset"
    )))
}

fn parse_path(field: &str, text: &str) -> Result<ZnodePath, Failure> {
    ZnodePath::parse(text)
        .map_err(|_| Failure::Usage(format!("{field}: {text:?} is not the path of a znode")))
}

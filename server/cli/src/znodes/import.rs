//! Imports znodes as one change. Existing ones are skipped, so an aborted import can be run again.

use base64::{Engine, engine::general_purpose::STANDARD};
use futures::{StreamExt, TryStreamExt, stream};
use menagerie_model::znodes::{ZnodePath, change::MAX_DATA_BYTES};
use menagerie_wire::{ImportZnodes, ZnodeRecord, ZnodesImported};

use super::{
    ImportArgs,
    change::Change,
    table,
    upload::{Znodes, encode, upload},
};
use crate::{
    Failure, Output,
    client::{ApiClient, Reply},
    progress,
    run::{ensemble_path, show},
};

/// An import within both limits goes into its request. The server then needn't store it, which for
/// secret znodes takes an encryption key.
const MAX_INLINE_BYTES: usize = 1_500_000;
const MAX_INLINE_ZNODES: usize = 1_000;
/// Longer text is sent as base64, which adds a third. Escapes can add much more.
const MAX_TEXT_BYTES: usize = 1_500_000;
const DRY_RUN: [(&str, &str); 1] = [("dryRun", "true")];

pub struct Import<'a> {
    client: &'a ApiClient,
    ensemble: &'a str,
    endpoint: Vec<&'a str>,
    options: &'a ImportArgs,
    under: Option<ZnodePath>,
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
        let endpoint = ensemble_path(ensemble, &["znode", "import"])?;
        Ok(Self { client, ensemble, endpoint, options, under })
    }

    /// Imports the znodes, parents first, and prints the totals. `total` is their number, if that
    /// is known.
    pub async fn run(
        &self,
        output: Output,
        znodes: Znodes<'_>,
        total: Option<u64>,
    ) -> Result<(), Failure> {
        let Self { client, ensemble, options, .. } = *self;
        let mut root = None;
        let mut znodes = znodes.map(|znode| self.prepare(znode?, &mut root)).boxed_local();
        let (start, is_whole) = read_start(&mut znodes).await?;
        let body = if is_whole {
            ImportZnodes { znodes: Some(start), ..self.to_request() }
        } else {
            // A refusal would be lost while the znodes are sent.
            let empty = ImportZnodes { znodes: Some(Vec::new()), ..self.to_request() };
            client.post::<ZnodesImported>(&self.endpoint, &DRY_RUN, &empty).await?;
            let all = stream::iter(start).map(Ok).chain(znodes).boxed_local();
            let uploaded = upload(client, ensemble, all, total).await?;
            ImportZnodes { upload: Some(uploaded.id), ..self.to_request() }
        };
        progress::set("Comparing the znodes");
        if options.dry_run {
            let preview: Reply<ZnodesImported> =
                client.post_without_timeout(&self.endpoint, &DRY_RUN, &body).await?;
            return show(output, &preview, table::import_totals);
        }
        let submit = &options.submit;
        let change = Change { client, output, ensemble, action: "import", submit };
        let accept = |body: &mut ImportZnodes| body.without_undo = true;
        let imported: Option<Reply<ZnodesImported>> =
            change.post_or_ask(body, "--without-undo", accept).await?;
        let Some(imported) = imported else { return Ok(()) };
        show(output, &imported, table::import_totals).or_else(Failure::ignore_closed_output)?;
        check_counters(imported.body.counters_behind.len())
    }

    fn to_request(&self) -> ImportZnodes {
        ImportZnodes {
            substitute_acl: self.options.substitute_acl.clone(),
            replace: self.options.replace,
            without_undo: self.options.without_undo,
            reason: self.options.reason.clone(),
            ..ImportZnodes::default()
        }
    }

    /// Gives a znode its target path. `root` keeps the path of the first one, which is mapped to
    /// `under`.
    fn prepare(
        &self,
        mut znode: ZnodeRecord,
        root: &mut Option<ZnodePath>,
    ) -> Result<ZnodeRecord, Failure> {
        if let Some(under) = &self.under {
            let source = parse_path("path", &znode.path)?;
            let root = root.get_or_insert_with(|| source.clone());
            let outside = || {
                Failure::Usage(format!("--under: {source} is not below {root}, the first znode"))
            };
            znode.path = source.rebase(root, under).ok_or_else(outside)?.as_str().into();
        }
        if let Some(text) = znode.text.take_if(|text| text.len() > MAX_TEXT_BYTES) {
            znode.base64 = Some(STANDARD.encode(text));
        }
        let max_bytes = MAX_DATA_BYTES / 3 * 4 + MAX_TEXT_BYTES / 2;
        if znode.base64.as_ref().is_some_and(|base64| base64.len() > max_bytes) {
            let path = &znode.path;
            return Err(Failure::Usage(format!(
                "{path} has more than {MAX_DATA_BYTES} bytes, the most that can be imported as one \
                 znode"
            )));
        }
        Ok(znode)
    }
}

/// Reads znodes until they no longer fit into a request. Returns them, and whether they are all.
async fn read_start(znodes: &mut Znodes<'_>) -> Result<(Vec<ZnodeRecord>, bool), Failure> {
    let mut start = Vec::new();
    let mut bytes = 0;
    while let Some(znode) = znodes.try_next().await? {
        bytes += encode(&znode)?.len();
        start.push(znode);
        // One znode always fits.
        if start.len() > MAX_INLINE_ZNODES || (start.len() > 1 && bytes > MAX_INLINE_BYTES) {
            return Ok((start, false));
        }
    }
    Ok((start, true))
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

pub(super) fn parse_path(field: &str, text: &str) -> Result<ZnodePath, Failure> {
    ZnodePath::parse(text)
        .map_err(|_| Failure::Usage(format!("{field}: {text:?} is not the path of a znode")))
}

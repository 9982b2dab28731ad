use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    action::create::{Field, FieldFault},
    znode::{
        ZnodePath,
        change::{MAX_ZNODES, Written, ZnodeChange, ZnodeDeed, ZnodeFault, ZnodeForm},
    },
};
use menagerie_service::znode::{Confirmed, invalid};
use serde::Deserialize;
use utoipa::ToSchema;

/// A request to create a znode.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schema(example = json!({"path": "/config/orders", "text": "{\"retries\": 3}", "reason": "CHG-1102"}))]
pub struct CreateZnode {
    /// The path. The parent must exist.
    #[schema(example = "/config/orders")]
    path: String,
    /// `persistent`, `sequential` or `container`.
    #[schema(example = "persistent", nullable = false)]
    mode: String,
    /// The time after which ZooKeeper deletes the znode if it is unchanged and has no children.
    #[schema(nullable = false)]
    ttl_seconds: Option<u32>,
    /// Data as text.
    #[schema(nullable = false)]
    text: Option<String>,
    /// Data as base64, in place of `text`.
    #[schema(nullable = false)]
    base64: Option<String>,
    /// Store null instead of empty data.
    null: bool,
    /// ACL entries such as `sasl:kafka:cdrwa`. Defaults to the parent's ACL.
    #[schema(nullable = false)]
    acl: Vec<String>,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1102")]
    pub reason: String,
}

/// A request to replace a znode's data.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/config/orders", "version": 3, "text": "{\"retries\": 5}", "reason": "CHG-1103"}))]
pub struct WriteZnode {
    #[schema(example = "/config/orders")]
    path: String,
    /// The expected `stat.version`. A mismatch is a conflict.
    #[schema(example = 3)]
    version: i32,
    /// Data as text.
    #[schema(nullable = false)]
    text: Option<String>,
    /// Data as base64, in place of `text`.
    #[schema(nullable = false)]
    base64: Option<String>,
    /// Store null instead of empty data.
    null: bool,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// Reject the change if no undo data can be stored.
    #[serde(rename = "needsUndo")]
    pub needs_undo: bool,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1103")]
    pub reason: String,
}

/// A request to replace a znode's ACL.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/config/orders", "version": 0, "acl": ["sasl:orders:cdrwa", "world:anyone:r"], "reason": "CHG-1104"}))]
pub struct SetZnodeAcl {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The expected `stat.aversion`.
    #[schema(example = 0)]
    version: i32,
    /// ACL entries such as `sasl:kafka:cdrwa`.
    pub acl: Vec<String>,
    /// To set the ACL recursively, the number of znodes in the subtree: `below.count` from a dry run.
    #[schema(nullable = false)]
    below: Option<u64>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// `below.newest` from a dry run. The request conflicts if a descendant has been created since.
    #[schema(example = "0x100000042", nullable = false)]
    newest: String,
    /// Reject the change if no undo data can be stored.
    #[serde(rename = "needsUndo")]
    pub needs_undo: bool,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1104")]
    pub reason: String,
}

/// A request to copy or move a subtree.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/config/orders", "to": "/config/orders-2", "reason": "CHG-1105"}))]
pub struct CopyZnode {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The destination path. Its parent must exist.
    #[schema(example = "/config/orders-2")]
    to: String,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// Reject the change if no undo data can be stored.
    #[serde(rename = "needsUndo")]
    pub needs_undo: bool,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1105")]
    pub reason: String,
}

/// A request to delete a znode.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/config/orders", "version": 4, "reason": "CHG-1106"}))]
pub struct DeleteZnode {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The expected `stat.version`. If omitted, any version matches.
    #[schema(example = 4, nullable = false)]
    version: Option<i32>,
    /// To delete recursively, the number of znodes in the subtree: `below.count` from a dry run.
    #[schema(nullable = false)]
    below: Option<u64>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// `below.newest` from a dry run. The request conflicts if a descendant has been created since.
    #[schema(example = "0x100000042", nullable = false)]
    newest: String,
    /// Reject the change if no undo data can be stored.
    #[serde(rename = "needsUndo")]
    pub needs_undo: bool,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1106")]
    pub reason: String,
}

/// A request to delete a znode's children.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/queue", "batch": 50000, "pzxid": "0x100000042", "confirm": "queue", "reason": "CHG-1108"}))]
pub struct ClearZnode {
    #[schema(example = "/queue")]
    pub path: String,
    /// The maximum number of children to delete, up to the default of 100,000.
    #[schema(nullable = false)]
    batch: Option<u32>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[schema(example = "0x100000002", nullable = false)]
    czxid: String,
    /// The `stat.pzxid` that was read. Children created since then are not deleted.
    #[schema(example = "0x100000042", nullable = false)]
    pzxid: String,
    /// The parent's name, as confirmation.
    confirm: String,
    /// The reason for the audit log; at most 500 characters.
    #[schema(example = "CHG-1108")]
    reason: String,
}

impl ClearZnode {
    pub fn change(&self) -> Result<(ZnodeChange, Confirmed<'_>)> {
        let batch = self.batch.unwrap_or(MAX_ZNODES).to_string();
        let form =
            ZnodeForm { path: self.path.clone(), batch, czxid: self.czxid.clone(), newest: self.pzxid.clone(), ..ZnodeForm::default() };
        let confirmed =
            Confirmed { reason: &self.reason, typed: &self.confirm, seen: form.seen().map_err(invalid)?, ..Confirmed::default() };
        Ok((read(&form, ZnodeDeed::Clear, None)?, confirmed))
    }
}

/// A request to undo a change.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"number": 4711}))]
pub struct UndoZnodeChange {
    /// The change's `number`.
    #[schema(example = 4711)]
    pub number: i64,
}

impl CreateZnode {
    pub fn change(&self) -> Result<ZnodeChange> {
        let path = ZnodePath::parse_input(&self.path).map_err(|fault| wrong(Field::Path, ZnodeFault::Path(fault)))?;
        let form = ZnodeForm {
            path: path.parent().unwrap_or_else(ZnodePath::root).to_string(),
            name: path.name().to_owned(),
            mode: self.mode.clone(),
            ttl: self.ttl_seconds.map(|ttl| ttl.to_string()).unwrap_or_default(),
            acl: self.acl.join("\n"),
            ..ZnodeForm::default()
        };
        with_data(form, ZnodeDeed::Create, bytes(self.text.as_deref(), self.base64.as_deref())?, self.null)
    }
}

impl WriteZnode {
    pub fn change(&self) -> Result<ZnodeChange> {
        let form = ZnodeForm { path: self.path.clone(), version: self.version.to_string(), ..ZnodeForm::default() };
        with_data(form, ZnodeDeed::Write, bytes(self.text.as_deref(), self.base64.as_deref())?, self.null)
    }
}

impl SetZnodeAcl {
    pub fn confirmed(&self) -> Result<Confirmed<'_>> {
        let seen = ZnodeForm { czxid: self.czxid.clone(), newest: self.newest.clone(), ..ZnodeForm::default() }.seen().map_err(invalid)?;
        Ok(Confirmed { seen, needs_undo: self.needs_undo, ..confirmed(&self.reason, &self.confirm, "")? })
    }

    pub fn change(&self) -> Result<ZnodeChange> {
        let form =
            ZnodeForm { path: self.path.clone(), version: self.version.to_string(), acl: self.acl.join("\n"), ..with_below(self.below) };
        read(&form, ZnodeDeed::Acl, None)
    }
}

impl CopyZnode {
    pub fn change(&self, deed: ZnodeDeed) -> Result<ZnodeChange> {
        read(&ZnodeForm { path: self.path.clone(), to: self.to.clone(), ..ZnodeForm::default() }, deed, None)
    }
}

impl DeleteZnode {
    pub fn confirmed(&self) -> Result<Confirmed<'_>> {
        let seen = ZnodeForm { czxid: self.czxid.clone(), newest: self.newest.clone(), ..ZnodeForm::default() }.seen().map_err(invalid)?;
        Ok(Confirmed { seen, needs_undo: self.needs_undo, ..confirmed(&self.reason, &self.confirm, "")? })
    }

    pub fn change(&self) -> Result<ZnodeChange> {
        let version = self.version.map(|version| version.to_string()).unwrap_or_default();
        read(&ZnodeForm { path: self.path.clone(), version, ..with_below(self.below) }, ZnodeDeed::Delete, None)
    }
}

fn with_data(form: ZnodeForm, deed: ZnodeDeed, bytes: Vec<u8>, is_null: bool) -> Result<ZnodeChange> {
    if is_null && bytes.is_empty() {
        return read(&ZnodeForm { written: Written::Null.key().into(), ..form }, deed, None);
    }
    read(&form, deed, Some(bytes))
}

/// Builds the confirmation from the fields `reason`, `confirm` and `czxid` of a request.
pub fn confirmed<'a>(reason: &'a str, typed: &'a str, czxid: &str) -> Result<Confirmed<'a>> {
    let seen = ZnodeForm { czxid: czxid.to_owned(), ..ZnodeForm::default() }.seen().map_err(invalid)?;
    Ok(Confirmed { reason, typed, seen, ..Confirmed::default() })
}

fn with_below(count: Option<u64>) -> ZnodeForm {
    let count = count.map(|count| count.to_string());
    ZnodeForm { below: count.as_ref().map_or("", |_| "yes").into(), count: count.unwrap_or_default(), ..ZnodeForm::default() }
}

/// Parses a change through the web form, so that API clients get the same validation.
pub fn read(form: &ZnodeForm, deed: ZnodeDeed, data: Option<Vec<u8>>) -> Result<ZnodeChange> {
    form.change(deed, data).map_err(invalid)
}

/// Decodes `base64` if it is given, or else returns the bytes of `text`.
pub fn bytes(text: Option<&str>, base64: Option<&str>) -> Result<Vec<u8>> {
    match base64 {
        Some(base64) => STANDARD.decode(base64).map_err(|_| wrong(Field::Data, ZnodeFault::Base64)),
        None => Ok(text.unwrap_or_default().as_bytes().to_vec()),
    }
}

pub fn wrong(field: Field, fault: ZnodeFault) -> Error {
    invalid((field, FieldFault::Znode(fault)))
}

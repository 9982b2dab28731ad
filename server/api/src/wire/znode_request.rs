use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    action::create::{Field, FieldError},
    znode::{
        ZnodePath,
        change::{InputFormat, MAX_ZNODES, ZnodeAction, ZnodeChange, ZnodeForm, ZnodeInputError},
    },
};
use menagerie_service::znode::{Confirmation, invalid};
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
    pub fn to_change(&self) -> Result<(ZnodeChange, Confirmation<'_>)> {
        let batch = self.batch.unwrap_or(MAX_ZNODES).to_string();
        let form =
            ZnodeForm { path: self.path.clone(), batch, czxid: self.czxid.clone(), newest: self.pzxid.clone(), ..ZnodeForm::default() };
        let confirmation = Confirmation {
            reason: &self.reason,
            typed_name: &self.confirm,
            seen: form.observed().map_err(invalid)?,
            ..Confirmation::default()
        };
        Ok((parse_form(&form, ZnodeAction::Clear, None)?, confirmation))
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
    pub fn to_change(&self) -> Result<ZnodeChange> {
        let path = ZnodePath::parse_input(&self.path).map_err(|error| invalid_field(Field::Path, ZnodeInputError::Path(error)))?;
        let form = ZnodeForm {
            path: path.parent().unwrap_or_else(ZnodePath::root).to_string(),
            name: path.name().to_owned(),
            mode: self.mode.clone(),
            ttl: self.ttl_seconds.map(|ttl| ttl.to_string()).unwrap_or_default(),
            acl: self.acl.join("\n"),
            ..ZnodeForm::default()
        };
        parse_with_data(form, ZnodeAction::Create, decode_data(self.text.as_deref(), self.base64.as_deref())?, self.null)
    }
}

impl WriteZnode {
    pub fn to_change(&self) -> Result<ZnodeChange> {
        let form = ZnodeForm { path: self.path.clone(), version: self.version.to_string(), ..ZnodeForm::default() };
        parse_with_data(form, ZnodeAction::Write, decode_data(self.text.as_deref(), self.base64.as_deref())?, self.null)
    }
}

impl SetZnodeAcl {
    pub fn confirmation(&self) -> Result<Confirmation<'_>> {
        let expected =
            ZnodeForm { czxid: self.czxid.clone(), newest: self.newest.clone(), ..ZnodeForm::default() }.observed().map_err(invalid)?;
        Ok(Confirmation { seen: expected, needs_undo: self.needs_undo, ..parse_confirmation(&self.reason, &self.confirm, "")? })
    }

    pub fn to_change(&self) -> Result<ZnodeChange> {
        let form = ZnodeForm {
            path: self.path.clone(),
            version: self.version.to_string(),
            acl: self.acl.join("\n"),
            ..recursive_form(self.below)
        };
        parse_form(&form, ZnodeAction::Acl, None)
    }
}

impl CopyZnode {
    pub fn to_change(&self, action: ZnodeAction) -> Result<ZnodeChange> {
        parse_form(&ZnodeForm { path: self.path.clone(), to: self.to.clone(), ..ZnodeForm::default() }, action, None)
    }
}

impl DeleteZnode {
    pub fn confirmation(&self) -> Result<Confirmation<'_>> {
        let expected =
            ZnodeForm { czxid: self.czxid.clone(), newest: self.newest.clone(), ..ZnodeForm::default() }.observed().map_err(invalid)?;
        Ok(Confirmation { seen: expected, needs_undo: self.needs_undo, ..parse_confirmation(&self.reason, &self.confirm, "")? })
    }

    pub fn to_change(&self) -> Result<ZnodeChange> {
        let version = self.version.map(|version| version.to_string()).unwrap_or_default();
        parse_form(&ZnodeForm { path: self.path.clone(), version, ..recursive_form(self.below) }, ZnodeAction::Delete, None)
    }
}

fn parse_with_data(form: ZnodeForm, action: ZnodeAction, bytes: Vec<u8>, is_null: bool) -> Result<ZnodeChange> {
    if is_null && bytes.is_empty() {
        return parse_form(&ZnodeForm { format: InputFormat::Null.key().into(), ..form }, action, None);
    }
    parse_form(&form, action, Some(bytes))
}

/// Builds the confirmation from the fields `reason`, `confirm` and `czxid` of a request.
pub fn parse_confirmation<'a>(reason: &'a str, typed_name: &'a str, czxid: &str) -> Result<Confirmation<'a>> {
    let expected = ZnodeForm { czxid: czxid.to_owned(), ..ZnodeForm::default() }.observed().map_err(invalid)?;
    Ok(Confirmation { reason, typed_name, seen: expected, ..Confirmation::default() })
}

fn recursive_form(count: Option<u64>) -> ZnodeForm {
    let count = count.map(|count| count.to_string());
    ZnodeForm { recursive: count.as_ref().map_or("", |_| "yes").into(), count: count.unwrap_or_default(), ..ZnodeForm::default() }
}

/// Parses a change through the web form, so that API clients get the same validation.
pub fn parse_form(form: &ZnodeForm, action: ZnodeAction, data: Option<Vec<u8>>) -> Result<ZnodeChange> {
    form.to_change(action, data).map_err(invalid)
}

/// Decodes `base64` if it is given, or else returns the bytes of `text`.
pub fn decode_data(text: Option<&str>, base64: Option<&str>) -> Result<Vec<u8>> {
    match base64 {
        Some(base64) => STANDARD.decode(base64).map_err(|_| invalid_field(Field::Data, ZnodeInputError::Base64)),
        None => Ok(text.unwrap_or_default().as_bytes().to_vec()),
    }
}

pub fn invalid_field(field: Field, error: ZnodeInputError) -> Error {
    invalid((field, FieldError::Znode(error)))
}

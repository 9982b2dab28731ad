//! Checks that the types that the command uses are compatible with released servers.

use menagerie_model::{VariantArray, opensaola::PackageAction};
use menagerie_view::{
    fleet::object_action::ObjectAction,
    requests::{direct_change::WriteKind, permissions::RequestAction},
    znodes::DisplayMode,
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::*;

const RELEASED_DOCUMENTS: [&str; 2] = [
    include_str!("../../../end2end/released/openapi-released.json"),
    include_str!("../../../end2end/released/openapi-8ac5f9c.json"),
];

fn released_schemas<T: ToSchema>() -> Vec<Value> {
    let pointer = format!("/components/schemas/{}", T::name());
    let find = |document: &str| {
        serde_json::from_str::<Value>(document).unwrap().pointer(&pointer).cloned()
    };
    let schemas: Vec<Value> = RELEASED_DOCUMENTS.into_iter().filter_map(find).collect();
    assert!(!schemas.is_empty(), "{pointer}");
    schemas
}

fn parse_example<T: ToSchema + DeserializeOwned>(schema: &Value) -> T {
    T::deserialize(&schema["example"]).unwrap_or_else(|error| panic!("{}: {error}", T::name()))
}

#[test]
fn released_responses_parse() {
    fn check<T: ToSchema + DeserializeOwned>() {
        for schema in released_schemas::<T>() {
            parse_example::<T>(&schema);
        }
    }
    check::<Backup>();
    check::<Child>();
    check::<Ensemble>();
    check::<EnsembleRow>();
    check::<Member>();
    check::<Operation>();
    check::<OperatorChange>();
    check::<Package>();
    check::<PackageChange>();
    check::<PackageCheck>();
    check::<PackageUpdate>();
    check::<Plan>();
    check::<PlatformOperator>();
    check::<Problem>();
    check::<Restore>();
    check::<Znode>();
    check::<ZnodeChangeResult>();
    check::<ZnodeChangeRow>();
    check::<ZnodeHit>();
    check::<ZnodeUsage>();
    check::<ZnodesImported>();
}

#[test]
fn requests_send_only_released_fields_by_default() {
    fn check<T: ToSchema + DeserializeOwned + serde::Serialize>() {
        for schema in released_schemas::<T>() {
            let request = json!(parse_example::<T>(&schema));
            for (key, value) in request.as_object().unwrap() {
                let property = &schema["properties"][key];
                let is_nullable =
                    property["type"].as_array().is_some_and(|types| types.contains(&json!("null")));
                assert!(
                    property.is_object() && (is_nullable || !value.is_null()),
                    "{}: {key} = {value}",
                    T::name()
                );
            }
        }
    }
    check::<ChangePackage>();
    check::<ChangePodTemplate>();
    check::<Configure>();
    check::<Confirm>();
    check::<ConfirmPackage>();
    check::<CopyZnode>();
    check::<CreateZnode>();
    check::<Delete>();
    check::<ImportZnodes>();
    check::<NewEnsemble>();
    check::<NewOperator>();
    check::<ReplaceMember>();
    check::<Restart>();
    check::<ScaleTo>();
    check::<SetZnodeQuota>();
    check::<UpgradeTo>();
    check::<WriteZnode>();
    check::<ZnodeRecord>();
}

/// A released server would delete without an undo, or lock itself out, if it accepted these.
#[test]
fn requests_that_rely_on_a_refusal_always_send_its_field() {
    assert_eq!(json!(DeleteZnode::default())["withoutUndo"], false);
    assert_eq!(json!(ClearZnode::default())["withoutUndo"], false);
    assert_eq!(json!(SetZnodeAcl::default())["allowLockout"], false);
}

#[test]
fn znode_record_keeps_every_field() {
    for record in [
        json!({"path": "/a", "text": "", "null": true, "acl": ["world:anyone:r"], "sequence": 4}),
        json!({"path": "/a", "text": "", "null": false, "acl": []}),
        json!({"path": "/a", "base64": "", "keepData": true, "acl": []}),
    ] {
        let parsed: ZnodeRecord = serde_json::from_value(record.clone()).unwrap();
        assert_eq!(json!(parsed), record);
    }
}

/// Pages may rename their JSON freely, and the REST API takes these enums from them.
#[test]
fn enums_of_pages_serialize_as_their_keys() {
    fn check<T: Copy + Serialize + Into<&'static str>>(variants: &[T]) {
        for variant in variants {
            let key: &str = (*variant).into();
            assert_eq!(json!(variant), key);
        }
    }
    check(DisplayMode::VARIANTS);
    check(ObjectAction::VARIANTS);
    check(RequestAction::VARIANTS);
    check(&[WriteKind::Create, WriteKind::SetData, WriteKind::SetAcl, WriteKind::Delete]);
}

#[test]
fn package_change_kind_is_one_word() {
    for (kind, word) in [
        (PackageChangeKind::Publish, "publish"),
        (PackageChangeKind::Action(PackageAction::Heal), "heal"),
    ] {
        assert_eq!(json!(kind), word);
        assert_eq!(serde_json::from_value::<PackageChangeKind>(json!(word)).unwrap(), kind);
    }
}

#[test]
fn backup_schedule_accepts_any_source_in_its_status() {
    let status = json!({"source": "", "defaultEveryHours": 24, "defaultKeep": 14, "deletes": [""]});
    let request = json!({"everyHours": 6, "keep": 28, "status": status});
    assert!(serde_json::from_value::<BackupSchedule>(request).is_ok());
}

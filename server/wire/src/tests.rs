//! Checks the JSON that the types write and accept.

use menagerie_model::{VariantArray, opensaola::PackageAction};
use menagerie_view::{
    fleet::object_action::ObjectAction,
    requests::{direct_change::WriteKind, permissions::RequestAction},
    znodes::DisplayMode,
};
use serde::Serialize;
use serde_json::json;

use super::*;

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

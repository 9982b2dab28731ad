//! Converts between the wire types for znodes and the types of the znode service.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    form_field::{Field, FieldError},
    znodes::{Acl, ZnodePath, change::ZnodeInputError},
};
use menagerie_service::znodes::{
    AppliedChange, Confirmation, Counter, ImportSummary, Record, invalid,
};
use menagerie_view::znodes::change::{
    ZnodeChange,
    action::ZnodeAction,
    form::{InputFormat, ZnodeForm},
};
use menagerie_wire::{
    ChildrenCleared, ClearZnode, CopyZnode, CreateZnode, DeleteZnode, SetZnodeAcl, SetZnodeQuota,
    WriteZnode, ZnodeChangeResult, ZnodeCounter, ZnodeRecord, ZnodesImported,
};

pub fn parse_create(body: &CreateZnode) -> Result<ZnodeChange> {
    let path = ZnodePath::parse_input(&body.path)
        .map_err(|error| invalid_field(Field::Path, ZnodeInputError::Path(error)))?;
    let form = ZnodeForm {
        path: path.parent().unwrap_or_else(ZnodePath::root).to_string(),
        name: path.name().to_owned(),
        mode: body.mode.clone(),
        ttl: body.ttl_seconds.map(|ttl| ttl.to_string()).unwrap_or_default(),
        acl: body.acl.join("\n"),
        ..ZnodeForm::default()
    };
    parse_with_data(
        form,
        ZnodeAction::Create,
        decode_data(body.text.as_deref(), body.base64.as_deref())?,
        body.null,
    )
}

pub fn parse_write(body: &WriteZnode) -> Result<ZnodeChange> {
    if body.text.is_none() && body.base64.is_none() && !body.null {
        return Err(invalid((Field::Data, FieldError::Missing)));
    }
    let form = ZnodeForm {
        path: body.path.clone(),
        version: body.version.to_string(),
        ..ZnodeForm::default()
    };
    parse_with_data(
        form,
        ZnodeAction::Write,
        decode_data(body.text.as_deref(), body.base64.as_deref())?,
        body.null,
    )
}

pub fn parse_acl_confirmation(body: &SetZnodeAcl) -> Result<Confirmation<'_>> {
    let expected = ZnodeForm {
        czxid: body.czxid.clone(),
        newest: body.newest.clone(),
        ..ZnodeForm::default()
    }
    .observed()
    .map_err(invalid)?;
    Ok(Confirmation {
        expected,
        allows_lockout: body.allow_lockout,
        needs_undo: body.needs_undo,
        without_undo: body.without_undo,
        ..parse_confirmation(&body.reason, &body.confirm, "")?
    })
}

pub fn parse_acl(body: &SetZnodeAcl) -> Result<ZnodeChange> {
    let form = ZnodeForm {
        path: body.path.clone(),
        version: body.version.to_string(),
        acl: body.acl.join("\n"),
        ..recursive_form(body.below)
    };
    parse_form(&form, ZnodeAction::Acl, None)
}

pub fn parse_quota(body: &SetZnodeQuota) -> Result<ZnodeChange> {
    let to_text = |number: Option<u64>| number.map(|number| number.to_string()).unwrap_or_default();
    let form = ZnodeForm {
        path: body.path.clone(),
        znodes: to_text(body.znodes),
        bytes: to_text(body.bytes),
        hard_znodes: to_text(body.hard_znodes),
        hard_bytes: to_text(body.hard_bytes),
        version: body.version.map(|version| version.to_string()).unwrap_or_default(),
        ..ZnodeForm::default()
    };
    parse_form(&form, ZnodeAction::Quota, None)
}

pub fn parse_copy(body: &CopyZnode, action: ZnodeAction) -> Result<ZnodeChange> {
    parse_form(
        &ZnodeForm { path: body.path.clone(), to: body.to.clone(), ..ZnodeForm::default() },
        action,
        None,
    )
}

pub fn parse_delete_confirmation(body: &DeleteZnode) -> Result<Confirmation<'_>> {
    let expected = ZnodeForm {
        czxid: body.czxid.clone(),
        newest: body.newest.clone(),
        ..ZnodeForm::default()
    }
    .observed()
    .map_err(invalid)?;
    Ok(Confirmation {
        expected,
        needs_undo: body.needs_undo,
        without_undo: body.without_undo,
        ..parse_confirmation(&body.reason, &body.confirm, "")?
    })
}

pub fn parse_delete(body: &DeleteZnode) -> Result<ZnodeChange> {
    let version = body.version.map(|version| version.to_string()).unwrap_or_default();
    parse_form(
        &ZnodeForm { path: body.path.clone(), version, ..recursive_form(body.below) },
        ZnodeAction::Delete,
        None,
    )
}

/// Returns the form of a request whose filter is valid.
pub fn clear_form(body: &ClearZnode) -> Result<ZnodeForm> {
    let form = ZnodeForm {
        path: body.path.clone(),
        batch: body.batch.map(|batch| batch.to_string()).unwrap_or_default(),
        czxid: body.czxid.clone(),
        newest: body.pzxid.clone(),
        after: body.after.clone(),
        older_than: filter_text(Field::OlderThan, body.older_than.as_deref())?,
        no_children: body.no_children,
        no_data: body.no_data,
        name_pattern: filter_text(Field::NamePattern, body.name_pattern.as_deref())?,
        keep_newest: body.keep_newest.map(|count| count.to_string()).unwrap_or_default(),
        ..ZnodeForm::default()
    };
    form.clear_filter().map_err(invalid)?;
    Ok(form)
}

/// Refuses a blank condition, as from an unset variable in a script. It would select every child.
fn filter_text(field: Field, text: Option<&str>) -> Result<String> {
    if text.is_some_and(|text| text.trim().is_empty()) {
        return Err(invalid((field, FieldError::Missing)));
    }
    Ok(text.unwrap_or_default().to_owned())
}

pub fn parse_clear(body: &ClearZnode) -> Result<(ZnodeChange, Confirmation<'_>)> {
    let form = clear_form(body)?;
    let confirmation = Confirmation {
        reason: &body.reason,
        typed_name: &body.confirm,
        expected: form.observed().map_err(invalid)?,
        needs_undo: body.needs_undo,
        without_undo: body.without_undo,
        ..Confirmation::default()
    };
    Ok((parse_form(&form, ZnodeAction::Clear, None)?, confirmation))
}

pub fn parse_znode(body: &ZnodeRecord) -> Result<Record> {
    let path = ZnodePath::parse_imported(&body.path)
        .map_err(|error| invalid_field(Field::Path, ZnodeInputError::Path(error)))?;
    let data = decode_data(body.text.as_deref(), body.base64.as_deref())?;
    let open = ["world:anyone:cdrwa".to_owned()];
    let entries = if body.acl.is_empty() { &open[..] } else { &body.acl[..] };
    let entry = |entry: &String| {
        entry
            .parse::<Acl>()
            .map_err(|_| invalid_field(Field::Acl, ZnodeInputError::bad_acl_entry(entry)))
    };
    let acl = entries.iter().map(entry).collect::<Result<_>>()?;
    // A record that names no data must not empty a znode that exists.
    let names_no_data = body.text.is_none() && body.base64.is_none() && body.null.is_none();
    let keeps_data = body.keep_data || names_no_data;
    Ok(Record {
        sequence: body.sequence,
        version: body.version,
        keeps_data,
        ..Record::new(path, data, body.null, acl)
    })
}

pub fn parse_counter(body: ZnodeCounter) -> Result<Counter> {
    let parent = ZnodePath::parse_imported(&body.path)
        .map_err(|error| invalid_field(Field::Path, ZnodeInputError::Path(error)))?;
    Ok(Counter { parent, next: body.sequence })
}

pub fn describe_change(change: AppliedChange) -> ZnodeChangeResult {
    ZnodeChangeResult {
        number: Some(change.number),
        path: change.path.to_string(),
        below: None,
        below_refused: None,
        no_undo: change.no_undo,
        locks_out: false,
        policy: None,
        counters_behind: change.counters_behind.into_iter().map(String::from).collect(),
        cleared: change.cleared.map(ChildrenCleared::from),
        to_clear: None,
    }
}

pub fn describe_import(imported: ImportSummary) -> ZnodesImported {
    let ImportSummary {
        audit_number: number,
        created,
        replaced,
        unchanged: same,
        conflicts,
        first_conflicts: first,
        counters_behind,
        no_undo,
        is_partial: partial,
    } = imported;
    ZnodesImported {
        number,
        created,
        replaced,
        same,
        conflicts,
        first: first.iter().map(ToString::to_string).collect(),
        counters_behind: counters_behind.into_iter().map(String::from).collect(),
        no_undo,
        partial,
    }
}

fn parse_with_data(
    form: ZnodeForm,
    action: ZnodeAction,
    bytes: Vec<u8>,
    is_null: bool,
) -> Result<ZnodeChange> {
    if is_null && bytes.is_empty() {
        return parse_form(
            &ZnodeForm { format: InputFormat::Null.into_str().into(), ..form },
            action,
            None,
        );
    }
    parse_form(&form, action, Some(bytes))
}

/// Builds the confirmation from the fields `reason`, `confirm` and `czxid` of a request.
pub fn parse_confirmation<'a>(
    reason: &'a str,
    typed_name: &'a str,
    czxid: &str,
) -> Result<Confirmation<'a>> {
    let expected = ZnodeForm { czxid: czxid.to_owned(), ..ZnodeForm::default() }
        .observed()
        .map_err(invalid)?;
    Ok(Confirmation { reason, typed_name, expected, ..Confirmation::default() })
}

fn recursive_form(count: Option<u64>) -> ZnodeForm {
    let count = count.map(|count| count.to_string());
    ZnodeForm {
        recursive: count.is_some(),
        count: count.unwrap_or_default(),
        ..ZnodeForm::default()
    }
}

/// Parses a change through the web form, so that API clients get the same validation.
fn parse_form(form: &ZnodeForm, action: ZnodeAction, data: Option<Vec<u8>>) -> Result<ZnodeChange> {
    form.to_change(action, data).map_err(invalid)
}

/// Decodes `base64` if it is given, or else returns the bytes of `text`.
fn decode_data(text: Option<&str>, base64: Option<&str>) -> Result<Vec<u8>> {
    match base64 {
        Some(base64) => {
            STANDARD.decode(base64).map_err(|_| invalid_field(Field::Data, ZnodeInputError::Base64))
        }
        None => Ok(text.unwrap_or_default().as_bytes().to_vec()),
    }
}

pub fn invalid_field(field: Field, error: ZnodeInputError) -> Error {
    invalid((field, FieldError::Znode(error)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exported_record_round_trips() {
        for data in [b"".to_vec(), b"text\nwith lines".to_vec(), vec![0, 255, 10], "\u{1}ü".into()]
        {
            let record = Record::new(
                ZnodePath::parse("/a b/ü").unwrap(),
                data,
                Some(false),
                vec!["ip:10.0.0.0/8:r".parse().unwrap()],
            );
            let line = record.to_line();
            assert_eq!(line.lines().count(), 1);
            assert_eq!(parse_znode(&serde_json::from_str(&line).unwrap()).unwrap(), record);
        }
    }
}

use super::*;

fn form(set: impl FnOnce(&mut ZnodeForm)) -> ZnodeForm {
    let mut form =
        ZnodeForm { path: "/config".into(), version: "3".into(), ..ZnodeForm::default() };
    set(&mut form);
    form
}

fn invalid_field(action: ZnodeAction, set: impl FnOnce(&mut ZnodeForm)) -> Field {
    form(set).to_change(action, None).unwrap_err().0
}

#[test]
fn errors_name_their_field() {
    assert_eq!(invalid_field(ZnodeAction::Create, |_| ()), Field::Name);
    assert_eq!(invalid_field(ZnodeAction::Create, |form| form.name = "a//b".into()), Field::Name);
    assert_eq!(invalid_field(ZnodeAction::Write, |form| form.path = "config".into()), Field::Path);
    assert_eq!(
        invalid_field(ZnodeAction::Write, |form| form.version = "new".into()),
        Field::Version
    );
    assert_eq!(
        invalid_field(ZnodeAction::Write, |form| (form.format, form.data) =
            ("json".into(), "{".into())),
        Field::Data
    );
    assert_eq!(
        invalid_field(ZnodeAction::Write, |form| (form.format, form.data) =
            ("hex".into(), "0a 1".into())),
        Field::Data
    );
    assert_eq!(
        invalid_field(ZnodeAction::Write, |form| form.format = "base64".into()),
        Field::Data
    );
    assert_eq!(
        invalid_field(ZnodeAction::Write, |form| form.data = "x".repeat(MAX_DATA_BYTES + 1)),
        Field::Data
    );
    assert_eq!(
        invalid_field(ZnodeAction::Acl, |form| form.acl = "world:anyone:xyz".into()),
        Field::Acl
    );
    assert_eq!(
        invalid_field(ZnodeAction::Quota, |form| form.hard_bytes = "many".into()),
        Field::Quota(QuotaLimit::HardBytes)
    );
    assert_eq!(
        invalid_field(ZnodeAction::Quota, |form| form.znodes = "-1".into()),
        Field::Quota(QuotaLimit::Znodes)
    );
    assert_eq!(invalid_field(ZnodeAction::Delete, |form| form.recursive = true), Field::Count);
}

#[test]
fn name_may_be_nested_path() {
    let change = form(|form| form.name = "topics/orders".into())
        .to_change(ZnodeAction::Create, None)
        .unwrap();
    assert_eq!(change.path().as_str(), "/config/topics/orders");
}

#[test]
fn line_endings_are_preserved() {
    let stored_bytes = |lines: &str| match form(|form| {
        (form.data, form.line_endings) = ("a\r\nb\r\n".into(), lines.into())
    })
    .to_change(ZnodeAction::Write, None)
    {
        Ok(ZnodeChange::Write { data, .. }) => data.unwrap(),
        other => panic!("{other:?}"),
    };
    assert_eq!(
        (stored_bytes(""), stored_bytes("crlf")),
        (b"a\nb\n".to_vec(), b"a\r\nb\r\n".to_vec())
    );
}

#[test]
fn hex_input_ignores_whitespace() {
    assert_eq!(InputFormat::Hex.decode("00 ff\n0A1b").unwrap(), [0, 255, 10, 27]);
}

#[test]
fn acl_accepts_zkcli_notation() {
    let change = form(|form| form.acl = "world:anyone:r,\nsasl:kafka/host:cdrwa".into())
        .to_change(ZnodeAction::Acl, None)
        .unwrap();
    let ZnodeChange::Acl { acl, .. } = change else { panic!("{change:?}") };
    assert_eq!(
        acl.iter().map(ToString::to_string).collect::<Vec<_>>(),
        ["world:anyone:r", "sasl:kafka/host:cdrwa"]
    );
}

use super::*;

fn form(set: impl FnOnce(&mut ZnodeForm)) -> ZnodeForm {
    let mut form = ZnodeForm { path: "/config".into(), version: "3".into(), ..ZnodeForm::default() };
    set(&mut form);
    form
}

fn wrong(deed: ZnodeDeed, set: impl FnOnce(&mut ZnodeForm)) -> Field {
    form(set).change(deed, None).unwrap_err().0
}

#[test]
fn errors_name_their_field() {
    assert_eq!(wrong(ZnodeDeed::Create, |_| ()), Field::Name);
    assert_eq!(wrong(ZnodeDeed::Create, |form| form.name = "a//b".into()), Field::Name);
    assert_eq!(wrong(ZnodeDeed::Write, |form| form.path = "config".into()), Field::Path);
    assert_eq!(wrong(ZnodeDeed::Write, |form| form.version = "new".into()), Field::Version);
    assert_eq!(wrong(ZnodeDeed::Write, |form| (form.written, form.data) = ("json".into(), "{".into())), Field::Data);
    assert_eq!(wrong(ZnodeDeed::Write, |form| (form.written, form.data) = ("hex".into(), "0a 1".into())), Field::Data);
    assert_eq!(wrong(ZnodeDeed::Write, |form| form.data = "x".repeat(MOST_BYTES + 1)), Field::Data);
    assert_eq!(wrong(ZnodeDeed::Acl, |form| form.acl = "world:anyone:xyz".into()), Field::Acl);
    assert_eq!(wrong(ZnodeDeed::Quota, |form| form.hard_bytes = "many".into()), Field::Quota(QuotaLimit::HardBytes));
    assert_eq!(wrong(ZnodeDeed::Quota, |form| form.znodes = "-1".into()), Field::Quota(QuotaLimit::Znodes));
    assert_eq!(wrong(ZnodeDeed::Delete, |form| form.below = "yes".into()), Field::Members);
}

#[test]
fn name_may_be_nested_path() {
    let change = form(|form| form.name = "topics/orders".into()).change(ZnodeDeed::Create, None).unwrap();
    assert_eq!(change.path().as_str(), "/config/topics/orders");
}

#[test]
fn line_endings_are_preserved() {
    let written =
        |lines: &str| match form(|form| (form.data, form.lines) = ("a\r\nb\r\n".into(), lines.into())).change(ZnodeDeed::Write, None) {
            Ok(ZnodeChange::Write { data, .. }) => data.unwrap(),
            other => panic!("{other:?}"),
        };
    assert_eq!((written(""), written("crlf")), (b"a\nb\n".to_vec(), b"a\r\nb\r\n".to_vec()));
}

#[test]
fn hex_input_ignores_whitespace() {
    assert_eq!(Written::Hex.read("00 ff\n0A1b").unwrap(), [0, 255, 10, 27]);
}

#[test]
fn acl_accepts_zkcli_notation() {
    let change = form(|form| form.acl = "world:anyone:r,\nsasl:kafka/host:cdrwa".into()).change(ZnodeDeed::Acl, None).unwrap();
    let ZnodeChange::Acl { acl, .. } = change else { panic!("{change:?}") };
    assert_eq!(acl.iter().map(ToString::to_string).collect::<Vec<_>>(), ["world:anyone:r", "sasl:kafka/host:cdrwa"]);
}

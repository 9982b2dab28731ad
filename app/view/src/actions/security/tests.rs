use menagerie_model::{
    actions::security::{SecurityFact, SecurityField, TlsChoice},
    ensemble::security::{CertificateSource, Generation, Overlap},
    form_field::{Field, FieldError},
};

use super::*;

fn form(query: &str) -> SecurityForm {
    let fields = query
        .split('&')
        .filter_map(|pair| pair.split_once('='))
        .map(|(key, value)| (key.to_owned(), value.into()));
    serde_json::from_value(serde_json::Value::Object(fields.collect())).unwrap()
}

/// Applies the forms in turn to an ensemble without TLS and SASL.
fn apply(queries: &[&str]) -> Result<Security, SecurityFact> {
    queries.iter().try_fold(Security::default(), |current, query| {
        form(query).to_change().unwrap().apply_to(&current)
    })
}

fn logins(security: &Security) -> Vec<String> {
    security.passwords().map(|(user, generation)| generation.login(user)).collect()
}

#[test]
fn form_accepts_input_as_people_type_it() {
    let change = form("tls= ClusterIssuer/corp.ca &addUsers= solr, kafka\r\nsolr，flink;")
        .to_change()
        .unwrap();
    assert_eq!(change.tls, Some(TlsChoice::On(CertificateSource::ClusterIssuer("corp.ca".into()))));
    assert_eq!(change.add_users, ["flink", "kafka", "solr"]);
    assert_eq!(SecurityForm::from_change(&change).to_change(), Ok(change));
}

#[test]
fn form_names_each_invalid_field() {
    for (query, field) in [
        ("tls=secret", SecurityField::TlsName),
        ("tls=secret/", SecurityField::Tls),
        ("tls=secret/../other", SecurityField::Tls),
        ("tls=issuer&tlsName=a b", SecurityField::TlsName),
        ("tls=on", SecurityField::Tls),
        ("plaintext=maybe", SecurityField::Plaintext),
        ("addUsers=app@2", SecurityField::AddUsers),
        ("addUsers=app&removeUsers=app", SecurityField::AddUsers),
        ("removeUsers=menagerie", SecurityField::RemoveUsers),
    ] {
        let fields: Vec<Field> =
            form(query).to_change().unwrap_err().into_iter().map(|invalid| invalid.field).collect();
        assert_eq!(fields, [Field::Security(field)], "{query}");
    }
}

/// ZooKeeper lets a SASL user of this name pass every `sasl` ACL.
#[test]
fn no_user_can_be_named_super() {
    assert_eq!(
        form("addUsers=super").to_change().unwrap_err()[0].error,
        FieldError::Reserved { value: "super".into() }
    );
}

#[test]
fn rotation_keeps_the_old_password_until_it_is_retired() {
    assert_eq!(logins(&apply(&["addUsers=app", "rotate=app"]).unwrap()), ["app@2", "app"]);
    assert_eq!(
        logins(&apply(&["addUsers=app", "rotate=app", "addUsers=app", "retire=app"]).unwrap()),
        ["app@2"]
    );
    assert_eq!(
        logins(&apply(&["addUsers=app", "rotate=app", "retire=app&rotate=app"]).unwrap()),
        ["app@3", "app@2"]
    );
}

#[test]
fn interrupted_rotation_of_the_super_user_is_continued() {
    let first_round = Security {
        super_user: Overlap { current: Generation(1), other: Some(Generation(2)) },
        ..Security::default()
    };
    for query in ["", "rotate=super"] {
        assert_eq!(
            form(query).to_change().unwrap().apply_to(&first_round),
            apply(&["rotate=super"]),
            "{query}"
        );
    }
}

#[test]
fn change_that_leaves_clients_no_way_in_is_refused() {
    for (queries, fact) in [
        (&["plaintext=no"][..], SecurityFact::PlaintextNeeded),
        (&["requireSasl=yes"], SecurityFact::NoUsers),
        (&["addUsers=app&requireSasl=yes", "removeUsers=app"], SecurityFact::NoUsers),
        (&["rotate=app"], SecurityFact::UnknownUser { user: "app".into() }),
        (&["rotate=super", "rotate=super"], SecurityFact::RetireFirst { user: "super".into() }),
    ] {
        assert_eq!(apply(queries), Err(fact), "{queries:?}");
    }
}

#[test]
fn another_certificate_leaves_the_plaintext_port_closed() {
    assert!(!apply(&["tls=menagerie&plaintext=no", "tls=secret/corp"]).unwrap().allows_plaintext());
}

#[test]
fn only_changes_that_let_more_in_widen_access() {
    let open = Security::default();
    let closed =
        apply(&["tls=secret/corp&plaintext=no&memberSasl=yes&requireSasl=yes&addUsers=app"])
            .unwrap();
    for (query, expected) in [
        ("", [false, false]),
        ("addUsers=app", [true, false]),
        ("addUsers=app,other", [true, true]),
        ("removeUsers=app&rotate=super&retire=super", [false, false]),
        ("plaintext=no&memberSasl=yes&requireSasl=yes", [false, false]),
        ("plaintext=yes", [false, true]),
        ("memberSasl=no", [false, true]),
        ("requireSasl=no", [false, true]),
        ("tls=off", [false, true]),
        ("tls=menagerie", [false, true]),
        ("tls=secret/corp", [true, false]),
        ("tls=issuer/corp", [true, true]),
    ] {
        let change = form(query).to_change().unwrap();
        assert_eq!(
            [&open, &closed].map(|current| change.widens_access(current)),
            expected,
            "{query}"
        );
    }
}

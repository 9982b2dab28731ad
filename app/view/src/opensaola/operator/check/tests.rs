use super::*;

fn form() -> OperatorForm {
    let text = String::from;
    OperatorForm {
        cluster: text("alpha"),
        namespace: text("middleware-operator"),
        name: text("zk-operator"),
        repository: text("registry.example:443"),
        watch: text("orders"),
        ..OperatorForm::default()
    }
}

fn validate(form: &OperatorForm) -> Result<OperatorSpec, Vec<InvalidField>> {
    check(form, &["middleware-operator".into(), "orders".into()])
}

fn errors(change: impl Fn(&mut OperatorForm)) -> Vec<(Field, FieldError)> {
    let mut form = form();
    change(&mut form);
    validate(&form)
        .err()
        .unwrap_or_default()
        .into_iter()
        .map(|invalid| (invalid.field, invalid.error))
        .collect()
}

#[test]
fn valid_form_becomes_trimmed_spec() {
    let spec = validate(&OperatorForm { name: " zk-operator ".into(), ..form() }).unwrap();
    assert_eq!(
        (spec.name.as_str(), spec.topology.baseline(), spec.topology.replicas()),
        ("zk-operator", "zookeeper-operator-standard", 1)
    );
    assert_eq!((spec.project.as_str(), spec.watch.as_deref()), ("middleware", Some("orders")));
    let spec = validate(&OperatorForm {
        topology: "highly-available".into(),
        watch: String::new(),
        ..form()
    })
    .unwrap();
    assert_eq!(
        (spec.topology.baseline(), spec.topology.replicas(), spec.watch),
        ("zookeeper-operator-highly-available", 3, None)
    );
}

#[test]
fn all_errors_are_reported_in_field_order() {
    let empty =
        OperatorForm { topology: String::new(), project: String::new(), ..OperatorForm::default() };
    let fields: Vec<_> =
        validate(&empty).unwrap_err().into_iter().map(|invalid| invalid.field).collect();
    assert_eq!(
        fields,
        [Field::Namespace, Field::Name, Field::Topology, Field::Repository, Field::Project]
    );
}

#[test]
fn invalid_image_parts_are_rejected() {
    for bad in [
        "a b",
        "reg/x",
        "reg\nname: x",
        "{{ .Globe.Name }}",
        "reg:0443",
        "reg:99999",
        "reg:",
        ":443",
        "Reg",
        "-reg",
        "a..b",
    ] {
        let actual = errors(|form| form.repository = bad.into());
        assert_eq!(
            actual,
            [(Field::Repository, FieldError::NotAnImagePart { value: bad.into() })],
            "{bad}"
        );
    }
    for good in ["10.10.101.172:443", "saola.local", "localhost:5000", "registry"] {
        assert_eq!(errors(|form| form.repository = good.into()), [], "{good}");
    }
    for bad in ["/x", "x/", "x//y", "X", "x:1", "x y", "{{x}}", "_x", "x..y"] {
        let actual = errors(|form| form.project = bad.into());
        assert_eq!(
            actual,
            [(Field::Project, FieldError::NotAnImagePart { value: bad.into() })],
            "{bad}"
        );
    }
    for good in ["middleware", "team/middleware", "a_b-c.d"] {
        assert_eq!(errors(|form| form.project = good.into()), [], "{good}");
    }
}

#[test]
fn name_must_be_short_valid_label() {
    let label = |name: &str| errors(|form| form.name = name.into());
    assert_eq!(label(&"z".repeat(40)), []);
    assert_eq!(
        label(&"z".repeat(41)),
        [(Field::Name, FieldError::Label(LabelError::TooLong { limit: 40 }))]
    );
    assert_eq!(label("1zk"), [(Field::Name, FieldError::Label(LabelError::LetterFirst))]);
    assert_eq!(label("zk}}"), [(Field::Name, FieldError::Label(LabelError::Character('}')))]);
    assert_eq!(label("null"), [(Field::Name, FieldError::NotText { value: "null".into() })]);
}

#[test]
fn unknown_namespaces_are_rejected() {
    let not_offered = |value: &str| FieldError::NotOffered { value: value.into() };
    assert_eq!(
        errors(|form| form.namespace = "elsewhere".into()),
        [(Field::Namespace, not_offered("elsewhere"))]
    );
    assert_eq!(
        errors(|form| form.watch = "elsewhere".into()),
        [(Field::Watch, not_offered("elsewhere"))]
    );
    assert_eq!(
        errors(|form| form.watch = "orders,elsewhere".into()),
        [(Field::Watch, not_offered("elsewhere"))]
    );
    assert_eq!(
        errors(|form| form.watch = "orders,".into()),
        [(Field::Watch, FieldError::Missing)],
        "an empty entry would watch everything"
    );
    let spec = validate(&OperatorForm { watch: " orders , middleware-operator".into(), ..form() })
        .unwrap();
    assert_eq!(spec.watch.as_deref(), Some("orders,middleware-operator"));
}

use menagerie_model::{
    actions::pod_template::{PodChange, PodFieldError},
    form_field::{Field, FieldError},
};

use super::{form::PodForm, *};

fn values(pairs: &[(PodKey, &str)]) -> PodValues {
    pairs.iter().map(|(key, value)| (*key, (*value).to_owned())).collect()
}

fn form(pairs: &[(&str, &str)]) -> PodForm {
    PodForm::from_pairs(
        pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect(),
    )
}

fn current() -> PodValues {
    values(&[
        (PodKey::Cpu, "250m"),
        (PodKey::Memory, "512Mi"),
        (PodKey::HeapMb, "256"),
        (PodKey::AntiAffinity, "preferred"),
        (PodKey::Labels, "team=a\ntier=1"),
    ])
}

fn field_error(source: PodTemplateSource, name: &str, input: &str) -> FieldError {
    let errors = form(&[(name, input)]).changes(source, &current(), &[]).unwrap_err();
    assert_eq!(errors.len(), 1);
    assert_eq!(errors[0].field, Field::Pod(name.parse::<PodKey>().unwrap()));
    errors[0].error.clone()
}

fn pod_error(name: &str, input: &str) -> PodFieldError {
    match field_error(PodTemplateSource::StatefulSet, name, input) {
        FieldError::Pod(error) => error,
        other => panic!("{other:?}"),
    }
}

fn new_value(name: &str, input: &str) -> Option<String> {
    let changes =
        form(&[(name, input)]).changes(PodTemplateSource::StatefulSet, &current(), &[]).unwrap();
    assert_eq!(changes.len(), 1);
    changes[0].after.clone()
}

#[test]
fn equivalent_value_is_not_a_change() {
    for (name, input) in [
        ("cpu", " 250m "),
        ("memory", "0.5Gi"),
        ("labels", "tier=1\r\nteam=a\r\n"),
        ("tolerations", ""),
        ("logLevel", ""),
    ] {
        assert_eq!(
            form(&[(name, input)]).changes(PodTemplateSource::StatefulSet, &current(), &[]),
            Ok(vec![]),
            "{name}"
        );
    }
}

#[test]
fn values_are_normalized() {
    assert_eq!(new_value("cpu", "0.5").as_deref(), Some("500m"));
    assert_eq!(new_value("labels", "").as_deref(), None, "all labels are removed");
    assert_eq!(new_value("labels", "  z = 1 \n\na=\n").as_deref(), Some("a=\nz=1"));
    assert_eq!(
        new_value("nodeSelector", "kubernetes.io/os=linux").as_deref(),
        Some("kubernetes.io/os=linux"),
        "selectors can use reserved keys"
    );
    assert_eq!(
        new_value("annotations", "a.b/c=any text, {{ even }} this").as_deref(),
        Some("a.b/c=any text, {{ even }} this")
    );
    let tolerations = "b=1:NoSchedule\n*\na:NoExecute for 300s";
    assert_eq!(
        new_value("tolerations", tolerations).as_deref(),
        Some("*\na:NoExecute for 300s\nb=1:NoSchedule")
    );
}

#[test]
fn errors_are_reported_on_their_field() {
    let stateful_set = PodTemplateSource::StatefulSet;
    assert_eq!(
        field_error(stateful_set, "cpu", "fast"),
        FieldError::NotAQuantity { value: "fast".into() }
    );
    assert_eq!(
        field_error(stateful_set, "memory", "1Mi"),
        FieldError::TooSmall { min: "192Mi".into() }
    );
    assert_eq!(
        field_error(stateful_set, "heapMb", "+300"),
        FieldError::NotANumber { value: "+300".into() }
    );
    assert_eq!(
        field_error(stateful_set, "heapMb", "400"),
        FieldError::HeapTooLarge { max_mb: 384 }
    );
    assert_eq!(
        field_error(stateful_set, "memory", "300Mi"),
        FieldError::HeapTooLarge { max_mb: 225 },
        "the unchanged heap no longer fits"
    );
    assert_eq!(
        field_error(stateful_set, "antiAffinity", "always"),
        FieldError::NotOffered { value: "always".into() }
    );
    assert_eq!(pod_error("cpu", ""), PodFieldError::Required);
    assert_eq!(pod_error("labels", "team"), PodFieldError::NotAPair { line: "team".into() });
    assert_eq!(pod_error("labels", "-team=a"), PodFieldError::NotAKey { key: "-team".into() });
    assert_eq!(
        pod_error("labels", "Bad_Domain/team=a"),
        PodFieldError::NotAKey { key: "Bad_Domain/team".into() }
    );
    assert_eq!(
        pod_error("labels", "team=a b"),
        PodFieldError::NotALabelValue { value: "a b".into() }
    );
    assert_eq!(
        pod_error("labels", "team=a\nteam=b"),
        PodFieldError::Duplicate { key: "team".into() }
    );
    for key in [
        "app.kubernetes.io/instance",
        "statefulset.kubernetes.io/pod-name",
        "menagerie.dev/bundle",
        "app",
        "release",
    ] {
        assert_eq!(
            pod_error("labels", &format!("{key}=x")),
            PodFieldError::Reserved { key: key.into() }
        );
    }
    for line in
        ["a=b:Sometimes", "a=b:NoSchedule for 3s", "=b", "*=b", "a b", "a:NoExecute for ever"]
    {
        assert_eq!(
            pod_error("tolerations", line),
            PodFieldError::NotAToleration { line: line.into() }
        );
    }
}

#[test]
fn field_ignored_by_owner_is_rejected() {
    let refused = |reason| FieldError::Pod(PodFieldError::Refused { reason });
    assert_eq!(
        field_error(PodTemplateSource::Stackable, "heapMb", "300"),
        refused(ReadOnlyReason::HeapByOperator)
    );
    assert_eq!(
        field_error(PodTemplateSource::Stackable, "logLevel", "DEBUG"),
        refused(ReadOnlyReason::LogByOperator)
    );
    assert_eq!(
        field_error(PodTemplateSource::Pravega, "logLevel", "DEBUG"),
        refused(ReadOnlyReason::LogByImage)
    );
    assert_eq!(
        field_error(PodTemplateSource::OpenSaola, "logLevel", "DEBUG"),
        refused(ReadOnlyReason::LogByImage)
    );
    let old_config_map = [(PodKey::LogLevel, ReadOnlyReason::LogByOldConfigMap)];
    let errors = form(&[("logLevel", "DEBUG")])
        .changes(PodTemplateSource::StatefulSet, &current(), &old_config_map)
        .unwrap_err();
    assert_eq!(errors[0].error, refused(ReadOnlyReason::LogByOldConfigMap));
}

#[test]
fn opensaola_rejects_unsafe_values_and_key_removal() {
    let platform = PodTemplateSource::OpenSaola;
    for value in ["{{ .Globe }}", "a: b\"", "`id`", "$(id)"] {
        assert_eq!(
            field_error(platform, "annotations", &format!("note={value}")),
            FieldError::Pod(PodFieldError::TemplateUnsafe { value: value.into() })
        );
    }
    assert_eq!(
        field_error(platform, "labels", "team=a"),
        FieldError::Pod(PodFieldError::NotRemovable { line: "tier=1".into() })
    );
    assert!(
        form(&[("labels", "team=b\ntier=1")]).changes(platform, &current(), &[]).is_ok(),
        "a value can be overwritten"
    );
}

#[test]
fn is_applied_compares_only_changed_lines() {
    let change =
        PodChange { key: PodKey::Tolerations, before: Some("a".into()), after: Some("b".into()) };
    assert!(change.is_applied(&values(&[(
        PodKey::Tolerations,
        "b\nnode.kubernetes.io/not-ready:NoExecute for 300s"
    )])));
    assert!(
        !change.is_applied(&values(&[(PodKey::Tolerations, "a\nb")])),
        "the removed line is still present"
    );
    assert!(!change.is_applied(&PodValues::new()));
    let memory = PodChange { key: PodKey::Memory, before: None, after: Some("1Gi".into()) };
    assert!(memory.is_applied(&values(&[(PodKey::Memory, "1024Mi")])));
    assert!(!memory.is_applied(&values(&[(PodKey::Memory, "512Mi")])));
}

#[test]
fn form_round_trips_through_changes_and_url() {
    let changes = form(&[("labels", "team=b"), ("heapMb", "300")])
        .changes(PodTemplateSource::StatefulSet, &current(), &[])
        .unwrap();
    let rebuilt = PodForm::from_changes(&changes);
    assert_eq!(rebuilt.changes(PodTemplateSource::StatefulSet, &current(), &[]), Ok(changes));
    let pairs = rebuilt.pairs().into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    assert_eq!(PodForm::from_pairs(pairs), rebuilt);
}

#[test]
fn is_satisfied_ignores_undeclared_values() {
    let is_satisfied = |key: PodKey, declared: Option<&str>, actual: Option<&str>| {
        key.is_satisfied(declared, actual)
    };
    assert!(
        is_satisfied(PodKey::Labels, Some("team=a"), Some("kind=x\nteam=a"))
            && !is_satisfied(PodKey::Labels, Some("team=b"), Some("team=a"))
    );
    assert!(
        is_satisfied(PodKey::Cpu, Some("1000m"), Some("1"))
            && !is_satisfied(PodKey::Cpu, Some("500m"), Some("1"))
    );
    assert!(
        is_satisfied(PodKey::Memory, Some("1024Mi/2Gi"), Some("1Gi/2048Mi"))
            && !is_satisfied(PodKey::Memory, Some("1Gi"), Some("1Gi/2Gi"))
    );
    assert!(
        is_satisfied(PodKey::Tolerations, None, Some("a:NoSchedule"))
            && is_satisfied(PodKey::HeapMb, None, Some("96")),
        "nothing is declared"
    );
    assert!(!is_satisfied(PodKey::HeapMb, Some("96"), None));
}

mod placement;
mod platform_input;

use menagerie_model::{
    actions::create::{
        StorageClass,
        platform::{MissingPrerequisite, Package, ReadyOperator},
    },
    name::LabelError,
};

use super::*;

fn package() -> Package {
    Package {
        name: "zookeeper-1.3.1".into(),
        version: "1.3.1".into(),
        operator: "zookeeper-operator-standard".into(),
    }
}

fn offer() -> CreateOffer {
    let class = |name: &str, default| StorageClass { name: name.into(), default };
    CreateOffer {
        clusters: vec![
            ClusterOffer {
                name: "alpha".into(),
                namespaces: vec!["prod".into()],
                only_namespace: None,
                drivers: DriverKind::CREATABLE.to_vec(),
                operators: vec![
                    ReadyOperator {
                        baseline: "zookeeper-operator-highly-available".into(),
                        watches: vec!["shop".into(), "cart".into()],
                    },
                    ReadyOperator {
                        baseline: "zookeeper-operator-standard".into(),
                        watches: vec!["prod".into()],
                    },
                ],
                package: Ok(package()),
                storage_classes: vec![class("standard", true), class("fast", false)],
                can_list_classes: true,
            },
            ClusterOffer {
                name: "bare".into(),
                namespaces: vec![],
                only_namespace: None,
                drivers: vec![DriverKind::StatefulSet],
                operators: vec![],
                package: Err(MissingPrerequisite::Operator),
                storage_classes: vec![class("fast", false)],
                can_list_classes: true,
            },
        ],
        versions: vec![
            VersionOffer {
                version: "3.9.4".into(),
                image: "zookeeper:3.9.4".into(),
                driver: DriverKind::StatefulSet,
            },
            VersionOffer {
                version: "3.8.4".into(),
                image: "pravega-zookeeper:3.8.4".into(),
                driver: DriverKind::Pravega,
            },
            VersionOffer {
                version: "3.9.4".into(),
                image: "sdp/zookeeper:3.9.4".into(),
                driver: DriverKind::Stackable,
            },
            VersionOffer {
                version: "3.7.2".into(),
                image: "registry/middleware/zookeeper:3.7.2".into(),
                driver: DriverKind::OpenSaola,
            },
        ],
    }
}

fn form() -> CreateForm {
    let text = String::from;
    CreateForm {
        cluster: text("alpha"),
        namespace: text("prod"),
        name: text("orders"),
        version: text("3.9.4"),
        ..CreateForm::default()
    }
}

fn validate(form: &CreateForm) -> Result<(EnsembleName, CreateSpec), Vec<InvalidField>> {
    check(
        form,
        &offer(),
        |name| (name.name == "taken").then(|| "StatefulSet taken".into()),
        |_| None,
    )
}

/// Applies `change` to a valid form and returns the single resulting error.
fn error_after(change: impl FnOnce(&mut CreateForm)) -> (Field, FieldError) {
    single_error(form(), change)
}

fn single_error(mut form: CreateForm, change: impl FnOnce(&mut CreateForm)) -> (Field, FieldError) {
    change(&mut form);
    let mut errors = validate(&form).unwrap_err();
    assert_eq!(errors.len(), 1, "{errors:?}");
    let InvalidField { field, error } = errors.remove(0);
    (field, error)
}

#[test]
fn defaults_need_only_name_and_version() {
    let (name, spec) = validate(&form()).unwrap();
    assert_eq!(name, EnsembleName::new("alpha", "prod", "orders"));
    assert_eq!(
        (spec.members, spec.image.as_str(), spec.heap_mb, spec.storage_class),
        (3, "zookeeper:3.9.4", 256, None)
    );
}

#[test]
fn network_policy_is_accepted_for_an_operator_but_is_not_its_default() {
    for (input, expected) in
        [(crate::actions::create::REQUIRED, true), ("yes", false), ("no", false)]
    {
        let form = CreateForm {
            driver: "pravega".into(),
            version: "3.8.4".into(),
            network_policy: input.into(),
            ..form()
        };
        assert_eq!(validate(&form).unwrap().1.network_policy, expected, "{input}");
    }
}

#[test]
fn values_are_trimmed() {
    let form = CreateForm {
        name: " orders ".into(),
        memory: " 1Gi ".into(),
        members: " 5 ".into(),
        ..form()
    };
    let (name, spec) = validate(&form).unwrap();
    assert_eq!((name.name.as_str(), spec.memory.as_str(), spec.members), ("orders", "1Gi", 5));
}

#[test]
fn each_error_names_its_field() {
    let not_offered = |value: &str| FieldError::NotOffered { value: value.into() };
    let too_small = |min: &str| FieldError::TooSmall { min: min.into() };
    let no_quantity = |value: &str| FieldError::NotAQuantity { value: value.into() };
    assert_eq!(error_after(|f| f.cluster = "gamma".into()), (Field::Cluster, not_offered("gamma")));
    assert_eq!(error_after(|f| f.cluster.clear()), (Field::Cluster, FieldError::Missing));
    assert_eq!(
        error_after(|f| f.namespace = "Prod".into()),
        (Field::Namespace, FieldError::Label(LabelError::Character('P')))
    );
    assert_eq!(
        error_after(|f| f.name = "zk_orders".into()),
        (Field::Name, FieldError::Label(LabelError::Character('_')))
    );
    assert_eq!(
        error_after(|f| f.name = "z".repeat(53)),
        (Field::Name, FieldError::Label(LabelError::TooLong { limit: 52 }))
    );
    assert_eq!(
        error_after(|f| f.name = "taken".into()),
        (Field::Name, FieldError::Taken { by: "StatefulSet taken".into() })
    );
    assert_eq!(
        error_after(|f| f.members = "4".into()),
        (Field::Members, FieldError::Members(SizeError::Even))
    );
    assert_eq!(
        error_after(|f| f.members = "0".into()),
        (Field::Members, FieldError::Members(SizeError::TooFew))
    );
    assert_eq!(
        error_after(|f| f.members = "many".into()),
        (Field::Members, FieldError::Members(SizeError::NotANumber))
    );
    assert_eq!(
        error_after(|f| f.version = "3.4.14".into()),
        (Field::Version, not_offered("3.4.14"))
    );
    assert_eq!(error_after(|f| f.cpu = "1m".into()), (Field::Cpu, too_small("20m")));
    assert_eq!(error_after(|f| f.cpu = "-1".into()), (Field::Cpu, no_quantity("-1")));
    assert_eq!(error_after(|f| f.memory = "1GB".into()), (Field::Memory, no_quantity("1GB")));
    assert_eq!(error_after(|f| f.memory = "64Mi".into()).1, too_small("192Mi"));
    assert_eq!(error_after(|f| f.storage = "0".into()), (Field::Storage, too_small("64Mi")));
    assert_eq!(error_after(|f| f.storage.clear()), (Field::Storage, FieldError::Missing));
    assert_eq!(
        error_after(|f| f.storage_class = "gold".into()),
        (Field::StorageClass, not_offered("gold"))
    );
    assert_eq!(
        error_after(|f| f.volumes = "ephemeral".into()),
        (Field::Volumes, not_offered("ephemeral"))
    );
    assert_eq!(error_after(|f| f.volumes.clear()), (Field::Volumes, FieldError::Missing));
    assert_eq!(
        error_after(|f| f.heap_mb = "256.5".into()),
        (Field::HeapMb, FieldError::NotANumber { value: "256.5".into() })
    );
    assert_eq!(error_after(|f| f.heap_mb = "1".into()), (Field::HeapMb, too_small("64")));
}

#[test]
fn unwatched_namespace_is_rejected() {
    let restricted_to = |only: &str| {
        let mut offer = offer();
        offer.clusters[0].only_namespace = Some(only.into());
        check(&form(), &offer, |_| None, |_| None).map(|(name, _)| name.namespace)
    };
    assert_eq!(restricted_to("prod"), Ok("prod".into()));
    let error = FieldError::OtherNamespace { only: "shop".into() };
    assert_eq!(restricted_to("shop"), Err(vec![InvalidField { field: Field::Namespace, error }]));
}

#[test]
fn heap_is_limited_to_three_quarters_of_memory() {
    assert_eq!(
        error_after(|f| f.heap_mb = "385".into()),
        (Field::HeapMb, FieldError::HeapTooLarge { max_mb: 384 })
    );
    assert!(validate(&CreateForm { heap_mb: "384".into(), ..form() }).is_ok());
}

#[test]
fn storage_class_is_required_without_default() {
    assert_eq!(
        error_after(|f| f.cluster = "bare".into()),
        (Field::StorageClass, FieldError::Missing)
    );
    assert!(
        validate(&CreateForm { cluster: "bare".into(), storage_class: "fast".into(), ..form() })
            .is_ok()
    );
}

#[test]
fn storage_class_is_trusted_if_not_listable() {
    let class = |input: &str, can_list_classes: bool| {
        let mut offer = offer();
        offer.clusters[0].storage_classes = vec![];
        offer.clusters[0].can_list_classes = can_list_classes;
        let form = CreateForm { storage_class: input.into(), ..form() };
        check(&form, &offer, |_| None, |_| None)
            .map(|(_, spec)| spec.storage_class)
            .map_err(|mut errors| errors.remove(0).error)
    };
    assert_eq!((class("", false), class("fast", false)), (Ok(None), Ok(Some("fast".into()))));
    assert_eq!(
        (class("", true), class("fast", true)),
        (Err(FieldError::Missing), Err(FieldError::NotOffered { value: "fast".into() }))
    );
}

#[test]
fn all_errors_are_reported_in_form_order() {
    let empty = String::new;
    let form = CreateForm {
        name: empty(),
        members: "2".into(),
        cpu: "x".into(),
        memory: "y".into(),
        heap_mb: "z".into(),
        ..form()
    };
    let fields: Vec<Field> =
        validate(&form).unwrap_err().into_iter().map(|error| error.field).collect();
    assert_eq!(fields, [Field::Name, Field::Members, Field::Cpu, Field::Memory, Field::HeapMb]);
}

#[test]
fn driver_requires_its_operator_and_version() {
    let pravega = |form: &mut CreateForm| form.driver = "pravega".into();
    assert_eq!(
        error_after(pravega),
        (Field::Version, FieldError::NotOffered { value: "3.9.4".into() })
    );
    let mut form = form();
    form.driver = "pravega".into();
    form.version = "3.8.4".into();
    assert_eq!(validate(&form).unwrap().1.image, "pravega-zookeeper:3.8.4");
    let ephemeral = CreateForm { volumes: "ephemeral".into(), ..form.clone() };
    assert_eq!(
        validate(&ephemeral).unwrap().1.volumes,
        VolumePolicy::Ephemeral,
        "only the pravega operator supports this"
    );
    form.cluster = "bare".into();
    form.storage_class = "fast".into();
    let errors = validate(&form).unwrap_err();
    assert!(
        errors
            .iter()
            .any(|invalid| invalid.error == FieldError::NoOperator { driver: DriverKind::Pravega }),
        "{errors:?}"
    );
}

#[test]
fn opensaola_requires_package_operator_and_safe_name() {
    let form = CreateForm { driver: "open_saola".into(), version: "3.7.2".into(), ..form() };
    let spec = validate(&form).unwrap().1;
    assert_eq!(
        (spec.package, spec.storage_class.as_deref()),
        (Some(package()), Some("standard")),
        "the default class is named"
    );
    assert_eq!(validate(&self::form()).unwrap().1.package, None, "other drivers need no package");
    let first = |form: &CreateForm| validate(form).unwrap_err().remove(0);
    let bare =
        first(&CreateForm { cluster: "bare".into(), storage_class: "fast".into(), ..form.clone() });
    assert_eq!(
        bare,
        InvalidField {
            field: Field::Driver,
            error: FieldError::Platform { missing: MissingPrerequisite::Operator }
        }
    );
    let operator = |namespace: &str| {
        validate(&CreateForm { namespace: namespace.into(), ..form.clone() })
            .unwrap()
            .1
            .package
            .unwrap()
            .operator
    };
    assert_eq!(
        operator("cart"),
        "zookeeper-operator-highly-available",
        "this operator watches the namespace"
    );
    assert_eq!(
        operator("orders"),
        "zookeeper-operator-standard",
        "no visible operator watches the namespace"
    );
    let alpha = &offer().clusters[0];
    assert_eq!(
        alpha.watched_elsewhere("orders"),
        Some(vec!["shop".into(), "cart".into(), "prod".into()])
    );
    assert_eq!(alpha.watched_elsewhere("cart"), None);
    for name in ["1e3", "true", "7"] {
        let error = FieldError::NotText { value: name.into() };
        assert_eq!(
            first(&CreateForm { name: name.into(), ..form.clone() }),
            InvalidField { field: Field::Name, error }
        );
        assert!(
            validate(&CreateForm { name: name.into(), ..self::form() }).is_ok(),
            "{name} is valid for other drivers"
        );
    }
    let unknown = first(&CreateForm { version: "3.9.4".into(), ..form });
    assert_eq!(unknown.error, FieldError::NotOffered { value: "3.9.4".into() });
}

#[test]
fn stackable_restricts_names_and_derives_heap() {
    let stackable =
        |name: &str| CreateForm { driver: "stackable".into(), name: name.into(), ..form() };
    let error = |name: &str| validate(&stackable(name)).unwrap_err().remove(0).error;
    let (_, spec) =
        validate(&CreateForm { heap_mb: "9999".into(), ..stackable("orders") }).unwrap();
    assert_eq!(
        (spec.driver, spec.image.as_str(), spec.heap_mb),
        (DriverKind::Stackable, "sdp/zookeeper:3.9.4", 409)
    );
    assert_eq!(error("3-zk"), FieldError::Label(LabelError::LetterFirst));
    assert_eq!(error(&"z".repeat(38)), FieldError::Label(LabelError::TooLong { limit: 37 }));
    let leftover = check(
        &stackable("orders"),
        &offer(),
        |name| (name.name == "orders-server-default").then(|| "StatefulSet".into()),
        |_| None,
    );
    assert_eq!(
        leftover.unwrap_err().remove(0).error,
        FieldError::Taken { by: "StatefulSet".into() }
    );
    let bare = validate(&CreateForm {
        cluster: "bare".into(),
        storage_class: "fast".into(),
        ..stackable("orders")
    })
    .unwrap_err();
    assert_eq!(
        bare[0],
        InvalidField {
            field: Field::Driver,
            error: FieldError::NoOperator { driver: DriverKind::Stackable }
        }
    );
}

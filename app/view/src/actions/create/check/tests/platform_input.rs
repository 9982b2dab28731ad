//! Invalid input that OpenSaola v1.2.0 reports as `Available` or rejects without a visible error.
//! Menagerie must not send any of it.
//!
//! Values without a form field (labels, baseline, operator, image) are set by Menagerie and covered
//! by the bundle tests.

use super::*;

/// Returns a valid form for the OpenSaola driver.
fn valid_form() -> CreateForm {
    CreateForm { driver: "open_saola".into(), version: "3.7.2".into(), ..form() }
}

/// Applies `change` to the valid form and returns the single resulting error.
fn rejection(change: impl FnOnce(&mut CreateForm)) -> (Field, FieldError) {
    single_error(valid_form(), change)
}

#[test]
fn invalid_member_count_is_rejected() {
    for (input, error) in [
        ("-1", SizeError::TooFew),
        ("0", SizeError::TooFew),
        ("three", SizeError::NotANumber),
        ("3.0", SizeError::NotANumber),
    ] {
        assert_eq!(
            rejection(|f| f.members = input.into()),
            (Field::Members, FieldError::Members(error)),
            "{input}"
        );
    }
}

#[test]
fn size_without_valid_unit_is_rejected() {
    // The package's own form uses 20 to mean 20 Gi, but the platform creates a 20-byte volume, and
    // the pod runs.
    assert_eq!(
        rejection(|f| f.storage = "20".into()),
        (Field::Storage, FieldError::TooSmall { min: "64Mi".into() })
    );
    assert_eq!(
        rejection(|f| f.storage = "20GB".into()),
        (Field::Storage, FieldError::NotAQuantity { value: "20GB".into() })
    );
    assert_eq!(
        rejection(|f| f.storage = "-20Gi".into()),
        (Field::Storage, FieldError::NotAQuantity { value: "-20Gi".into() })
    );
    // Four bytes: the API server rejects the StatefulSet, which only shows in the ZooKeeper
    // operator's log.
    assert_eq!(
        rejection(|f| f.memory = "4".into()),
        (Field::Memory, FieldError::TooSmall { min: "192Mi".into() })
    );
}

#[test]
fn empty_required_field_is_rejected() {
    for (clear, field) in [
        ((|f| f.members.clear()) as fn(&mut CreateForm), Field::Members),
        (|f| f.storage.clear(), Field::Storage),
        (|f| f.cpu.clear(), Field::Cpu),
        (|f| f.version.clear(), Field::Version),
        (|f| f.name.clear(), Field::Name),
        (|f| f.namespace.clear(), Field::Namespace),
    ] {
        assert_eq!(rejection(clear).0, field);
    }
}

#[test]
fn version_without_package_image_is_rejected() {
    // The package renders an empty tag, which the operator replaces with another image's tag.
    assert_eq!(
        rejection(|f| f.version = "3.8.0".into()),
        (Field::Version, FieldError::NotOffered { value: "3.8.0".into() })
    );
}

#[test]
fn unknown_storage_class_is_rejected() {
    // The claims would stay pending forever.
    assert_eq!(
        rejection(|f| f.storage_class = "nope".into()),
        (Field::StorageClass, FieldError::NotOffered { value: "nope".into() })
    );
}

/// Sets one form field.
type Setter = fn(&mut CreateForm, String);

#[test]
fn template_injection_is_rejected() {
    const INJECTION: &str = "3.7.2\nreplicas: 7";
    let fields: [(Setter, Field); 8] = [
        (|f, v| f.version = v, Field::Version),
        (|f, v| f.name = v, Field::Name),
        (|f, v| f.namespace = v, Field::Namespace),
        (|f, v| f.cpu = v, Field::Cpu),
        (|f, v| f.memory = v, Field::Memory),
        (|f, v| f.storage = v, Field::Storage),
        (|f, v| f.storage_class = v, Field::StorageClass),
        (|f, v| f.heap_mb = v, Field::HeapMb),
    ];
    for (set, field) in fields {
        for value in [INJECTION, "{{ .Globe.Name }}", "1Gi # ", "\"1\"", "orders; id"] {
            let mut form = valid_form();
            set(&mut form, value.into());
            let errors = validate(&form).unwrap_err();
            assert!(
                errors.iter().any(|error| error.field == field),
                "{value} in {field:?}: {errors:?}"
            );
        }
    }
}

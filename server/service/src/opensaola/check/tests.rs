use std::{fs, path::Path};

use super::*;

/// Loads the example package that the local test clusters use.
fn example() -> Files {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../end2end/fake-opensaola/package");
    let mut files =
        Files::from([("metadata.yaml".into(), fs::read(folder.join("metadata.yaml")).unwrap())]);
    for subfolder in ["baselines", "actions", "configurations", "manifests"] {
        for entry in fs::read_dir(folder.join(subfolder)).unwrap() {
            let path = entry.unwrap().path();
            files.insert(
                format!("{subfolder}/{}", path.file_name().unwrap().to_string_lossy()),
                fs::read(&path).unwrap(),
            );
        }
    }
    files
}

fn check_files(files: &Files) -> CheckedPackage {
    check(&archive::pack("root", files).unwrap())
}

/// Returns the errors of the example package after one text replacement.
fn errors_after_edit(file: &str, from: &str, to: &str) -> Vec<PackageError> {
    let mut files = example();
    let text = String::from_utf8(files[file].clone()).unwrap();
    assert!(text.contains(from), "{file} has no {from}");
    files.insert(file.into(), text.replacen(from, to, 1).into_bytes());
    check_files(&files).check.errors
}

fn single(errors: Vec<PackageError>) -> (String, PackageErrorKind) {
    let [error] = <[PackageError; 1]>::try_from(errors).unwrap();
    (error.file, error.kind)
}

const CLUSTER: &str = "baselines/zookeeper-cluster.yaml";

#[test]
fn example_package_passes_check() {
    let CheckedPackage { check, archive, baselines } = check_files(&example());
    assert_eq!(check.errors, []);
    assert_eq!(
        (check.name.as_str(), check.component.as_str(), check.version.as_str()),
        ("zookeeper-1.3.1-0.1.0", "ZooKeeper", "1.3.1-0.1.0")
    );
    assert_eq!(
        (check.app_versions, baselines),
        (vec!["3.7.2".to_owned(), "3.7.1".into()], vec!["zookeeper-cluster".to_owned()])
    );
    assert!(
        check.objects.contains(&"MiddlewareActionBaseline zookeeper-restart".into()),
        "{:?}",
        check.objects
    );
    assert_eq!((check.packed, check.sha256.len()), (archive.len(), 64));
    assert_eq!(
        archive::unpack(&archive).unwrap(),
        example(),
        "the published files equal the uploaded ones"
    );
}

#[test]
fn invalid_metadata_is_rejected() {
    let field = |from: &str, to: &str| match single(errors_after_edit("metadata.yaml", from, to)) {
        (file, PackageErrorKind::Field { field, .. }) if file == "metadata.yaml" => field,
        other => panic!("{other:?}"),
    };
    assert_eq!(field("version: 1.3.1-0.1.0", "version: 1.3"), "version", "a number");
    assert_eq!(field("version: 1.3.1-0.1.0", "version: 'v1'"), "version");
    assert_eq!(field("type: mq", "type: M Q"), "type");
    assert_eq!(field("[\"3.7.2\", \"3.7.1\"]", "[3.7]"), "app.version");
    let other = single(errors_after_edit("metadata.yaml", "name: ZooKeeper", "name: Redis"));
    assert_eq!(other.1, PackageErrorKind::OtherComponent { component: "Redis".into() });
    assert!(matches!(
        single(errors_after_edit("metadata.yaml", "name: ZooKeeper", "name: [")).1,
        PackageErrorKind::NotYaml { .. }
    ));
}

#[test]
fn misplaced_or_malformed_objects_are_rejected() {
    let error = |from: &str, to: &str| {
        single(errors_after_edit("actions/zookeeper-restart.yaml", from, to))
    };
    let kind = "kind: MiddlewareActionBaseline";
    assert!(matches!(
        error(kind, "kind: Middleware").1,
        PackageErrorKind::Kind { found, .. } if found == "Middleware"
    ));
    assert_eq!(
        error(kind, "kind: \"MiddlewareActionBaseline\"").1,
        PackageErrorKind::KindNotPlain { text: kind.into() }
    );
    assert_eq!(
        error("name: zookeeper-restart", "name: Restart").1,
        PackageErrorKind::Name { found: "Restart".into() }
    );
    assert!(matches!(error("steps:", "steps: {").1, PackageErrorKind::NotYaml { .. }));
    let mut files = example();
    files.insert(
        "README.md".into(),
        b"apiVersion: middleware.cn/v1\nkind: MiddlewareConfiguration\n".to_vec(),
    );
    assert_eq!(single(check_files(&files).check.errors).0, "README.md");
    files.insert("README.md".into(), vec![0xff, 0xfe]);
    files.insert("actions/binary.yaml".into(), vec![0xff, 0xfe]);
    assert_eq!(
        single(check_files(&files).check.errors),
        ("actions/binary.yaml".into(), PackageErrorKind::NotText)
    );
}

#[test]
fn unknown_missing_or_duplicate_names_are_rejected() {
    let unknown =
        |object: &str| (CLUSTER.to_owned(), PackageErrorKind::Unknown { object: object.into() });
    let operator = "name: zookeeper-operator-standard, gvkName: v1beta1";
    assert_eq!(
        single(errors_after_edit(CLUSTER, operator, "name: nobody, gvkName: v1beta1")),
        unknown("MiddlewareOperatorBaseline nobody")
    );
    assert_eq!(
        single(errors_after_edit(
            CLUSTER,
            operator,
            "name: zookeeper-operator-standard, gvkName: v2"
        )),
        unknown("gvks v2")
    );
    assert_eq!(
        single(errors_after_edit(CLUSTER, "{name: pre-zookeeper-affinity}", "{name: nothing}")),
        unknown("MiddlewareActionBaseline nothing")
    );
    let errors = errors_after_edit(CLUSTER, "name: zookeeper-cluster", "name: zookeeper-other");
    assert_eq!(
        single(errors).1,
        PackageErrorKind::MissingObject { object: "MiddlewareBaseline zookeeper-cluster".into() }
    );
    let mut files = example();
    files.insert("baselines/again.yaml".into(), files[CLUSTER].clone());
    assert_eq!(
        single(check_files(&files).check.errors).1,
        PackageErrorKind::Duplicate { other: "baselines/again.yaml".into() }
    );
}

#[test]
fn broken_templates_and_misnamed_crds_are_rejected() {
    let (file, error) = single(errors_after_edit(CLUSTER, "3.7.2{{ end }}'", "3.7.2'"));
    assert!(file == CLUSTER && matches!(error, PackageErrorKind::Template { .. }), "{error:?}");
    let mut files = example();
    let definition = |name: &str| {
        format!(
            "kind: CustomResourceDefinition\nmetadata: {{name: {name}}}\nspec: {{group: g.io, \
             names: {{plural: things}}}}\n"
        )
        .into_bytes()
    };
    files.insert("crds/things.yaml".into(), definition("things.g.io"));
    let CheckedPackage { check, .. } = check_files(&files);
    assert_eq!((check.errors, check.definitions), (vec![], vec!["things.g.io".to_owned()]));
    files.insert("crds/things.yaml".into(), definition("other.g.io"));
    assert_eq!(
        single(check_files(&files).check.errors).1,
        PackageErrorKind::DefinitionName { expected: "things.g.io".into() }
    );
}

#[test]
fn invalid_archive_gives_one_error_and_no_output() {
    let CheckedPackage { check, archive, .. } = check(b"hello");
    assert_eq!((check.errors.len(), archive.len(), check.name.as_str()), (1, 0, ""));
}

//! Fuzzes the ACL parsers: a single entry, and a list as users type it.

#![no_main]

use menagerie_model::znodes::Acl;
use menagerie_view::znodes::change::acl_text::parse_acl;

const PASSWORD: &str = "hunter2!";

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(entry) = text.parse() {
        check_entry(&entry);
    }
    if let Ok(entries) = parse_acl(text) {
        entries.iter().for_each(check_entry);
        assert!(!entries.iter().any(Acl::has_invalid_digest));
        let lines: Vec<String> = entries.iter().map(Acl::to_string).collect();
        assert_eq!(
            parse_acl(&lines.join("\n")),
            Ok(entries),
            "saving the editor unchanged changes the ACL"
        );
    }
    check_password(text);
});

fn check_entry(entry: &Acl) {
    assert_eq!(entry.to_string().parse().as_ref(), Ok(entry));
    let masked = entry.clone().masked();
    match entry.id.split_once(':') {
        Some((user, _)) if entry.scheme == "digest" => {
            assert!(masked.is_masked() && masked.id == format!("{user}:x"))
        }
        _ => assert_eq!(&masked, entry),
    }
}

/// Checks that a password entered in place of a digest is neither stored nor quoted, whatever
/// follows it.
fn check_password(rest: &str) {
    if !rest.contains(PASSWORD) {
        let result = format!("{:?}", parse_acl(&format!("digest:ann:{PASSWORD}{rest}")));
        assert!(!result.contains(PASSWORD), "{result}");
    }
}

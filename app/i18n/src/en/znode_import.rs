use menagerie_model::znode::change::FileFault;

use super::{super::znode_import::ZnodeImportWords, count};
use crate::number::bytes;

pub const ZNODE_IMPORT: ZnodeImportWords = ZnodeImportWords {
    open: "Import",
    title: "Import znodes",
    file: "Exported file",
    file_hint: |most| {
        format!(
            "An export or backup of Menagerie, ZooNavigator, zk-shell or zkui, at most {} unpacked. For more, or a folder, use menagerie znodes import.",
            bytes(most)
        )
    },
    to: "Import to",
    to_hint: "Empty: the exported paths. Otherwise the first znode of the file gets this path.",
    replace: "Replace the data of existing znodes",
    check: "Check",
    found: "Result of the check",
    in_file: "In the file",
    now: "Now",
    import_chosen: "Import selected only",
    chosen_hint: "Selected znodes get the data of the file. Nothing is deleted.",
    first_only: "Only the first differences are listed.",
    skipped: |paths| format!("Left out, because ZooKeeper keeps them for itself: {paths}"),
    counts: |[created, replaced, same]| {
        format!("{} to create, {replaced} to replace, {same} unchanged.", count(created, "znode", "znodes"))
    },
    conflicts: |n| format!("{} with other data will be left alone.", count(n, "znode", "znodes")),
    import: |n| format!("Import {}", count(n, "znode", "znodes")),
};

pub fn file_fault(fault: &FileFault) -> String {
    match fault {
        FileFault::Empty => "The file has no znodes. Check whether the export succeeded.".into(),
        FileFault::ServerData => "This is a ZooKeeper snapshot or transaction log. Start a server with it, and export from there.".into(),
        FileFault::ZkCliScript => "This is a zkCli script. Run it with zkCli.sh, or import an export instead.".into(),
        FileFault::Archive => "This is an archive. Unpack it, and import the file or folder in it.".into(),
        FileFault::Xml => "This is XML or HTML, not an export. To store it in one znode, upload it as that znode's data.".into(),
        FileFault::Unknown => "Unknown format. Import an export of Menagerie, ZooNavigator, zk-shell or zkui.".into(),
        FileFault::Damaged => "The file is cut off or damaged. Download or export it again.".into(),
        FileFault::Encoding => "The text is neither UTF-8 nor UTF-16. Save the file as UTF-8.".into(),
        FileFault::TooManyValues => {
            "Too many JSON values to hold at once. menagerie znodes import takes more, and JSON lines of any size.".into()
        }
        FileFault::TooLarge { most } => format!("More than {}. menagerie znodes import takes JSON lines of any size.", bytes(*most)),
        FileFault::UnknownKey { key } => format!("Unknown key “{key}”. Menagerie's keys are path, text, base64, null, acl and sequence."),
        FileFault::WrongValue { key } => format!("The value of “{key}” is missing or invalid."),
        FileFault::Duplicate { path } => format!("{path} appears twice, with different contents. Remove one."),
        FileFault::Deletion => "An import deletes nothing. Remove the lines that begin with a minus.".into(),
        FileFault::Outside { path } => {
            format!("{path} isn't below the file's first znode. Import to the exported paths, or split the file.")
        }
    }
}

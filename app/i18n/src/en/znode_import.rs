use menagerie_model::znodes::change::ImportFileError;

use super::{super::znode_import::ZnodeImportMessages, count};
use crate::number::bytes;

pub const ZNODE_IMPORT: ZnodeImportMessages = ZnodeImportMessages {
    open: "Import",
    title: "Import znodes",
    file: "Exported file",
    file_hint: |max| {
        format!(
            "An export or backup of Menagerie, ZooNavigator, zk-shell or zkui, at most {} unpacked. For more, or a folder, use menagerie znodes import.",
            bytes(max)
        )
    },
    destination: "Import to",
    destination_hint: "Empty: the exported paths. Otherwise the first znode of the file gets this path.",
    replace: "Replace the data of existing znodes",
    check: "Check",
    result: "Result of the check",
    in_file: "In the file",
    current: "Now",
    import_selected: "Import selected only",
    selected_hint: "Selected znodes get the data of the file. Nothing is deleted.",
    truncated: "Only the first differences are listed.",
    skipped: |paths| format!("Left out, because ZooKeeper keeps them for itself: {paths}"),
    counts: |[created, replaced, unchanged]| {
        format!("{} to create, {replaced} to replace, {unchanged} unchanged.", count(created, "znode", "znodes"))
    },
    conflicts: |n| format!("{} with other data will be left alone.", count(n, "znode", "znodes")),
    import: |n| format!("Import {}", count(n, "znode", "znodes")),
};

pub fn file_error(error: &ImportFileError) -> String {
    match error {
        ImportFileError::Empty => "The file has no znodes. Check whether the export succeeded.".into(),
        ImportFileError::ServerData => {
            "This is a ZooKeeper snapshot or transaction log. Import its folder with menagerie znodes import.".into()
        }
        ImportFileError::ZkCliScript => "This is a zkCli script. Run it with zkCli.sh, or import an export instead.".into(),
        ImportFileError::Archive => "This is an archive. Unpack it, and import the file or folder in it.".into(),
        ImportFileError::Xml => "This is XML or HTML, not an export. To store it in one znode, upload it as that znode's data.".into(),
        ImportFileError::Unknown => "Unknown format. Import an export of Menagerie, ZooNavigator, zk-shell or zkui.".into(),
        ImportFileError::Damaged => "The file is cut off or damaged. Download or export it again.".into(),
        ImportFileError::Encoding => "The text is neither UTF-8 nor UTF-16. Save the file as UTF-8.".into(),
        ImportFileError::TooManyValues => {
            "Too many JSON values to hold at once. menagerie znodes import takes more, and JSON lines of any size.".into()
        }
        ImportFileError::TooLarge { max } => format!("More than {}. menagerie znodes import takes JSON lines of any size.", bytes(*max)),
        ImportFileError::UnknownKey { key } => {
            format!("Unknown key “{key}”. Menagerie's keys are path, text, base64, null, acl and sequence.")
        }
        ImportFileError::WrongValue { key } => format!("The value of “{key}” is missing or invalid."),
        ImportFileError::Duplicate { path } => format!("{path} appears twice, with different contents. Remove one."),
        ImportFileError::Deletion => "An import deletes nothing. Remove the lines that begin with a minus.".into(),
        ImportFileError::Outside { path } => {
            format!("{path} isn't below the file's first znode. Import to the exported paths, or split the file.")
        }
    }
}

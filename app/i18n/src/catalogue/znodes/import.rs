use menagerie_model::znodes::change::ImportFileError;
use menagerie_model::znodes::escape_invisible;
use menagerie_view::znodes::import::ImportPreview;

use super::super::count;
use crate::{number::bytes, znodes::import::ZnodeImportMessages};

pub const ZNODE_IMPORT: ZnodeImportMessages = ZnodeImportMessages {
    open: text!("Import", "导入"),
    title: text!("Import znodes", "导入 znode"),
    bring_back: text!("Bring back znodes", "找回 znode"),
    origin: |subtree| {
        let path = escape_invisible(&subtree.path);
        let path = if subtree.from.is_empty() {
            path
        } else {
            message!("{path} of {}", "{} 的 {path}", subtree.from)
        };
        if subtree.at.is_empty() {
            return message!(
                "This is {path} as it was last backed up. Znodes that were created since then \
                 stay.",
                "这是 {path} 最近一次备份时的内容。此后创建的 znode 会保留。"
            );
        }
        let at = if subtree.at.starts_with("0x") {
            message!("zxid {}", "事务 {}", subtree.at)
        } else {
            subtree.at.clone()
        };
        message!(
            "This is {path} as it was at {at}. Znodes that were created since then stay.",
            "这是 {path} 在 {at} 时的内容。此后创建的 znode 会保留。"
        )
    },
    partial_backup: text!(
        "ACLs kept some branches out of this backup, so the subtree may lack znodes.",
        "ACL 使部分分支未能进入此备份，因此该子树可能缺少 znode。"
    ),
    options: text!("Options", "选项"),
    file: text!("Exported file", "导出的文件"),
    file_hint: |max| {
        let limit = message!("of at most {} unpacked", "解压后最多 {}", bytes(max));
        message!(
            "An export or backup of Menagerie, or an export of ZooNavigator, zk-shell or zkui, \
             {limit}. For a folder, use menagerie znodes import.",
            "Menagerie 的导出或备份，或 ZooNavigator、zk-shell、zkui 的导出，{limit}。\
             导入文件夹时，请使用 menagerie znodes import。"
        )
    },
    file_kept: text!(
        "Your file is kept for a day. Choose one only to replace it.",
        "你的文件会保留一天。仅在需要替换时才重新选择。"
    ),
    uploading: text!("Uploading the file", "正在上传文件"),
    destination: text!("Import to", "导入到"),
    destination_hint: text!(
        "Empty: the exported paths. Otherwise the first znode of the file gets this path.",
        "留空则使用导出时的路径。否则文件中的第一个 znode 使用此路径。"
    ),
    replace: text!("Replace the data of existing znodes", "替换已有 znode 的数据"),
    check: text!("Check", "检查"),
    result: text!("Result of the check", "检查结果"),
    in_file: text!("In the file", "文件中"),
    current: text!("Now", "当前"),
    import_selected: text!("Import selected only", "仅导入所选"),
    selected_hint: text!(
        "Selected znodes get the imported data. Nothing is deleted.",
        "所选 znode 将使用导入的数据。不会删除任何内容。"
    ),
    truncated: text!("Only the first differences are listed.", "仅列出前面的差异。"),
    skipped: |paths| {
        message!(
            "Left out, because ZooKeeper keeps them for itself: {paths}",
            "以下路径由 ZooKeeper 自己保留，已略过：{paths}"
        )
    },
    counts: |&ImportPreview { created, replaced, same: unchanged, is_partial, .. }| {
        if is_partial {
            return message!(
                "At least {} to create, {replaced} to replace, {unchanged} unchanged. The check \
                 ran out of time, so it covers only the first znodes.",
                "至少新建 {}，替换 {replaced} 个，{unchanged} 个相同。检查已超时，\
                 仅涵盖前面的 znode。",
                count!(created, ["znode", "znodes"], ["个"])
            );
        }
        message!(
            "{} to create, {replaced} to replace, {unchanged} unchanged.",
            "新建 {}，替换 {replaced} 个，{unchanged} 个相同。",
            count!(created, ["znode", "znodes"], ["个"])
        )
    },
    conflicts: |n| {
        message!(
            "{} with other data will be left alone.",
            "{} 的数据不同，将保持不变。",
            count::znodes(n)
        )
    },
    import: |n| message!("Import {}", "导入 {}", count::znodes(n)),
    import_all: text!("Import all", "全部导入"),
};

pub fn file_error(error: &ImportFileError) -> String {
    match error {
        ImportFileError::Empty => {
            message!(
                "The file has no znodes. Check whether the export succeeded.",
                "文件中没有 znode。请检查导出是否成功。"
            )
        }
        ImportFileError::ServerData => message!(
            "This is a ZooKeeper snapshot or transaction log. Import its folder with menagerie \
             znodes import.",
            "这是 ZooKeeper 的快照或事务日志。请使用 menagerie znodes import 导入它所在的文件夹。"
        ),
        ImportFileError::ZkCliScript => message!(
            "This is a zkCli script. Run it with zkCli.sh, or import an export instead.",
            "这是 zkCli 脚本。请用 zkCli.sh 运行，或改为导入导出的文件。"
        ),
        ImportFileError::Archive => {
            message!(
                "This is an archive. Unpack it, and import the file or folder in it.",
                "这是压缩包。请先解压，再导入其中的文件或文件夹。"
            )
        }
        ImportFileError::Xml => message!(
            "This is XML or HTML, not an export. To store it in one znode, upload it as that \
             znode's data.",
            "这是 XML 或 HTML，不是导出的文件。若要存入一个 znode，请将其作为该 znode 的数据上传。"
        ),
        ImportFileError::Unknown => message!(
            "Unknown format. Import an export of Menagerie, ZooNavigator, zk-shell or zkui.",
            "未知格式。请导入 Menagerie、ZooNavigator、zk-shell 或 zkui 导出的文件。"
        ),
        ImportFileError::Expired => message!(
            "The uploaded file is no longer kept. Upload it again.",
            "上传的文件已不再保留。请重新上传。"
        ),
        ImportFileError::Damaged => {
            message!(
                "The file is cut off or damaged. Download or export it again.",
                "文件不完整或已损坏。请重新下载或导出。"
            )
        }
        ImportFileError::EndsEarly => message!(
            "The export ends early, so znodes are missing. Export it again. To import a part on \
             purpose, remove the key first from its first znode.",
            "导出提前结束，缺少部分 znode。请重新导出。若确实只想导入其中一部分，请删除第一个 \
             znode 中的键 first。"
        ),
        ImportFileError::Encrypted => message!(
            "This backup is encrypted. Download it from Menagerie, or open it with menagerie \
             backups decrypt.",
            "此备份已加密。请从 Menagerie 下载，或使用 menagerie backups decrypt 解密。"
        ),
        ImportFileError::Encoding => {
            message!(
                "The text is neither UTF-8 nor UTF-16. Save the file as UTF-8.",
                "文本既不是 UTF-8 也不是 UTF-16。请将文件另存为 UTF-8。"
            )
        }
        ImportFileError::TooManyValues => message!(
            "Too many JSON values for one znode. Check that the file is an export of znodes.",
            "单个 znode 的 JSON 值过多。请确认该文件是 znode 的导出。"
        ),
        ImportFileError::TempFile { cause } => message!(
            "Could not sort the znodes in a temporary file: {cause}. Check the temporary folder \
             (TMPDIR), or import JSON lines, which need none.",
            "无法在临时文件中对 znode 排序：{cause}。请检查临时文件夹（TMPDIR），或改为导入无需\
             临时文件的 JSON Lines。"
        ),
        ImportFileError::TooLarge { max } => {
            message!("More than {}. Split the file.", "超过 {}。请拆分文件。", bytes(*max))
        }
        ImportFileError::UnknownKey { key } => {
            message!(
                "Unknown key “{key}”. Menagerie's keys are path, text, base64, null, acl and \
                 sequence.",
                "未知的键“{key}”。Menagerie 的键为 path、text、base64、null、acl 和 sequence。"
            )
        }
        ImportFileError::WrongValue { key } => {
            message!("The value of “{key}” is missing or invalid.", "“{key}”的值缺失或无效。")
        }
        ImportFileError::Duplicate { path } => {
            message!(
                "{path} appears twice, with different contents. Remove one.",
                "{path} 出现了两次且内容不同。请删除其中一个。"
            )
        }
        ImportFileError::Deletion => {
            message!(
                "An import deletes nothing. Remove the lines that begin with a minus.",
                "导入不会删除任何内容。请删除以减号开头的行。"
            )
        }
        ImportFileError::Outside { path } => {
            message!(
                "{path} isn't below the file's first znode. Import to the exported paths, or split \
                 the file.",
                "{path} 不在文件的第一个 znode 之下。请导入到导出时的路径，或拆分文件。"
            )
        }
    }
}

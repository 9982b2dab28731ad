use menagerie_model::znodes::change::ImportFileError;

use super::{
    super::{number::thousands, znode_import::ZnodeImportMessages},
    znodes::bytes,
};

pub const ZNODE_IMPORT: ZnodeImportMessages = ZnodeImportMessages {
    open: "导入",
    title: "导入 znode",
    file: "导出的文件",
    file_hint: |max| {
        format!(
            "Menagerie、ZooNavigator、zk-shell 或 zkui 的导出或备份，解压后最多 {}。更大的文件或文件夹请使用 menagerie znodes import。",
            bytes(max)
        )
    },
    destination: "导入到",
    destination_hint: "留空则使用导出时的路径。否则文件中的第一个 znode 使用此路径。",
    replace: "替换已有 znode 的数据",
    check: "检查",
    result: "检查结果",
    in_file: "文件中",
    current: "当前",
    import_selected: "仅导入所选",
    selected_hint: "所选 znode 将使用文件中的数据。不会删除任何内容。",
    truncated: "仅列出前面的差异。",
    skipped: |paths| format!("以下路径由 ZooKeeper 自己保留，已略过：{paths}"),
    counts: |[created, replaced, unchanged]| {
        format!("新建 {} 个，替换 {} 个，{} 个相同。", thousands(created), thousands(replaced), thousands(unchanged))
    },
    conflicts: |n| format!("{} 个 znode 的数据不同，将保持不变。", thousands(n)),
    import: |n| format!("导入 {} 个 znode", thousands(n)),
};

pub fn file_error(error: &ImportFileError) -> String {
    match error {
        ImportFileError::Empty => "文件中没有 znode。请检查导出是否成功。".into(),
        ImportFileError::ServerData => "这是 ZooKeeper 的快照或事务日志。请使用 menagerie znodes import 导入它所在的文件夹。".into(),
        ImportFileError::ZkCliScript => "这是 zkCli 脚本。请用 zkCli.sh 运行，或改为导入导出的文件。".into(),
        ImportFileError::Archive => "这是压缩包。请先解压，再导入其中的文件或文件夹。".into(),
        ImportFileError::Xml => "这是 XML 或 HTML，不是导出的文件。若要存入一个 znode，请将其作为该 znode 的数据上传。".into(),
        ImportFileError::Unknown => "未知格式。请导入 Menagerie、ZooNavigator、zk-shell 或 zkui 导出的文件。".into(),
        ImportFileError::Damaged => "文件不完整或已损坏。请重新下载或导出。".into(),
        ImportFileError::Encoding => "文本既不是 UTF-8 也不是 UTF-16。请将文件另存为 UTF-8。".into(),
        ImportFileError::TooManyValues => "JSON 值过多，无法一次载入。menagerie znodes import 可导入更多，JSON Lines 不限大小。".into(),
        ImportFileError::TooLarge { max } => format!("超过 {}。menagerie znodes import 可导入任意大小的 JSON Lines。", bytes(*max)),
        ImportFileError::UnknownKey { key } => format!("未知的键“{key}”。Menagerie 的键为 path、text、base64、null、acl 和 sequence。"),
        ImportFileError::WrongValue { key } => format!("“{key}”的值缺失或无效。"),
        ImportFileError::Duplicate { path } => format!("{path} 出现了两次且内容不同。请删除其中一个。"),
        ImportFileError::Deletion => "导入不会删除任何内容。请删除以减号开头的行。".into(),
        ImportFileError::Outside { path } => format!("{path} 不在文件的第一个 znode 之下。请导入到导出时的路径，或拆分文件。"),
    }
}

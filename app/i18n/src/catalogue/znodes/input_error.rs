//! Messages about invalid input for a change or an import of znodes.

use menagerie_model::znodes::change::{MAX_KEPT_CHILDREN, ZnodeInputError};

use super::super::problem::field::path_error;
use crate::number::bytes;

pub fn describe_error(error: &ZnodeInputError) -> String {
    match error {
        ZnodeInputError::Path(path) => path_error(*path),
        ZnodeInputError::Json { line, column } => {
            message!(
                "Invalid JSON at line {line}, column {column}.",
                "第 {line} 行第 {column} 列不是有效的 JSON。"
            )
        }
        ZnodeInputError::Hex => {
            message!("Enter pairs of hexadecimal digits.", "请输入成对的十六进制数字。")
        }
        ZnodeInputError::Age => {
            message!(
                "Enter a whole number with a unit, such as 90m, 12h or 7d.",
                "请输入整数和单位，例如 90m、12h 或 7d。"
            )
        }
        ZnodeInputError::PathInPattern => message!(
            "The pattern applies to the children's names, so it can't contain a slash.",
            "该模式只匹配子节点的名称，因此不能包含斜杠。"
        ),
        ZnodeInputError::TooManyKept => message!(
            "Enter a number up to {MAX_KEPT_CHILDREN}.",
            "请输入不超过 {MAX_KEPT_CHILDREN} 的数字。"
        ),
        ZnodeInputError::BatchSize => {
            message!("Enter a number of at least 1.", "请输入不小于 1 的数字。")
        }
        ZnodeInputError::Base64 => message!("Invalid base64.", "不是有效的 base64。"),
        ZnodeInputError::Acl { entry } => message!(
            "“{entry}” is not an ACL entry. Use scheme:id:permissions, e.g. world:anyone:cdrwa.",
            "“{entry}”不是 ACL 条目。请写 scheme:id:权限，例如 world:anyone:cdrwa。"
        ),
        ZnodeInputError::BadLogin => {
            message!(
                "A new digest entry needs a user without a colon, and a password.",
                "新的 digest 条目需要不含冒号的用户名和密码。"
            )
        }
        ZnodeInputError::NotADigest => message!(
            "A digest entry takes a hash, not a password: digest:USER:HASH:cdrwa. The console has \
             fields for a user and a password. To compute it yourself: printf %s USER:PASSWORD | \
             openssl sha1 -binary | base64",
            "digest 条目需要哈希值而不是密码：digest:USER:HASH:cdrwa。\
             控制台提供了用户名和密码字段。自行计算的方法：printf %s USER:PASSWORD | openssl sha1 \
             -binary | base64"
        ),
        ZnodeInputError::Line { line, error: None } => {
            message!("Line {line} is not an exported znode.", "第 {line} 行不是导出的 znode。")
        }
        ZnodeInputError::Line { line, error: Some(cause) } => {
            message!("Line {line}: {}", "第 {line} 行：{}", describe_error(cause))
        }
        ZnodeInputError::Entry { number, error: cause } => {
            message!("Entry {number}: {}", "第 {number} 项：{}", describe_error(cause))
        }
        ZnodeInputError::File(cause) => super::import::file_error(cause),
        ZnodeInputError::AboveMaxBuffer { path, bytes: total } => message!(
            "{path} has {}, more than the ensemble's jute.maxbuffer allows. Raise that on all \
             members and clients.",
            "{path} 有 {}，超过了集群的 jute.maxbuffer。请在所有成员和客户端上调高该值。",
            bytes(*total)
        ),
        ZnodeInputError::TooLong { bytes: total, max } => {
            message!(
                "{} is too large. The limit is {}.",
                "{} 过大。上限为 {}。",
                bytes(*total),
                bytes(*max)
            )
        }
    }
}

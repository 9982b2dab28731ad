//! Chinese messages about the faults that keep members from serving, as found in their logs.

use menagerie_model::{MyId, ServerFault};

use super::{finding::member_list, list};
use crate::number::thousands;

/// Describes the fault in a full sentence.
pub fn fact(members: &[MyId], fault: &ServerFault) -> String {
    let subject = member_list(members);
    match fault {
        ServerFault::DiskFull { volumes } if volumes.is_empty() => format!("{subject}的磁盘空间已用尽。"),
        ServerFault::DiskFull { volumes } => format!("{subject}的卷 {} 已满。", list(volumes)),
        ServerFault::DataForbidden => format!("{subject}无权写入数据目录。"),
        ServerFault::DataBroken => format!("{subject}无法加载磁盘上的快照和事务日志。"),
        ServerFault::EpochOutdated => format!("{subject}无法加载磁盘上的数据：epoch 文件比最后一个事务旧。"),
        ServerFault::EpochAhead => format!("{subject}无法跟随 Leader：磁盘上的数据来自更新的 epoch。"),
        ServerFault::HeapExhausted => format!("{subject}在加载数据时耗尽了堆内存。"),
        ServerFault::IdMissing => format!("{subject}没有有效的 myid 文件。"),
        ServerFault::IdUnlisted { id } => format!("{subject}无法启动：服务器列表中没有 ID {id}。"),
        ServerFault::IdTaken => format!("{subject}被另一个使用相同 ID 的服务器拒绝。"),
        ServerFault::IdAddressMismatch { address: Some(address) } => {
            format!("{subject}无法监听 {address}：在服务器列表中，该 ID 属于另一个服务器。")
        }
        ServerFault::IdAddressMismatch { address: None } => format!("{subject}无法监听：在服务器列表中，其 ID 属于其他服务器。"),
        ServerFault::CannotListen { address: Some(address) } => format!("{subject}无法监听 {address}。"),
        ServerFault::CannotListen { address: None } => format!("{subject}无法监听选举端口。"),
        ServerFault::TransactionTooLarge { bytes } => {
            format!("{subject}无法读取一个 {} 字节的事务：它超过了 jute.maxbuffer。", thousands((*bytes).into()))
        }
        ServerFault::ConfigInvalid => format!("{subject}无法启动：配置无效。"),
        ServerFault::AdminPortTaken => format!("{subject}无法启动：AdminServer 的端口已被占用。"),
        ServerFault::CertificateExpired => format!("{subject}无法连接其他成员：证书已过期。"),
        ServerFault::HostsUnknown { hosts } => format!("{subject}无法解析 {}。", list(hosts)),
        ServerFault::AddressOutdated { myid, host, address } => {
            format!("{subject}连不上成员 {myid}：{host} 解析为 {address}，而这已不是它的地址。")
        }
    }
}

pub const fn advice(fault: &ServerFault) -> &'static str {
    match fault {
        ServerFault::DiskFull { .. } => "扩大卷，删除卷上的堆转储，或在其余成员保有法定人数时替换该成员。",
        ServerFault::DataForbidden => "把 Pod 的 fsGroup 或 runAsUser 设为卷的所有者。",
        ServerFault::DataBroken | ServerFault::EpochOutdated => "在其他成员保有法定人数时替换该成员；新成员会复制它们的数据。",
        ServerFault::EpochAhead => "删除任何东西之前，先与 Leader 比较数据：它可能有更新的写入。",
        ServerFault::HeapExhausted => "调大堆内存。",
        ServerFault::IdMissing => "把成员的 ID 写入 dataDir 中的 myid 文件。",
        ServerFault::IdUnlisted { .. } => "修正 myid 文件，或把该 ID 加入服务器列表；它可能来自以前成员的卷。",
        ServerFault::IdTaken => "在 myid 文件中为每个服务器设置各自的 ID。",
        ServerFault::IdAddressMismatch { .. } => "对照服务器列表检查 myid 文件；其中两个可能互换了。",
        ServerFault::CannotListen { .. } => "检查服务器列表中它的名称是否解析到其 Pod，以及端口是否空闲。",
        ServerFault::TransactionTooLarge { .. } => "在所有成员上把 -Djute.maxbuffer 调到该大小以上。请保留卷：数据完好。",
        ServerFault::ConfigInvalid => "在 Pod 的日志中查看原因，并修正 zoo.cfg。",
        ServerFault::AdminPortTaken => "换用另一个 admin.serverPort。",
        ServerFault::CertificateExpired => "更新证书。",
        ServerFault::HostsUnknown { .. } => "修正服务器列表中的名称。若名称无误，请在 headless Service 上设置 publishNotReadyAddresses。",
        ServerFault::AddressOutdated { .. } => "修正 DNS 记录或主机别名。",
    }
}

//! The findings about clients. Their clues name the path or the client.

use menagerie_model::{
    Timestamp,
    ensemble::client_problem::{ClientProblem, Growing, LoadKind, Refusal},
    znodes::usage::PACKET_LIMIT,
};

use super::super::{count, time::TIME};
use crate::{
    number::{bytes, thousands},
    time::Span,
};

pub fn fact(problem: ClientProblem, now: Timestamp) -> String {
    let end = || thousands(i32::MAX.unsigned_abs().into());
    match problem {
        ClientProblem::EphemeralPaths { znodes, bytes: size, max_buffer } => message!(
            "One session has {} ephemeral znodes with {} of paths. Its end logs them in one \
             transaction, and jute.maxbuffer is {}.",
            "一个会话拥有 {} 个临时 znode，路径共 {}。会话结束时它们会写入同一个事务，而 \
             jute.maxbuffer 为 {}。",
            thousands(znodes),
            bytes(size),
            bytes(max_buffer)
        ),
        ClientProblem::ChildList { children, bytes: size } => message!(
            "Listing the {} of one znode takes {}. By default, Java clients lose their connection \
             above {}.",
            "列出某个 znode 的 {}需要 {}。默认情况下，超过 {} 时 Java 客户端会断开连接。",
            count::children(children),
            bytes(size),
            bytes(PACKET_LIMIT)
        ),
        ClientProblem::SequenceEnds { value } => message!(
            "The sequence counter of a znode is at {}. At {}, creating a sequential child fails.",
            "某个 znode 的顺序计数器已达 {}。到 {} 时将无法创建顺序子节点。",
            thousands(value.into()),
            end()
        ),
        ClientProblem::VersionEnds { value } => message!(
            "A znode has been written {} times. Its version is negative above {}, which some \
             clients can't handle.",
            "某个 znode 已被写入 {} 次。超过 {} 后其版本号为负数，部分客户端无法处理。",
            thousands(value.into()),
            end()
        ),
        ClientProblem::Quota { kind, used, limit, is_rejecting } => {
            let is_exceeded = used > limit;
            let [used, limit] = if kind.is_bytes() {
                [used, limit].map(bytes)
            } else {
                [thousands(used), count::znodes(limit)]
            };
            if is_rejecting {
                message!(
                    "A quota rejects writes. It has {used} of {limit}.",
                    "某个配额正在拒绝写入，已用 {used}，上限为 {limit}。"
                )
            } else if is_exceeded {
                message!(
                    "A quota of {limit} is exceeded, with {used}.",
                    "某个配额已超出，已用 {used}，上限为 {limit}。"
                )
            } else {
                message!("A quota has {used} of {limit}.", "某个配额已用 {used}，上限为 {limit}。")
            }
        }
        ClientProblem::Refused { reason, attempts } => message!(
            "A client keeps being refused, at least {} times in five minutes: {}",
            "有客户端持续被拒绝，五分钟内至少 {} 次：{}",
            thousands(attempts.into()),
            match reason {
                Refusal::LaterZxid => text!(
                    "it has seen a later zxid than the member has.",
                    "它见过的 zxid 比该成员的更新。"
                ),
                Refusal::Login => text!("its SASL login fails.", "它的 SASL 登录失败。"),
                Refusal::TooManyConnections => text!(
                    "its address has reached maxClientCnxns.",
                    "其地址已达到 maxClientCnxns。"
                ),
            }
        ),
        ClientProblem::Growth { of, per_hour, hours_left } => message!(
            "{} keep growing, by {} an hour. At that rate, they could fill a member's heap in \
             about {}.",
            "{}持续增长，每小时增加 {}。按此速度，约 {} 后可能占满某个成员的堆内存。",
            match of {
                Growing::Watches => text!("Watches", "监听数"),
                Growing::Sessions => text!("Sessions", "会话数"),
                Growing::Tree => text!("The znodes", "znode 总量"),
            },
            if of == Growing::Tree { bytes(per_hour) } else { thousands(per_hour) },
            (TIME.span)(Span::from_secs(i64::from(hours_left) * 3_600))
        ),
        ClientProblem::Jump { of, from, to } => {
            let [from, to] = [from, to].map(u64::from).map(|value| match of {
                LoadKind::Watches | LoadKind::Ephemerals => thousands(value),
                LoadKind::WrittenBytes => format!("{}/s", bytes(value)),
                LoadKind::Writes | LoadKind::Reads | LoadKind::NewSessions => {
                    format!("{}/s", thousands(value))
                }
            });
            message!(
                "{} have jumped to {to}, from at most {from}.",
                "{}已从最高 {from} 跃升至 {to}。",
                load(of)
            )
        }
        ClientProblem::Deleted { znodes, of, whole_at } => message!(
            "About {} of {} were deleted in the minutes after {}, not counting queues, locks and \
             ephemeral znodes.",
            "在 {2} 之后的几分钟内，{1}中约有 {0} 个被删除（不含队列、锁和临时 znode）。",
            thousands(znodes),
            count::znodes(of),
            (TIME.timestamp)(whole_at, now)
        ),
        ClientProblem::Expiring { expired, ended, timeout_ms, was_healthy } => message!(
            "In the last 15 minutes, at least {} sessions have expired. One client has lost {}, \
             with a timeout of {} ms.{}",
            "最近 15 分钟内至少有 {} 个会话过期。某个客户端失去了 {} 个会话，其超时为 {} 毫秒。{}",
            thousands(expired.into()),
            thousands(ended.min(expired).into()),
            thousands(timeout_ms.into()),
            if was_healthy {
                text!(" The ensemble was healthy meanwhile.", "其间集群一直健康。")
            } else {
                ""
            }
        ),
        ClientProblem::Unserved { member: Some(myid) } => message!(
            "Member {myid} answers polls, but serves no new client. Menagerie's last three \
             sessions with it have failed.",
            "成员 {myid} 能应答轮询，但无法为新客户端提供服务。Menagerie \
             最近三次与它建立的会话都失败了。"
        ),
        ClientProblem::Unserved { member: None } => message!(
            "The members answer polls, but none serves a new client. Menagerie's last three \
             sessions with each have failed.",
            "各成员能应答轮询，但都无法为新客户端提供服务。Menagerie \
             最近三次与每个成员建立的会话都失败了。"
        ),
    }
}

const fn load(kind: LoadKind) -> &'static str {
    match kind {
        LoadKind::Writes => text!("Writes", "写入速率"),
        LoadKind::WrittenBytes => text!("Written bytes", "写入字节速率"),
        LoadKind::Reads => text!("Reads", "读取速率"),
        LoadKind::NewSessions => text!("New sessions", "新会话速率"),
        LoadKind::Watches => text!("Watches", "监听数"),
        LoadKind::Ephemerals => text!("Ephemeral znodes", "临时 znode 数"),
    }
}

pub const EPHEMERAL_PATHS_ADVICE: &str = text!(
    "don't stop that client, which can stop every member. Have it delete its znodes first, or \
     raise jute.maxbuffer on all members.",
    "不要停止该客户端，否则可能导致所有成员停止。先让它删除这些 znode，或在所有成员上调大 \
     jute.maxbuffer。"
);
pub const CHILD_LIST_ADVICE: &str = text!(
    "delete the children that are no longer needed, or raise jute.maxbuffer in the clients.",
    "删除不再需要的子节点，或调大客户端的 jute.maxbuffer。"
);
pub const COUNTER_ADVICE: &str = text!(
    "stop the clients that use the znode, then delete it and create it again.",
    "停止使用该 znode 的客户端，然后删除并重新创建它。"
);
pub const QUOTA_ADVICE: &str = text!(
    "delete what is no longer needed, or raise the quota.",
    "删除不再需要的内容，或调大配额。"
);

pub const fn advice(problem: ClientProblem) -> &'static str {
    match problem {
        ClientProblem::EphemeralPaths { .. } => EPHEMERAL_PATHS_ADVICE,
        ClientProblem::ChildList { .. } => CHILD_LIST_ADVICE,
        ClientProblem::SequenceEnds { .. } | ClientProblem::VersionEnds { .. } => COUNTER_ADVICE,
        ClientProblem::Quota { .. } => QUOTA_ADVICE,
        ClientProblem::Refused { reason: Refusal::LaterZxid, .. } => text!(
            "restart the client. If the ensemble has lost data, restore that first.",
            "重启该客户端。如果集群丢失过数据，请先恢复数据。"
        ),
        ClientProblem::Refused { reason: Refusal::Login, .. } => {
            text!("check the client's user and password.", "检查该客户端的用户名和密码。")
        }
        ClientProblem::Refused { reason: Refusal::TooManyConnections, .. } => {
            text!(
                "fix a client that leaks connections, or raise maxClientCnxns.",
                "修复泄漏连接的客户端，或调大 maxClientCnxns。"
            )
        }
        ClientProblem::Growth { of: Growing::Tree, .. } => {
            text!(
                "clean up the branch that grows, and find out why its client doesn't.",
                "清理持续增长的分支，并查明其客户端为何没有清理。"
            )
        }
        ClientProblem::Growth { .. } => {
            text!(
                "find the holder under Clients. Restarting it frees them.",
                "在“客户端”页找到持有者；重启它即可释放。"
            )
        }
        ClientProblem::Jump { .. } => text!(
            "check under Clients whether that is intended.",
            "在“客户端”页确认这是否符合预期。"
        ),
        ClientProblem::Deleted { .. } => text!(
            "if that was a mistake, stop the client that deleted them, and bring them back.",
            "如果这是误操作，请先停止执行删除的客户端，再找回这些 znode。"
        ),
        ClientProblem::Expiring { .. } => text!(
            "look for pauses, crashes or a broken network at that client, or raise its timeout.",
            "排查该客户端的停顿、崩溃或网络故障，或调大其会话超时。"
        ),
        ClientProblem::Unserved { member: Some(_) } => {
            text!(
                "read the member's log, and restart it if that shows no cause.",
                "查看该成员的日志；若找不到原因，请重启它。"
            )
        }
        ClientProblem::Unserved { member: None } => {
            text!(
                "read the leader's log, and check the members' disks.",
                "查看 Leader 的日志，并检查各成员的磁盘。"
            )
        }
    }
}

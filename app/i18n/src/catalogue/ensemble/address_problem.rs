//! Why Menagerie sees only a part of an ensemble outside Kubernetes, and what to do about it.

use menagerie_model::addresses::AddressProblem;

/// `members` names those that are affected, as the subject of a sentence.
pub(super) fn fact(members: &str, problem: AddressProblem) -> String {
    match problem {
        AddressProblem::Unresolved => {
            message!(
                "{members} can't be polled: the host name doesn't resolve where Menagerie runs.",
                "无法轮询{members}：在 Menagerie 所在的网络中无法解析其主机名。"
            )
        }
        AddressProblem::NotAllowed => {
            message!(
                "{members} can't be polled: the address isn't on the allowed list.",
                "无法轮询{members}：其地址不在允许列表中。"
            )
        }
        AddressProblem::PortUnknown => {
            message!(
                "{members} can't be polled: no client port is known, or the server is down.",
                "无法轮询{members}：其客户端端口未知，或该服务器已停止。"
            )
        }
        AddressProblem::Unproven => message!(
            "{members} can't be polled: the server isn't proven to share a quorum with the connect \
             string's hosts. It may be down.",
            "无法轮询{members}：尚未证实该服务器与连接字符串中的主机属于同一个法定人数。\
             它可能已停止。"
        ),
        AddressProblem::LoadBalancer => message!(
            "Different servers answer at its address, and no configuration lists them.",
            "该地址由多台服务器轮流应答，且没有配置列出这些服务器。"
        ),
        AddressProblem::CommandsClosed => {
            message!(
                "{members} accepted a session, but gave no answer to srvr. Role and figures are \
                 unknown.",
                "{members}接受了会话，但不应答 srvr，因此角色和指标未知。"
            )
        }
        AddressProblem::ListIncomplete => message!(
            "The servers' roles show that the connect string lacks members, and no configuration \
             lists them.",
            "从各服务器的角色可知连接字符串缺少成员，且没有配置列出这些成员。"
        ),
        AddressProblem::PartlyVisible => {
            message!(
                "It accepts sessions, so it has a quorum. Too few members answer polls to tell \
                 more.",
                "它接受会话，因此具备法定人数。应答轮询的成员太少，无法得知更多。"
            )
        }
    }
}

pub(super) const fn advice(problem: AddressProblem) -> &'static str {
    match problem {
        AddressProblem::NotAllowed => {
            text!("add the address to the allowed list.", "把该地址加入允许列表。")
        }
        AddressProblem::CommandsClosed => {
            text!(
                "let srvr through to the client port, or enter the AdminServer's port.",
                "允许 srvr 到达客户端端口，或填写 AdminServer 端口。"
            )
        }
        AddressProblem::Unresolved
        | AddressProblem::PortUnknown
        | AddressProblem::Unproven
        | AddressProblem::LoadBalancer
        | AddressProblem::ListIncomplete
        | AddressProblem::PartlyVisible => {
            text!(
                "list every member in the connect string, by an address that Menagerie can reach.",
                "在连接字符串中列出所有成员，并使用 Menagerie 能访问的地址。"
            )
        }
    }
}

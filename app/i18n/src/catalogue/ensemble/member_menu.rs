use crate::ensemble::member_menu::MemberMenuMessages;

pub const MEMBER_MENU: MemberMenuMessages = MemberMenuMessages {
    open: |myid| message!("Actions for member {myid}", "成员 {myid} 的操作"),
    restart: text!("Restart this member", "重启此成员"),
    replace: text!("Replace this member", "替换此成员"),
    logs: text!("Show its logs", "查看其日志"),
    not_granted: text!("Your roles lack this permission.", "你的角色没有此权限。"),
};

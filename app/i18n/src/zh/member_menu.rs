use super::super::member_menu::MemberMenuMessages;

pub const MEMBER_MENU: MemberMenuMessages = MemberMenuMessages {
    open: |myid| format!("成员 {myid} 的操作"),
    restart: "重启此成员",
    replace: "替换此成员",
    logs: "查看其日志",
    not_granted: "你的角色没有此权限。",
};

use super::super::member_menu::MemberMenuMessages;

pub const MEMBER_MENU: MemberMenuMessages = MemberMenuMessages {
    open: |myid| format!("Actions for member {myid}"),
    restart: "Restart this member",
    replace: "Replace this member",
    logs: "Show its logs",
    not_granted: "Your roles lack this permission.",
};

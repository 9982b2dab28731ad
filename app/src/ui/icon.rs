//! Icons from the SVG sprite. An icon always needs text, either next to it or in its parent's
//! label.

use leptos::prelude::*;

/// The icons of the sprite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IconName {
    Audit,
    Bell,
    Bolt,
    Check,
    Down,
    Edit,
    Enlarge,
    File,
    Fleet,
    Folder,
    Info,
    Lock,
    Menu,
    Ops,
    Pause,
    Plus,
    Restart,
    Right,
    Scale,
    Search,
    Sliders,
    Stop,
    Tree,
    Up,
    User,
    Cross,
}

impl IconName {
    const fn href(self) -> &'static str {
        match self {
            IconName::Audit => "#i-audit",
            IconName::Bell => "#i-bell",
            IconName::Bolt => "#i-bolt",
            IconName::Check => "#i-check",
            IconName::Down => "#i-down",
            IconName::Edit => "#i-edit",
            IconName::Enlarge => "#i-enlarge",
            IconName::File => "#i-file",
            IconName::Fleet => "#i-fleet",
            IconName::Folder => "#i-folder",
            IconName::Info => "#i-info",
            IconName::Lock => "#i-lock",
            IconName::Menu => "#i-menu",
            IconName::Ops => "#i-ops",
            IconName::Pause => "#i-pause",
            IconName::Plus => "#i-plus",
            IconName::Restart => "#i-restart",
            IconName::Right => "#i-right",
            IconName::Scale => "#i-scale",
            IconName::Search => "#i-search",
            IconName::Sliders => "#i-sliders",
            IconName::Stop => "#i-stop",
            IconName::Tree => "#i-tree",
            IconName::Up => "#i-up",
            IconName::User => "#i-user",
            IconName::Cross => "#i-x",
        }
    }
}

/// Renders an icon, hidden from screen readers.
#[component]
pub fn Icon(name: IconName, #[prop(optional)] spin: bool) -> impl IntoView {
    let class = if spin { "i spin" } else { "i" };
    view! {
        <svg class=class aria-hidden="true">
            <use_ href=name.href()></use_>
        </svg>
    }
}

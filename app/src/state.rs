//! State that outlives a single view: the clock, event stream, theme, shortcuts, announcements and URL. Each context has a `provide_*` and
//! a `use_*` function. Nothing here depends on a page.

mod address;
mod announce;
mod clipboard;
mod clock;
mod company;
#[cfg(feature = "hydrate")]
mod early;
mod every;
mod keys;
mod live;
mod near;
mod recent;
mod theme;
mod typed;

pub use address::{here, use_ensemble_name, use_operation_id, use_query, use_returned};
pub use announce::{Announcer, provide_announcer, use_announcer};
pub use clipboard::{can_copy, copy};
pub use clock::{provide_clock, use_clock};
#[cfg(feature = "ssr")]
pub use company::Company;
pub use company::company;
#[cfg(feature = "hydrate")]
pub use early::Early;
pub use every::every;
pub use keys::{are_off, arrive, arrive_late, listen, switch};
pub use live::{Link, follow, follow_panel, provide_live, use_live};
pub use near::bring_near;
pub use recent::{recent, remember};
#[cfg(feature = "ssr")]
pub use theme::of_request;
pub use theme::{Theme, choose, provide_theme, use_theme};
pub use typed::when_typed;

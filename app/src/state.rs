//! State that outlives a single view: the clock, event stream, theme, shortcuts, announcements and
//! URL. Each context has a `provide_*` and a `use_*` function. Nothing here depends on a page.

mod announce;
mod clock;
pub(crate) mod debounce;
mod frame;
mod interval;
mod keys;
mod live;
mod oidc;
pub(crate) mod recent;
mod theme;
mod url;

pub use announce::{Announcer, provide_announcer, use_announcer};
pub use clock::{provide_clock, use_clock};
pub use debounce::debounce;
pub use frame::{Frame, use_frame};
pub use interval::{use_interval, use_polling};
pub use keys::{
    are_shortcuts_off, focus_lazy_page, focus_page, listen_for_shortcuts, set_shortcuts_off,
};
pub use live::{Connection, provide_live, subscribe, subscribe_layout, subscribe_viewer, use_live};
#[cfg(feature = "ssr")]
pub use oidc::OidcName;
pub use oidc::oidc_name;
pub use recent::{recent, remember};
#[cfg(feature = "ssr")]
pub use theme::request_theme;
pub use theme::{Theme, provide_theme, set_theme, use_theme};
pub use url::{
    provide_path, use_ensemble_name, use_form_error, use_operation_id, use_original, use_own_query,
    use_path, use_query,
};

//! Basic UI components, which handle keyboard access and ARIA in one place. They depend on the
//! messages and the model's plain types, but never on a page.

mod badge;
mod copy;
mod empty;
mod facet;
mod failure;
mod field;
mod icon;
mod loaded;
mod mark;
mod note;
mod number;
mod pager;
mod panel;
mod problem;
mod time;

pub use badge::Badge;
pub use copy::CopyButton;
pub use empty::{Empty, clear_filters, help_step, next_step};
pub use facet::facet_menu;
#[cfg(feature = "hydrate")]
pub use failure::load_error_renderer;
pub use field::{Choice, Field, kept_original_field, original_field};
pub use icon::{Icon, IconName};
pub use loaded::Loaded;
pub use mark::{Mark, Shape};
pub use note::Note;
pub use number::{Dash, Number};
pub use pager::Pager;
pub use panel::Panel;
#[cfg(feature = "ssr")]
pub use problem::ErrorPage;
pub use problem::{FormErrorNote, NotLoaded, Problem};
pub use time::{Age, Ago, Elapsed, TimeOfDay};

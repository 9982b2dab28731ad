//! Basic UI components, which handle keyboard access and ARIA in one place. They depend on the messages and the model's plain types, but
//! never on a page.

mod badge;
mod copy;
mod drawn;
mod empty;
mod erased;
mod failure;
mod field;
mod icon;
mod kept;
mod loaded;
mod mark;
mod note;
mod number;
mod pager;
mod panel;
mod problem;
mod textarea;
mod time;

pub use badge::Badge;
pub use copy::CopyButton;
pub use drawn::{awaited, drawn, remembered};
pub use empty::Empty;
pub use erased::erased;
#[cfg(feature = "hydrate")]
pub use failure::load_problems;
pub use field::{Choice, Field};
pub use icon::{Icon, IconName};
pub use kept::{Kept, kept};
pub use loaded::Loaded;
pub use mark::{Mark, Shape};
pub use note::Note;
pub use number::{Dash, Number};
pub use pager::Pager;
pub use panel::Panel;
#[cfg(feature = "ssr")]
pub use problem::Instead;
pub use problem::{NotLoaded, Problem, ReturnedProblem};
pub use textarea::textarea_text;
pub use time::{Age, Ago, Moment, SoFar};

//! The code that replaces or works around parts of Leptos. Check each reason again after an upgrade
//! of Leptos.
//!
//! | module | why it exists |
//! |---|---|
//! | `textarea` | The server doesn't escape the text of a `<textarea>`. |
//! | `hydration` | The router handles clicks before hydration has ended. |
//! | `route_matchers` | The base path is known only at run time, and a type per route would make up a tenth of the first download. |
//! | `on_demand` | Only a build that is split afterwards can load code later. |
//! | `erased` | Leptos compiles the hydration of each erased view twice. |
//! | `reactive` | Each bare closure in a view adds a copy of Leptos' effect code, and the server calls it three times. |
//! | `resource` | Leptos compiles a resource again for each type of data. |
//! | `json`, `codec` | `serde_json`'s deserialisers would make up a fifth of the bundle. |
//! | `error` | The model doesn't depend on Leptos' error trait, and the first pages don't need the parser of errors. |
//! | `render_cache` | Building the elements of 100 rows is most of the cost of the fleet page. |
//!
//! One more needs axum and tokio, which this crate must not use: `server::http::ui::executor` keeps
//! Leptos' tasks from deadlocking on different threads.

pub mod codec;
pub(crate) mod erased;
pub mod error;
#[cfg(feature = "hydrate")]
mod hydration;
pub mod json;
pub(crate) mod on_demand;
pub(crate) mod reactive;
#[cfg(feature = "ssr")]
mod render_cache;
mod resource;
pub mod route_matchers;
mod textarea;

#[cfg(feature = "hydrate")]
pub use self::hydration::HydrationGuard;
pub(crate) use self::on_demand::on_demand;
#[cfg(feature = "ssr")]
pub use self::render_cache::{RenderCache, render_cached};
pub use self::{
    erased::erased,
    reactive::{memo, reactive, suspended},
    resource::{PageResource, page_resource},
    textarea::textarea_text,
};

//! Rendering of resource errors. The fleet page ships without the code that parses and renders errors, and loads it on the first error.

use leptos::{prelude::*, wasm_split::SplitLoaderError};
use menagerie_model::error::AppError;

use super::{NotLoaded, Problem, erased};
use crate::{i18n::load_for_pages, on_demand::on_demand, server_fns::UnreadError};

/// An error that can be rendered in place of a page.
pub trait Failure: Clone + Send + Sync + 'static {
    /// Renders the error.
    fn shown(self) -> impl Future<Output = AnyView> + Send;
}

impl Failure for AppError {
    async fn shown(self) -> AnyView {
        erased(view! { <Problem error=self/> })
    }
}

impl Failure for UnreadError {
    async fn shown(self) -> AnyView {
        load_problems().await.map_or_else(|| erased(NotLoaded()), |show| show(&self))
    }
}

type Show = fn(&UnreadError) -> AnyView;

/// Loads the code that renders errors, along with the messages of the other pages, which it needs.
pub async fn load_problems() -> Option<Show> {
    let part = async { problems().await.ok() };
    // The wrapper can't panic, because the browser is single-threaded.
    #[cfg(feature = "hydrate")]
    let part = send_wrapper::SendWrapper::new(part);
    let (show, has_words) = futures::future::join(part, load_for_pages()).await;
    show.filter(|_| has_words)
}

on_demand! {
    problems,
    fn problems() -> Result<Show, SplitLoaderError> {
        Ok(|error| erased(view! { <Problem error=error.read()/> }))
    }
}

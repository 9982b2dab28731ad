//! Rendering of resource errors. The fleet page ships without the code that parses and renders
//! errors, and loads it on the first error.

use leptos::{prelude::*, wasm_split::SplitLoaderError};
use menagerie_model::error::AppError;

use super::{NotLoaded, Problem};
use crate::{
    adaptations::{erased, on_demand},
    i18n::load_page_catalogue,
    server_fns::RawError,
};

/// An error that can be rendered in place of a page.
pub trait RenderError: Clone + Send + Sync + 'static {
    fn render(self) -> impl Future<Output = AnyView> + Send;
}

impl RenderError for AppError {
    async fn render(self) -> AnyView {
        erased(view! { <Problem error=self /> })
    }
}

impl RenderError for RawError {
    async fn render(self) -> AnyView {
        match load_error_renderer().await {
            Some(render) => render(&self),
            None => erased(NotLoaded()),
        }
    }
}

type ErrorRenderer = fn(&RawError) -> AnyView;

/// Loads the code that renders errors, along with the messages of the other pages, which it needs.
pub async fn load_error_renderer() -> Option<ErrorRenderer> {
    let chunk = async { problems().await.ok() };
    // The wrapper can't panic, because the browser is single-threaded.
    #[cfg(feature = "hydrate")]
    let chunk = send_wrapper::SendWrapper::new(chunk);
    let (render, has_messages) = futures::future::join(chunk, load_page_catalogue()).await;
    if has_messages { render } else { None }
}

on_demand! {
    problems,
    fn problems() -> Result<ErrorRenderer, SplitLoaderError> {
        Ok(|error| erased(view! { <Problem error=error.parse()/> }))
    }
}

//! Wrappers that are reactive in the browser, but evaluated once on the server. Signals don't
//! change there, and Leptos would call a closure three times: twice to find the resources that it
//! waits for, and once to render.

use futures::future::BoxFuture;
use leptos::prelude::*;

/// Wraps a view that renders again when its signals change. All such views have one type, so the
/// bundle contains the reactive code only once.
#[cfg(not(feature = "ssr"))]
pub fn reactive<F: Fn() -> V + Send + 'static, V: IntoView + 'static>(
    view: F,
) -> Box<dyn Fn() -> AnyView + Send> {
    Box::new(move || super::erased(view()))
}

/// Renders the view once.
#[cfg(feature = "ssr")]
pub fn reactive<F: Fn() -> V, V>(view: F) -> V {
    view()
}

/// Wraps a view that waits for a resource. The previous content stays visible while it loads.
pub fn suspended<F: Future<Output = AnyView> + Send + 'static>(
    view: impl Fn() -> F + Send + 'static,
) -> AnyView {
    transition(Box::new(move || Box::pin(view())))
}

/// Not generic, so that Leptos' suspense code is compiled once.
fn transition(view: Box<dyn Fn() -> BoxFuture<'static, AnyView> + Send>) -> AnyView {
    view! { <Transition>{reactive(move || Suspend::new(view()))}</Transition> }.into_any()
}

/// Memoises a value: it is computed again when its signals change, and notifies subscribers only if
/// the result differs.
#[cfg(not(feature = "ssr"))]
pub fn memo<F, T>(value: F) -> impl Fn() -> T + Copy + Send + Sync + 'static
where
    F: Fn() -> T + Send + Sync + 'static,
    T: Clone + PartialEq + Send + Sync + 'static,
{
    let memo = Memo::new(move |_| value());
    move || memo.get()
}

/// Returns the closure unchanged, because the server reads it only once.
#[cfg(feature = "ssr")]
pub const fn memo<F: Fn() -> T, T>(value: F) -> F {
    value
}

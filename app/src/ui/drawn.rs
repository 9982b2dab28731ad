//! What follows its signals in the browser, and is drawn once on the server. There nothing changes any more, and rendering calls a closure three
//! times: twice to find out what it waits for, and once for the page.

use leptos::prelude::*;

/// A view that follows what it reads. All have one type, so that a browser loads the code that follows signals once, and not once for each.
#[cfg(not(feature = "ssr"))]
pub fn drawn<F: Fn() -> V + Send + 'static, V: IntoView + 'static>(view: F) -> Box<dyn Fn() -> AnyView + Send> {
    Box::new(move || super::erased(view()))
}

/// The view as it is now.
#[cfg(feature = "ssr")]
pub fn drawn<F: Fn() -> V, V>(view: F) -> V {
    view()
}

/// A view that waits for a resource. What it showed before stays meanwhile.
pub fn awaited<F: Future<Output = AnyView> + Send + 'static>(view: impl Fn() -> F + Send + 'static) -> impl IntoView {
    view! { <Transition>{drawn(move || Suspend::new(view()))}</Transition> }
}

/// A value that is made anew when what it reads changes, and told on only where it differs.
#[cfg(not(feature = "ssr"))]
pub fn remembered<F, T>(value: F) -> impl Fn() -> T + Copy + Send + Sync + 'static
where
    F: Fn() -> T + Send + Sync + 'static,
    T: Clone + PartialEq + Send + Sync + 'static,
{
    let memo = Memo::new(move |_| value());
    move || memo.get()
}

/// The value as it is now: on the server it is read once.
#[cfg(feature = "ssr")]
pub const fn remembered<F: Fn() -> T, T>(value: F) -> F {
    value
}

//! Functions whose code a browser downloads at their first call.

/// Makes a function async and moves its code into the file `split_PART.wasm`.
///
/// That takes a splitting step after the build, which `cargo leptos watch` doesn't run. Without the
/// feature `split` the code stays in the main file.
macro_rules! on_demand {
    ($part:ident, $visibility:vis fn $($function:tt)*) => {
        #[cfg(feature = "split")]
        #[leptos::wasm_split::wasm_split($part, wasm_split_path = leptos::wasm_split, fallible)]
        $visibility fn $($function)*

        #[cfg(not(feature = "split"))]
        $visibility async fn $($function)*
    };
}

pub(crate) use on_demand;

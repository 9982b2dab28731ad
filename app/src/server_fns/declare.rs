//! The macro that declares a page's reads.

/// Declares each read once, as `"endpoint" => fn name(arguments) -> Result<T, E>;`.
///
/// Generates a method of the trait `Backend`, a server function at `GET /ui/{endpoint}` that calls
/// it, and the function that pages call.
macro_rules! reads {
    ($(
        $(#[$doc:meta])*
        $endpoint:literal => fn $name:ident(
            $($(#[server($option:ident)])? $argument:ident: $type:ty),* $(,)?
        ) -> Result<$output:ty, $error:ty>;
    )*) => {
        /// The server's implementation of the reads. It is bound to the signed-in user, so a page
        /// can't skip authorization.
        #[cfg(feature = "ssr")]
        #[async_trait::async_trait]
        pub trait Backend: Send + Sync {
            $(
                $(#[$doc])*
                async fn $name(&self, $($argument: $type),*) -> Result<$output, AppError>;
            )*
        }

        mod endpoints {
            use leptos::{prelude::*, server_fn::codec::GetUrl};

            use super::*;
            use crate::adaptations::{codec::JsonCodec, error::CallError};

            $(
                #[server(prefix = "/ui", endpoint = $endpoint, input = GetUrl, output = JsonCodec)]
                pub(super) async fn $name(
                    $($(#[server($option)])? $argument: $type),*
                ) -> Result<$output, CallError<$error>> {
                    let result = match use_context::<BackendHandle>().and_then(|handle| handle.0) {
                        Some(backend) => backend.$name($($argument),*).await,
                        None => Err(AppError::SignedOut),
                    };
                    result
                        .inspect_err(crate::response::set_error_status)
                        .map_err(|error| CallError(error.into()))
                }
            )*
        }

        $(
            $(#[$doc])*
            pub(crate) async fn $name($($argument: $type),*) -> Result<$output, $error> {
                endpoints::$name($($argument),*).await.map_err(|error| error.0)
            }
        )*
    };
}

pub(super) use reads;

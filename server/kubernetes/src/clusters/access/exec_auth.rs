//! A separate runtime for a cluster that authenticates with an exec plugin.
//!
//! kube blocks on the plugin in the middle of a request, which would stall all other tasks on the
//! same threads.

use std::io;

use tokio::{
    runtime::{Builder, Handle, Runtime},
    task::JoinError,
};
use tokio_util::task::AbortOnDropHandle;

pub(super) struct ExecAuthRuntime {
    program: String,
    handle: Handle,
    /// Only `None` during `drop`.
    runtime: Option<Runtime>,
}

impl ExecAuthRuntime {
    pub(super) fn new(program: String) -> io::Result<Self> {
        let runtime = Builder::new_multi_thread()
            .worker_threads(1)
            .thread_name("sign-in")
            .enable_all()
            .build()?;
        Ok(Self { program, handle: runtime.handle().clone(), runtime: Some(runtime) })
    }

    pub(super) fn program(&self) -> &str {
        &self.program
    }

    /// Runs `work` on this runtime. Dropping the returned future aborts it.
    pub(super) async fn run<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> Result<T, JoinError> {
        AbortOnDropHandle::new(self.handle.spawn(work)).await
    }
}

impl Drop for ExecAuthRuntime {
    /// Shuts down in the background, because waiting for the plugin would block the caller.
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

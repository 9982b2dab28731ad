//! A runtime for one cluster whose kubeconfig names a program that signs in. The library waits for that program in the middle of a request, and everything
//! else on the same threads with it.

use std::io;

use tokio::{
    runtime::{Builder, Handle, Runtime},
    task::JoinError,
};
use tokio_util::task::AbortOnDropHandle;

pub(super) struct Apart {
    program: String,
    handle: Handle,
    /// There until this is dropped.
    runtime: Option<Runtime>,
}

impl Apart {
    pub(super) fn new(program: String) -> io::Result<Self> {
        let runtime = Builder::new_multi_thread().worker_threads(1).thread_name("sign-in").enable_all().build()?;
        Ok(Self { program, handle: runtime.handle().clone(), runtime: Some(runtime) })
    }

    pub(super) fn program(&self) -> &str {
        &self.program
    }

    /// Ends the work when nobody waits for it any more.
    pub(super) async fn run<T: Send + 'static>(&self, work: impl Future<Output = T> + Send + 'static) -> Result<T, JoinError> {
        AbortOnDropHandle::new(self.handle.spawn(work)).await
    }
}

impl Drop for Apart {
    /// To wait for the program here would hold up whoever drops this.
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

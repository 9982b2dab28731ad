//! An executor that renders each page on a single task.
//!
//! By default Leptos spawns a task for everything that a page awaits. Two such tasks on different
//! threads can deadlock on each other's locks and block their threads, which on two cores stops the
//! entire server. This executor polls a page's tasks together with the page, on one thread at a
//! time, and drops them when the client disconnects.

use std::{
    cell::RefCell,
    panic::AssertUnwindSafe,
    pin::{Pin, pin},
    task::{Context, Poll},
};

use any_spawner::{CustomExecutor, Executor, PinnedFuture, PinnedLocalFuture};
use axum::{
    body::{Body, BodyDataStream, Bytes},
    response::Response,
};
use futures::{FutureExt, Stream, StreamExt, future::poll_fn, stream::FuturesUnordered};

thread_local! {
    /// The tasks spawned by the page that this thread is polling, or `None` if it isn't polling
    /// one.
    static SPAWNED: RefCell<Option<Vec<PinnedFuture<()>>>> = const { RefCell::new(None) };
}

/// The Leptos executor. It attaches each spawned task to the page being polled.
struct PageExecutor;

impl CustomExecutor for PageExecutor {
    fn spawn(&self, task: PinnedFuture<()>) {
        let detached = SPAWNED.with_borrow_mut(|spawned| match spawned {
            Some(spawned) => {
                spawned.push(task);
                None
            }
            None => Some(task),
        });
        if let Some(task) = detached {
            tokio::spawn(task);
        }
    }

    fn spawn_local(&self, task: PinnedLocalFuture<()>) {
        tokio::task::spawn_local(task);
    }

    fn poll_local(&self) {}
}

/// Installs the executor. Must be called before Leptos is first used, or Leptos installs its own.
pub(super) fn install() {
    // This fails harmlessly if the process has already installed it.
    drop(Executor::init_custom_executor(PageExecutor));
}

/// The unfinished tasks of a page.
#[derive(Default)]
struct Tasks(FuturesUnordered<PinnedFuture<()>>);

impl Tasks {
    /// Polls the page and, if it is pending, the tasks that it is waiting for.
    fn poll_with<T>(
        &mut self,
        cx: &mut Context<'_>,
        page: impl FnOnce(&mut Context<'_>) -> Poll<T>,
    ) -> Poll<T> {
        let _guard = RestoreGuard(SPAWNED.replace(Some(Vec::new())));
        let polled = page(cx);
        self.take_spawned();
        if polled.is_pending() {
            while matches!(self.0.poll_next_unpin(cx), Poll::Ready(Some(()))) || self.take_spawned()
            {
            }
        }
        polled
    }

    /// Collects newly spawned tasks and returns whether there were any. A panic ends only its own
    /// task, as with `tokio::spawn`.
    fn take_spawned(&mut self) -> bool {
        let spawned = SPAWNED.replace(Some(Vec::new())).unwrap_or_default();
        let has_spawned = !spawned.is_empty();
        self.0.extend(
            spawned.into_iter().map(|task| AssertUnwindSafe(task).catch_unwind().map(drop).boxed()),
        );
        has_spawned
    }
}

/// Restores the previous value of `SPAWNED`, even after a panic, so that tasks spawned later on
/// this thread aren't lost.
struct RestoreGuard(Option<Vec<PinnedFuture<()>>>);

impl Drop for RestoreGuard {
    fn drop(&mut self) {
        SPAWNED.set(self.0.take());
    }
}

/// The streamed body of a page. `tasks` must be dropped first, because they read state that the
/// page owns.
struct PageBody {
    tasks: Tasks,
    page: BodyDataStream,
}

impl Stream for PageBody {
    type Item = Result<Bytes, axum::Error>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Self { tasks, page } = &mut *self;
        tasks.poll_with(cx, |cx| page.poll_next_unpin(cx))
    }
}

/// Renders a page on one task, from its first poll to its last byte.
pub(super) async fn run_page(page: impl Future<Output = Response>) -> Response {
    let mut tasks = Tasks::default();
    let mut page = pin!(page);
    let response = poll_fn(|cx| tasks.poll_with(cx, |cx| page.as_mut().poll(cx))).await;
    response.map(|body| Body::from_stream(PageBody { tasks, page: body.into_data_stream() }))
}

#[cfg(test)]
mod tests;

//! An executor that renders each page on a single task.
//!
//! By default Leptos spawns a task for everything that a page awaits. Two such tasks on different threads can deadlock on each other's
//! locks and block their threads, which on two cores stops the entire server. This executor polls a page's tasks together with the page, on
//! one thread at a time, and drops them when the client disconnects.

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
    /// The tasks spawned by the page that this thread is polling, or `None` if it isn't polling one.
    static STARTED: RefCell<Option<Vec<PinnedFuture<()>>>> = const { RefCell::new(None) };
}

/// The Leptos executor. It attaches each spawned task to the page being polled.
struct WithItsPage;

impl CustomExecutor for WithItsPage {
    fn spawn(&self, task: PinnedFuture<()>) {
        let lone = STARTED.with_borrow_mut(|started| match started {
            Some(started) => {
                started.push(task);
                None
            }
            None => Some(task),
        });
        if let Some(task) = lone {
            tokio::spawn(task);
        }
    }

    fn spawn_local(&self, task: PinnedLocalFuture<()>) {
        tokio::task::spawn_local(task);
    }

    fn poll_local(&self) {}
}

/// Installs the executor. Must be called before Leptos is first used, or Leptos installs its own.
pub(super) fn by_one_task() {
    // This fails harmlessly if the process has already installed it.
    drop(Executor::init_custom_executor(WithItsPage));
}

/// The unfinished tasks of a page.
#[derive(Default)]
struct Tasks(FuturesUnordered<PinnedFuture<()>>);

impl Tasks {
    /// Polls the page and, if it is pending, the tasks that it is waiting for.
    fn poll_with<T>(&mut self, cx: &mut Context<'_>, page: impl FnOnce(&mut Context<'_>) -> Poll<T>) -> Poll<T> {
        let _outer = Outer(STARTED.replace(Some(Vec::new())));
        let polled = page(cx);
        self.take_started();
        if polled.is_pending() {
            while matches!(self.0.poll_next_unpin(cx), Poll::Ready(Some(()))) || self.take_started() {}
        }
        polled
    }

    /// Collects newly spawned tasks and returns whether there were any. A panic ends only its own task, as with `tokio::spawn`.
    fn take_started(&mut self) -> bool {
        let started = STARTED.replace(Some(Vec::new())).unwrap_or_default();
        let any = !started.is_empty();
        self.0.extend(started.into_iter().map(|task| AssertUnwindSafe(task).catch_unwind().map(drop).boxed()));
        any
    }
}

/// Restores the previous value of `SPAWNED`, even after a panic, so that tasks spawned later on this thread aren't lost.
struct Outer(Option<Vec<PinnedFuture<()>>>);

impl Drop for Outer {
    fn drop(&mut self) {
        STARTED.set(self.0.take());
    }
}

/// The streamed body of a page. `tasks` must be dropped first, because they read state that the page owns.
struct Rest {
    tasks: Tasks,
    page: BodyDataStream,
}

impl Stream for Rest {
    type Item = Result<Bytes, axum::Error>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let Self { tasks, page } = &mut *self;
        tasks.poll_with(cx, |cx| page.poll_next_unpin(cx))
    }
}

/// Renders a page on one task, from its first poll to its last byte.
pub(super) async fn drawn(page: impl Future<Output = Response>) -> Response {
    let (mut tasks, mut page) = (Tasks::default(), pin!(page));
    let answer = poll_fn(|cx| tasks.poll_with(cx, |cx| page.as_mut().poll(cx))).await;
    answer.map(|body| Body::from_stream(Rest { tasks, page: body.into_data_stream() }))
}

#[cfg(test)]
mod tests;

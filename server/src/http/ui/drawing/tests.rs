use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
    time::Duration,
};

use axum::http::Request;
use http_body_util::BodyExt;
use leptos::prelude::*;
use tokio::{task, time::sleep};

use super::*;
use crate::http::ui::addresses;

/// Builds a component whose resource briefly waits for a blocking thread. `active` counts the resources being polled at once, and `peak`
/// records the maximum.
fn part(at_once: Arc<AtomicUsize>, most: Arc<AtomicUsize>) -> impl IntoView {
    let read = Resource::new_blocking(
        || (),
        move |()| {
            let (at_once, most) = (at_once.clone(), most.clone());
            async move {
                for _ in 0..3 {
                    task::spawn_blocking(|| ()).await.expect("an empty task can't fail");
                    most.fetch_max(at_once.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                    thread::sleep(Duration::from_millis(2));
                    at_once.fetch_sub(1, Ordering::SeqCst);
                }
                "read".to_owned()
            }
        },
    );
    view! { <Transition>{move || Suspend::new(async move { read.await })}</Transition> }
}

async fn page(view: impl Fn() -> AnyView + Clone + Send + Sync + 'static) -> Response {
    let _ = addresses();
    drawn(leptos_axum::render_app_to_stream_in_order_with_context(|| (), view)(Request::new(Body::empty()))).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 8)]
async fn page_tasks_are_never_polled_in_parallel() {
    let (at_once, most) = (Arc::new(AtomicUsize::new(0)), Arc::new(AtomicUsize::new(0)));
    let (now, seen) = (at_once.clone(), most.clone());
    let view = move || (0..8).map(|_| part(now.clone(), seen.clone())).collect_view().into_any();
    let text = page(view).await.into_body().collect().await.expect("the body should be complete").to_bytes();
    assert!(text.starts_with("read".repeat(8).as_bytes()), "{text:?}");
    assert_eq!((at_once.load(Ordering::SeqCst), most.load(Ordering::SeqCst)), (0, 1));
}

#[tokio::test(flavor = "multi_thread")]
async fn dropping_response_cancels_page_tasks() {
    let kept = Arc::new(());
    let held = kept.clone();
    let view = move || {
        let held = held.clone();
        let endless = Resource::new(
            || (),
            move |()| {
                let held = held.clone();
                async move {
                    sleep(Duration::from_secs(600)).await;
                    drop(held);
                }
            },
        );
        view! { <p>"begun"</p> <Transition>{move || Suspend::new(async move { endless.await })}</Transition> }.into_any()
    };
    let answer = page(view).await;
    assert!(Arc::strong_count(&kept) > 1, "the resource should still be loading");
    drop(answer);
    assert_eq!(Arc::strong_count(&kept), 1);
}

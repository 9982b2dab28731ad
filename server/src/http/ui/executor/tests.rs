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
use crate::http::ui::page_routes;

/// Builds a component whose resource briefly waits for a blocking thread. `active` counts the
/// resources being polled at once, and `peak` records the maximum.
fn component(active: Arc<AtomicUsize>, peak: Arc<AtomicUsize>) -> impl IntoView {
    let resource = Resource::new_blocking(
        || (),
        move |()| {
            let active = active.clone();
            let peak = peak.clone();
            async move {
                for _ in 0..3 {
                    task::spawn_blocking(|| ()).await.expect("an empty task can't fail");
                    peak.fetch_max(active.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                    thread::sleep(Duration::from_millis(2));
                    active.fetch_sub(1, Ordering::SeqCst);
                }
                "read".to_owned()
            }
        },
    );
    view! { <Transition>{move || Suspend::new(async move { resource.await })}</Transition> }
}

async fn render(view: impl Fn() -> AnyView + Clone + Send + Sync + 'static) -> Response {
    let _ = page_routes();
    run_page(leptos_axum::render_app_to_stream_in_order_with_context(|| (), view)(Request::new(
        Body::empty(),
    )))
    .await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 8)]
async fn page_tasks_are_never_polled_in_parallel() {
    let active = Arc::new(AtomicUsize::new(0));
    let peak = Arc::new(AtomicUsize::new(0));
    let view_active = active.clone();
    let view_peak = peak.clone();
    let view = move || {
        (0..8).map(|_| component(view_active.clone(), view_peak.clone())).collect_view().into_any()
    };
    let text = render(view)
        .await
        .into_body()
        .collect()
        .await
        .expect("the body should be complete")
        .to_bytes();
    assert!(text.starts_with("read".repeat(8).as_bytes()), "{text:?}");
    assert_eq!((active.load(Ordering::SeqCst), peak.load(Ordering::SeqCst)), (0, 1));
}

#[tokio::test(flavor = "multi_thread")]
async fn dropping_response_cancels_page_tasks() {
    let marker = Arc::new(());
    let captured = marker.clone();
    let view = move || {
        let captured = captured.clone();
        let endless = Resource::new(
            || (),
            move |()| {
                let captured = captured.clone();
                async move {
                    sleep(Duration::from_secs(600)).await;
                    drop(captured);
                }
            },
        );
        view! {
            <p>"begun"</p>
            <Transition>{move || Suspend::new(async move { endless.await })}</Transition>
        }
        .into_any()
    };
    let response = render(view).await;
    assert!(Arc::strong_count(&marker) > 1, "the resource should still be loading");
    drop(response);
    assert_eq!(Arc::strong_count(&marker), 1);
}

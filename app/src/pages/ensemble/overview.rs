//! An ensemble's overview: the verdict first, then its evidence. It updates live.

mod about;
mod chain;
mod connect;
mod crash_log;
mod events;
mod findings;
mod frame;
mod header;
mod member_menu;
mod members;
mod operations;
mod spare_volumes;
mod tabs;
mod tenant;
mod verdict;
mod waiting;

use leptos::prelude::*;
use menagerie_model::EnsembleKind;
use menagerie_view::ensemble::page::EnsemblePage;

use self::{
    about::About,
    chain::OwnerChain,
    crash_log::CrashLog,
    events::Events,
    findings::Findings,
    members::Members,
    operations::{Operations, PlatformActions},
    spare_volumes::SpareVolumes,
    verdict::Verdict,
    waiting::WaitingRequests,
};
use crate::{
    adaptations::{erased, reactive},
    components::{Forbidden, OverviewCharts, PageTitle},
    state::{Frame, use_ensemble_name, use_frame},
    ui::Loaded,
};

pub use self::{
    connect::Connect,
    frame::{EnsembleFrame, OperationFrame},
};

/// The state that this page's components show: the latest update, marked as unknown while the
/// stream is lost.
type PageState = Signal<EnsemblePage>;

#[component]
pub fn Ensemble() -> impl IntoView {
    let name = use_ensemble_name();
    // The frame sets the clock, because its data may be old by now.
    let body = use_frame().map(|frame| {
        view! {
            <Loaded
                resource=frame.page
                now=|_: &EnsemblePage| None
                view=move |page| view! { <Body frame page /> }
            />
        }
    });
    view! {
        <PageTitle text=move || name.with(|n| format!("{}/{}", n.namespace, n.name)) />
        {body}
    }
}

#[component]
fn Body(frame: Frame, page: EnsemblePage) -> impl IntoView {
    let name = page.status.name.clone();
    let cluster = name.cluster.clone();
    let has_objects = name.kind().has_pods();
    let is_tenant = match name.kind() {
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => false,
        EnsembleKind::Tenant => true,
    };
    let state = frame.follow(page);
    let forbidden = Memo::new(move |_| state.with(|page| page.forbidden.clone()));
    view! {
        <div
            class="view ensemble-page"
            class:over=move || frame.is_gone.try_get().unwrap_or_default()
        >
            {reactive(move || {
                view! { <Forbidden cluster=cluster.clone() missing=forbidden.get() /> }
            })}
            <WaitingRequests state />
            <Verdict state />
            <Findings state />
            {if is_tenant {
                tenant::render_tenant(state)
            } else {
                erased(
                    view! {
                        <CrashLog state />
                        <Members state />
                        <SpareVolumes state />
                        <OverviewCharts name />
                        <Connect state />
                    },
                )
            }}
            <div class:two=has_objects>
                {has_objects
                    .then(|| {
                        view! {
                            <div class="stack gap">
                                <Events state />
                                <Operations state />
                                <PlatformActions state />
                            </div>
                        }
                    })} <div class="stack gap">
                    <OwnerChain state />
                    <About state />
                </div>
            </div>
        </div>
    }
}

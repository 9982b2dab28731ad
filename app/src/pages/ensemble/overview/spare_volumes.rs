//! Volumes that belong to no desired member, left by a scale-down or by an earlier ensemble of the
//! same name.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleStatus, Timestamp,
    ensemble::{driver::ScalingMethod, member::SpareVolume},
};

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::messages,
    ui::{Ago, Panel},
};

/// The volumes and a command that deletes them. Renders nothing if there are none.
#[component]
pub fn SpareVolumes(state: PageState) -> impl IntoView {
    let text = &messages().ensemble.spare_volumes;
    reactive(move || {
        state.with(|page| {
            let status = &page.status;
            (!status.spare_volumes.is_empty()).then(|| {
                let rows: Vec<_> = status
                    .spare_volumes
                    .iter()
                    .map(|spare| row(spare, status.scaling, page.now))
                    .collect();
                let command = delete_command(status);
                view! {
                    <Panel id="spare-volumes" title=text.title note=text.note>
                        <div
                            class="scroll"
                            tabindex="0"
                            role="group"
                            aria-labelledby="spare-volumes"
                        >
                            <table class="tbl spare">
                                <thead>
                                    <tr>
                                        <th scope="col">{text.claim}</th>
                                        <th scope="col">{text.size}</th>
                                        <th scope="col">{text.storage_class}</th>
                                        <th scope="col">{text.created}</th>
                                        <th scope="col">{text.reuse}</th>
                                    </tr>
                                </thead>
                                <tbody>{rows}</tbody>
                            </table>
                        </div>
                        <div class="body">
                            <p class="hint">{text.remove}</p>
                            <pre class="code" tabindex="0" role="region" aria-label=text.remove>
                                {command}
                            </pre>
                        </div>
                    </Panel>
                }
            })
        })
    })
}

fn row(spare: &SpareVolume, scaling: ScalingMethod, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().ensemble;
    let created = spare.created_at.map(|at| view! { <Ago at now /> });
    let earlier = spare.is_inherited.then(|| {
        view! {
            " "
            <span class="soft">{text.spare_volumes.from_earlier_ensemble}</span>
        }
    });
    view! {
        <tr>
            <th scope="row">
                <span class="mono">{spare.volume.claim.clone()}</span>
            </th>
            <td>{(text.volume_text)(&spare.volume)}</td>
            <td class="soft">{spare.volume.storage_class.clone()}</td>
            <td class="soft">{created}{earlier}</td>
            <td class="soft">{(text.spare_volumes.reuse_text)(spare, scaling)}</td>
        </tr>
    }
}

/// Builds the `kubectl` command. Claim names need no quoting, because Kubernetes allows no shell
/// metacharacters in them.
fn delete_command(status: &EnsembleStatus) -> String {
    let claims: Vec<&str> =
        status.spare_volumes.iter().map(|spare| spare.volume.claim.as_str()).collect();
    format!(
        "kubectl --namespace {} delete persistentvolumeclaim {}",
        status.name.namespace,
        claims.join(" ")
    )
}

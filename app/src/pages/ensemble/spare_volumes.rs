//! Volumes that belong to no desired member, left by a scale-down or by an earlier ensemble of the same name.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleStatus, Timestamp,
    ensemble::{driver::Layout, member::SpareVolume},
};

use super::Shown;
use crate::{
    i18n::words,
    ui::{Ago, Panel, drawn},
};

/// The volumes and a command that deletes them. Renders nothing if there are none.
#[component]
pub fn SpareVolumes(shown: Shown) -> impl IntoView {
    let w = &words().ensemble.spare_volumes;
    drawn(move || {
        shown.with(|page| {
            let status = &page.status;
            (!status.spare_volumes.is_empty()).then(|| {
                let rows: Vec<_> = status.spare_volumes.iter().map(|spare| row(spare, status.layout, page.now)).collect();
                let command = command(status);
                view! {
                    <Panel id="spare-volumes" title=w.title note=w.note>
                        <div class="scroll" tabindex="0" role="group" aria-labelledby="spare-volumes">
                            <table class="tbl spare">
                                <thead>
                                    <tr>
                                        <th scope="col">{w.claim}</th>
                                        <th scope="col">{w.size}</th>
                                        <th scope="col">{w.storage_class}</th>
                                        <th scope="col">{w.made}</th>
                                        <th scope="col">{w.again}</th>
                                    </tr>
                                </thead>
                                <tbody>{rows}</tbody>
                            </table>
                        </div>
                        <div class="body">
                            <p class="hint">{w.remove}</p>
                            <pre class="code" tabindex="0" role="region" aria-label=w.remove>{command}</pre>
                        </div>
                    </Panel>
                }
            })
        })
    })
}

fn row(spare: &SpareVolume, layout: Layout, now: Timestamp) -> impl IntoView + use<> {
    let w = &words().ensemble;
    let made = spare.made.map(|at| view! { <Ago at now/> });
    let earlier = spare.of_earlier.then(|| view! { " " <span class="soft">{w.spare_volumes.of_earlier}</span> });
    view! {
        <tr>
            <th scope="row"><span class="mono">{spare.volume.claim.clone()}</span></th>
            <td>{(w.volume_is)(&spare.volume)}</td>
            <td class="soft">{spare.volume.storage_class.clone()}</td>
            <td class="soft">{made}{earlier}</td>
            <td class="soft">{(w.spare_volumes.used_again)(spare, layout)}</td>
        </tr>
    }
}

/// Builds the `kubectl` command. Claim names need no quoting, because Kubernetes allows no shell metacharacters in them.
fn command(status: &EnsembleStatus) -> String {
    let claims: Vec<&str> = status.spare_volumes.iter().map(|spare| spare.volume.claim.as_str()).collect();
    format!("kubectl --namespace {} delete persistentvolumeclaim {}", status.name.namespace, claims.join(" "))
}

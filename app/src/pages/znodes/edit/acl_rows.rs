//! Edits an ACL as rows with check boxes, and submits it in the notation of the plain form.

use leptos::{prelude::*, web_sys::Event};
use menagerie_model::znodes::Acl;

use super::{focus_once_rendered, remounted};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{Icon, IconName},
};

/// ZooKeeper's own schemes, each with an example of an ID.
const SCHEMES: [(&str, &str); 6] = [
    ("world", "anyone"),
    ("auth", ""),
    ("digest", "user:hash"),
    ("sasl", "kafka"),
    ("x509", "CN=broker"),
    ("ip", "10.0.0.0/8"),
];

type Entries = RwSignal<Vec<RwSignal<Acl>>>;

/// Takes one entry per line. Returns `None` if rows can't show them all.
pub fn acl_rows(acl: &str, hint: &'static str) -> Option<AnyView> {
    let text = &messages().znode_change;
    let parsed: Vec<Acl> = acl.lines().map(|line| line.parse().ok()).collect::<Option<_>>()?;
    let entries: Entries = RwSignal::new(parsed.into_iter().map(RwSignal::new).collect());
    let add = move |_| {
        let entry = Acl {
            scheme: "sasl".into(),
            id: String::new(),
            read: true,
            write: false,
            create: false,
            delete: false,
            admin: false,
        };
        let entry = RwSignal::new(entry);
        entries.update(|entries| entries.push(entry));
        focus_once_rendered(".acl-row:last-of-type select");
    };
    let lines = move || {
        entries.get().iter().map(|entry| entry.get().to_string()).collect::<Vec<_>>().join("\n")
    };
    let rows = reactive(move || {
        let current = entries.get();
        remounted(move || {
            current
                .iter()
                .enumerate()
                .map(|(index, entry)| row(entries, index, *entry))
                .collect::<Vec<_>>()
        })
    });
    Some(erased(view! {
        <fieldset class="field">
            <legend>{text.acl}</legend>
            {rows}
            <input type="hidden" name="acl" prop:value=lines />
            <p>
                <button type="button" class="btn s acl-add" on:click=add>
                    <Icon name=IconName::Plus />
                    {text.add_entry}
                </button>
            </p>
            <p class="hint">{hint}</p>
        </fieldset>
    }))
}

fn row(entries: Entries, index: usize, entry: RwSignal<Acl>) -> AnyView {
    let text = &messages().znode_change;
    let mut initial = entry.get_untracked();
    let mut schemes: Vec<String> = SCHEMES.iter().map(|(scheme, _)| (*scheme).to_owned()).collect();
    if !schemes.contains(&initial.scheme) {
        schemes.push(initial.scheme.clone());
    }
    let options: Vec<_> = schemes
        .into_iter()
        .map(|scheme| {
            let is_selected = scheme == initial.scheme;
            view! { <option selected=is_selected>{scheme}</option> }
        })
        .collect();
    let mut check_boxes = Vec::new();
    for (position, (_, label)) in messages().znodes.permissions.into_iter().enumerate() {
        let is_granted = *permissions(&mut initial)[position];
        let toggle = move |event: Event| {
            entry.update(|entry| *permissions(entry)[position] = event_target_checked(&event))
        };
        check_boxes.push(view! {
            <label class="check">
                <input type="checkbox" checked=is_granted on:change=toggle />
                <span>{label}</span>
            </label>
        });
    }
    let remove = move |_| {
        entries.update(|entries| entries.retain(|other| *other != entry));
        focus_once_rendered(".acl-add");
    };
    let on_scheme =
        move |event: Event| entry.update(|entry| set_scheme(entry, event_target_value(&event)));
    let on_id = move |event: Event| entry.update(|entry| entry.id = event_target_value(&event));
    let id = move || entry.get().id;
    let placeholder = move || example(&entry.get().scheme);
    let is_fixed = move || has_fixed_id(&entry.get().scheme);
    erased(view! {
        <div class="row acl-row" role="group" aria-label=(text.entry)(index + 1)>
            <select class="in" aria-label=text.scheme on:change=on_scheme>
                {options}
            </select>
            <input
                class="in mono"
                aria-label="ID"
                required=true
                readonly=is_fixed
                placeholder=placeholder
                autocomplete="off"
                spellcheck="false"
                prop:value=id
                on:input=on_id
            />
            <span class="row">{check_boxes}</span>
            <button
                type="button"
                class="btn plain icon s"
                aria-label=text.remove_entry
                on:click=remove
            >
                <Icon name=IconName::Cross />
            </button>
        </div>
    })
}

/// Returns the permissions in the order of their labels.
const fn permissions(entry: &mut Acl) -> [&mut bool; 5] {
    [&mut entry.read, &mut entry.write, &mut entry.create, &mut entry.delete, &mut entry.admin]
}

fn example(scheme: &str) -> &'static str {
    SCHEMES.into_iter().find(|(known, _)| *known == scheme).map_or("", |(_, example)| example)
}

fn has_fixed_id(scheme: &str) -> bool {
    matches!(scheme, "world" | "auth")
}

fn set_scheme(entry: &mut Acl, scheme: String) {
    if has_fixed_id(&scheme) {
        entry.id = example(&scheme).into();
    } else if has_fixed_id(&entry.scheme) {
        entry.id.clear();
    }
    entry.scheme = scheme;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_check_box_grants_the_permission_of_its_label() {
        for (position, (letter, _)) in
            menagerie_i18n::ENGLISH.znodes.permissions.into_iter().enumerate()
        {
            let mut entry: Acl = "sasl:a:".parse().unwrap();
            *permissions(&mut entry)[position] = true;
            assert_eq!(entry.to_string(), format!("sasl:a:{}", letter.to_lowercase()));
        }
    }

    #[test]
    fn new_scheme_keeps_only_a_typed_id() {
        let mut entry: Acl = "sasl:a:r".parse().unwrap();
        for (scheme, expected) in [
            ("x509", "x509:a:r"),
            ("auth", "auth::r"),
            ("world", "world:anyone:r"),
            ("ip", "ip::r"),
        ] {
            set_scheme(&mut entry, scheme.into());
            assert_eq!(entry.to_string(), expected);
        }
    }
}

-- Alerts, what was sent of them, what people set about them, and links to status pages. A `scope` is `*`, cluster, cluster/namespace or
-- cluster/namespace/name. A `body` is JSON, as text for the reason that the timeline has.

create table alert (
    id text primary key,
    scope text not null check (scope <> ''),
    resolved_at timestamptz,
    -- Resolved, and every receiver has heard so.
    is_settled boolean not null check (resolved_at is not null or not is_settled),
    -- Apart from the body: any replica writes it, and only the one that evaluates the rules writes that.
    acknowledged_by text,
    body text not null
);
create index alert_unsettled on alert (id) where not is_settled;
create index alert_by_end on alert (resolved_at);

create table alert_delivery (
    id text primary key,
    at timestamptz not null,
    tries integer not null check (tries > 0),
    body text not null
);
create index alert_delivery_by_age on alert_delivery (at);

create table alert_mute (
    id text primary key,
    ends_at timestamptz not null,
    body text not null
);

create table alert_threshold (
    id text primary key,
    -- Its rule, scope and labels, as their hash: there is one for each.
    target bytea not null unique,
    body text not null
);

create table status_link (
    id text primary key,
    ensemble text not null check (ensemble <> ''),
    -- SHA-256 of its secret.
    hash bytea not null unique,
    name text not null check (name <> ''),
    created_by text not null,
    ends_at timestamptz not null
);
create index status_link_of_ensemble on status_link (ensemble);

alter table audit_event drop constraint audit_event_action_check;
alter table audit_event add constraint audit_event_action_check check (action in (
    'sign_in', 'sign_out', 'create', 'scale', 'restart', 'delete', 'upgrade', 'configure', 'pod_template', 'stop', 'start', 'repair', 'replace', 'pause',
    'continue', 'abort',
    'ask', 'add_account', 'set_password', 'disable_account', 'enable_account', 'bind_role', 'unbind_role', 'end_session',
    'create_token', 'revoke_token', 'add_credential', 'remove_credential',
    'publish_package', 'enable_package', 'disable_package', 'remove_package', 'heal_package', 'update_package', 'cancel_package_update',
    'create_operator', 'upgrade_operator', 'restore_operator', 'remove_operator',
    'remove_volumes', 'show_ensemble', 'hide_ensemble', 'accept_finding', 'reopen_finding',
    'create_znode', 'write_znode', 'delete_znode', 'set_znode_acl', 'set_znode_quota', 'copy_znode', 'move_znode', 'import_znodes',
    'undo_znode_change', 'back_up', 'restore_backup', 'take_snapshot',
    'acknowledge_alert', 'mute_alerts', 'unmute_alerts', 'set_threshold', 'remove_threshold', 'test_receiver', 'create_status_link', 'revoke_status_link'
));

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on alert, alert_delivery, alert_mute, alert_threshold, status_link to menagerie_app;
    end if;
end
$$;

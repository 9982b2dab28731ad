-- Roles from groups count only while the provider vouches for the person. Tokens would otherwise keep them for a year after the person left.

-- The next sign-in ends it, by a later `seen_at`.
alter table identity add column lapsed_at timestamptz;

create or replace view account_role as
    select account, id, null::text as group_name, role, cluster, namespace, ensemble, path from access_binding
    union all
    select i.account, r.id, r.group_name, r.role, r.cluster, r.namespace, r.ensemble, r.path
    from identity i join group_rule r on r.in_force and (r.group_name = '*' or r.group_name = any(i.groups))
    where i.lapsed_at is null or i.seen_at > i.lapsed_at;

create trigger identity_lapse_changed after update on identity
    for each row when (coalesce(old.seen_at > old.lapsed_at, true) <> coalesce(new.seen_at > new.lapsed_at, true))
    execute function access_changed();

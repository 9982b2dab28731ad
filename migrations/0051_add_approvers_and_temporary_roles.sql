-- Approvals need a role that approves, roles that can be granted for a time, and a record of who else can act as an account.

alter table access_binding
    drop constraint role_binding_role_check,
    add constraint role_binding_role_check check (role in ('viewer', 'editor', 'operator', 'approver', 'admin', 'auditor'));
alter table group_rule
    drop constraint group_rule_role_check,
    add constraint group_rule_role_check check (role in ('viewer', 'editor', 'operator', 'approver', 'admin', 'auditor'));

-- Older releases read this table directly, and some stop following revocations at a role that they don't know.
-- An approver's token is therefore stored as a viewer's, which is all that it can do there.
alter table access_token add column is_approver boolean not null default false check (not is_approver or role = 'viewer');

-- A table of its own: older releases would ignore a new column of `access_binding`, and so make these roles permanent.
create table temporary_binding (
    id uuid primary key,
    account uuid not null references account (id) on delete cascade,
    role text not null check (role in ('viewer', 'editor', 'operator', 'approver', 'admin', 'auditor')),
    cluster text check (cluster <> ''),
    namespace text check (namespace <> ''),
    ensemble text check (ensemble <> ''),
    path text check (path like '/_%'),
    created_at timestamptz not null,
    expires_at timestamptz not null check (expires_at > created_at),
    constraint temporary_binding_scope_is_nested check (
        (namespace is null or cluster is not null) and (ensemble is null or namespace is not null)
    )
);
create index temporary_binding_account on temporary_binding (account);
create index temporary_binding_expires_at on temporary_binding (expires_at);

-- Per row, so that a sweep that finds nothing doesn't make every replica reload.
create trigger temporary_binding_access_changed after insert or delete or update on temporary_binding
    for each row execute function access_changed();

create view account_grant as
    select account, id, null::text as group_name, role, cluster, namespace, ensemble, path, null::timestamptz as expires_at
    from access_binding
    union all
    select account, id, null, role, cluster, namespace, ensemble, path, expires_at from temporary_binding
    union all
    select i.account, r.id, r.group_name, r.role, r.cluster, r.namespace, r.ensemble, r.path, null
    from identity i join group_rule r on r.in_force and (r.group_name = '*' or r.group_name = any(i.groups))
    where i.lapsed_at is null or i.seen_at > i.lapsed_at;

-- The views that older releases read.
create or replace view account_role as
    select account, id, group_name, role, cluster, namespace, ensemble, path from account_grant
    where expires_at is null and role <> 'approver';
create or replace view role_binding as select * from access_binding where path is null and role not in ('editor', 'approver');

-- The other account that may know the secret. For a token that is its issuer or, if the owner created it, whoever could sign in as the owner.
alter table account add column password_known_to uuid references account (id) on delete set null;
alter table access_token add column known_to uuid references account (id) on delete set null;

-- The audit has both for existing rows, since accounts are never renamed. The terminal has no account.
with change as materialized (
    select i.number, i.action, actor.id as actor, replace(i.after_state, '\u0000', '\ufffd')::jsonb as state
    from audit_event i
    join audit_event o on o.kind = 'outcome' and o.intent = i.number and o.result = 'done'
    left join account actor on actor.name = i.actor and i.origin <> 'terminal'
    where i.action in ('add_account', 'set_password', 'create_token')
), secret as materialized (
    select c.number, c.action = 'create_token' as is_token, c.state, a.id as account, c.actor
    from change c join account a on a.name = c.state ->> 'account'
), password as materialized (
    select account, nullif(actor, account) as known_to, number as set_at,
           lead(number) over (partition by account order by number) as replaced_at
    from secret where not is_token
), updated_accounts as (
    update account a set password_known_to = p.known_to
    from password p where p.account = a.id and p.replaced_at is null and a.password_hash is not null
)
update access_token t set known_to = case when s.actor = s.account then p.known_to else s.actor end
from secret s
left join password p on p.account = s.account and p.set_at < s.number and (p.replaced_at is null or s.number < p.replaced_at)
where s.is_token and s.account = t.account and s.state ->> 'token' = t.name and s.state ->> 'hint' = t.hint;

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select on account_grant to menagerie_app;
        grant select, insert, update, delete on temporary_binding to menagerie_app;
    end if;
end
$$;

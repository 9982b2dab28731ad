-- A rehearsal restores an ensemble into a temporary one, and removes that again. Its operations carry its ID as their request ID.

create table rehearsal_schedule (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    ensemble_uid text not null,
    every_days integer not null check (every_days between 1 and 365),
    target_namespace text not null,
    -- Whose permissions the rehearsals use. The account and the token may be gone by then.
    account uuid not null,
    token uuid,
    set_by text not null,
    due_at timestamptz not null,
    primary key (cluster, namespace, ensemble)
);

create table rehearsal (
    id uuid primary key,
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    ensemble_uid text not null,
    began_at timestamptz not null,
    account uuid not null,
    token uuid,
    requested_by text not null,
    target_namespace text not null,
    target_name text not null,
    stage text not null check (stage in ('create', 'restore', 'remove', 'ended')),
    -- When a replica looks at it next.
    due_at timestamptz check ((due_at is null) = (stage = 'ended')),
    operation text,
    -- Both are set if the restored tree was equal to the backup.
    point timestamptz,
    duration_ms bigint check ((duration_ms is null) = (point is null)),
    failure jsonb,
    delay jsonb,
    has_leftovers boolean not null default false
);
create index rehearsal_of_ensemble on rehearsal (ensemble_uid, began_at);
create unique index rehearsal_open on rehearsal (ensemble_uid) where stage <> 'ended';

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on rehearsal_schedule, rehearsal to menagerie_app;
    end if;
end
$$;

-- Ensembles that take tenants, and those tenants.

create table shared_ensemble (
    uid text primary key,
    cluster text not null,
    namespace text not null,
    name text not null,
    -- Scopes. The row stays without any, so that no login is handed out twice.
    teams text[] not null,
    default_znodes bigint not null check (default_znodes > 0),
    default_bytes bigint not null check (default_bytes > 0),
    max_znodes bigint not null check (max_znodes >= default_znodes),
    max_bytes bigint not null check (max_bytes >= default_bytes),
    spare_logins integer not null check (spare_logins > 0),
    -- The names of the logins follow from this and their number. Those below next_login are used up.
    login_salt uuid not null,
    next_login integer not null default 0
);

create table tenant (
    uid text primary key,
    cluster text not null,
    namespace text not null,
    name text not null,
    host_uid text not null references shared_ensemble,
    chroot text not null,
    sasl_user text not null,
    quota_znodes bigint not null check (quota_znodes > 0),
    quota_bytes bigint not null check (quota_bytes > 0),
    stage text not null check (stage in ('creating', 'ready', 'deleting')),
    -- Whether its creation takes over the znodes that are at its chroot.
    adopts boolean not null,
    -- Whether those znodes are the tenant's, so that a deletion deletes them.
    owns_znodes boolean not null default false,
    -- Whether a deletion has saved them.
    is_saved boolean not null default false,
    -- The audit row of the change that a replica has yet to finish.
    open_change bigint,
    failure text check (failure in ('znodes', 'path_taken', 'secret', 'backup')),
    claim uuid,
    claimed_until timestamptz,
    created_at timestamptz not null,
    unique (cluster, namespace, name),
    unique (host_uid, sasl_user)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on shared_ensemble, tenant to menagerie_app;
    end if;
end
$$;

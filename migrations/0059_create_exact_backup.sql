-- Backups of ZooKeeper's own files, and the transaction logs that are shipped after them. The files are in the folder or bucket.
-- They have tables of their own, because an older release would read a row of `backup` as an export.

create table exact_backup (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    began_at timestamptz not null,
    ensemble_uid text not null,
    cause text not null check (cause in ('schedule', 'request', 'gap', 'restore')),
    -- The last heartbeat, or the end.
    alive_at timestamptz not null,
    state text not null check (state in ('running', 'done', 'failed')),
    error text check ((error is not null) = (state = 'failed')),
    is_encrypted boolean not null,
    member text not null default '',
    zxid bigint not null default 0,
    -- A time after the last transaction.
    cut_at timestamptz not null,
    znodes bigint not null default 0,
    bytes bigint not null default 0,
    matches_digest boolean,
    has_ttl boolean not null default false,
    max_buffer bigint not null default 0,
    applications text[] not null default '{}',
    acl_schemes text[] not null default '{}',
    precedes_drop boolean not null default false,
    primary key (cluster, namespace, ensemble, began_at)
);
-- A restore doesn't wait for a running backup, which may be the one that a killed engine has left.
create unique index exact_backup_running on exact_backup (cluster, namespace, ensemble) where state = 'running' and cause <> 'restore';

-- Transactions without a gap, beginning at the end of a backup.
create table log_chain (
    id bigint generated always as identity primary key,
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    ensemble_uid text not null,
    -- The chain continues the backups from this time on. Retention advances it.
    began_at timestamptz not null,
    -- Every earlier transaction is shipped.
    covered_until timestamptz not null,
    last_zxid bigint not null,
    last_at timestamptz,
    -- Where the last transaction was read.
    last_member text not null,
    last_file text,
    last_offset bigint check ((last_offset is null) = (last_file is null)),
    is_open boolean not null default true,
    claimed_at timestamptz not null,
    error text
);
create index log_chain_of_ensemble on log_chain (cluster, namespace, ensemble);
create unique index log_chain_open on log_chain (cluster, namespace, ensemble, ensemble_uid) where is_open;

create table log_segment (
    chain bigint not null references log_chain,
    last_zxid bigint not null,
    -- Names the file.
    shipped_at timestamptz not null,
    is_encrypted boolean not null,
    -- The time of the first transaction.
    first_at timestamptz not null,
    primary key (chain, last_zxid)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on exact_backup, log_chain, log_segment to menagerie_app;
    end if;
end
$$;

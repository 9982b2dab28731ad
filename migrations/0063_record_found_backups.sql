-- Exact backups that a scan finds in the store, or that an administrator uploads, and what must outlive deleted backups.

alter table exact_backup
    -- Refines the cause `gap`, because an older release can't read a list with another cause.
    add column origin text check (origin is null or origin in ('found', 'upload') and cause = 'gap'),
    -- Another ensemble of the same name, which may use the backup too.
    add column assigned_uid text,
    add column ttl_znodes bigint not null default 0;

-- A chain that a scan has found was shipped by no known member. Two scans at once must not add it twice.
create unique index log_chain_found on log_chain (cluster, namespace, ensemble, ensemble_uid, last_zxid) where last_member = '';

-- The last scan of each scope.
create table backup_scan (
    scope text primary key,
    began_at timestamptz not null,
    -- The last heartbeat, or the end.
    alive_at timestamptz not null,
    state text not null check (state in ('running', 'done', 'failed')),
    error text check ((error is not null) = (state = 'failed')),
    backups bigint not null default 0,
    segments bigint not null default 0,
    skipped bigint not null default 0,
    problems text[] not null default '{}'
);

-- The highest epoch of any ensemble that has had this name. Its clients refuse a server with a lower one.
create table ensemble_epoch (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    epoch bigint not null,
    primary key (cluster, namespace, ensemble)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on backup_scan, ensemble_epoch to menagerie_app;
    end if;
end
$$;

-- Teams choose how often each of their ensembles is backed up, and how many backups are kept.

create table backup_schedule (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    -- The row applies only while the ensemble of that name has this UID.
    ensemble_uid text not null,
    every_hours integer not null check (every_hours between 1 and 65535),
    keep integer not null check (keep between 1 and 65535),
    primary key (cluster, namespace, ensemble)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on backup_schedule to menagerie_app;
    end if;
end
$$;

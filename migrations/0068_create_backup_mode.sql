-- Administrators turn on an ensemble's backups without the configuration file.

-- A row stays with the name, so that an ensemble that is created again is still backed up.
create table backup_mode (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    mode text not null check (mode <> ''),
    primary key (cluster, namespace, ensemble)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on backup_mode to menagerie_app;
    end if;
end
$$;

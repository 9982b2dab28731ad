-- Ensembles outside Kubernetes, which every replica polls, and the addresses at which they may be.

create table ensemble_address (
    group_name text not null check (group_name <> ''),
    name text not null check (name <> ''),
    -- Stays when the address changes, so that the ensemble keeps its credentials and backups.
    uid text not null unique,
    connect_string text not null check (connect_string <> ''),
    uses_tls boolean not null,
    admin_port integer check (admin_port between 1 and 65535),
    -- The text of /zookeeper/config as last read, for a replica that starts while no member responds.
    configuration text,
    created_at timestamptz not null,
    primary key (group_name, name)
);

create table allowed_address (
    pattern text primary key check (pattern <> '')
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on ensemble_address, allowed_address to menagerie_app;
    end if;
end
$$;

-- Workloads whose objects don't show that they run ZooKeeper, but whose pod has responded like a server. Without this record, a replica
-- lists them only after probing each again, and never while they are down.
create table confirmed_workload (
    cluster text not null,
    -- Of the StatefulSet, or of the pods' controller.
    uid text not null,
    -- When a replica last saw the workload. Rows expire by it.
    seen_at timestamptz not null,
    primary key (cluster, uid)
);
create index confirmed_workload_seen_at on confirmed_workload (seen_at);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on confirmed_workload to menagerie_app;
    end if;
end
$$;

-- The size that an approved request or an operation will give an ensemble. It counts against ceilings before Kubernetes shows it.
-- Whether a row counts follows from the state of its holder, so no crash can leave capacity reserved.

create table capacity_reservation (
    request uuid unique references change_request (id) on delete cascade,
    operation uuid unique references operation (id) on delete cascade,
    cluster text not null check (cluster <> ''),
    namespace text not null check (namespace <> ''),
    ensemble text not null check (ensemble <> ''),
    members integer not null check (members between 0 and 65535),
    member_cpu_milli bigint not null check (member_cpu_milli >= 0),
    member_memory_bytes bigint not null check (member_memory_bytes >= 0),
    storage_bytes bigint not null check (storage_bytes >= 0),

    constraint capacity_reservation_has_one_holder check (num_nonnulls(request, operation) = 1)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on capacity_reservation to menagerie_app;
    end if;
end
$$;

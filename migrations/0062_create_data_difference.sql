-- The members whose data was seen to differ. While one of them is down, a server that starts can't find that out again.
create table data_difference (
    cluster text not null,
    namespace text not null,
    ensemble text not null,
    ensemble_uid text not null,
    -- Server IDs: of those that differed from a majority, and of those for which no majority showed which is right.
    diverged smallint[] not null,
    disputed smallint[] not null,
    -- Whether a comparison found it, and not just the members' counters.
    is_confirmed boolean not null,
    primary key (cluster, namespace, ensemble),
    check (cardinality(diverged) + cardinality(disputed) > 0)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on data_difference to menagerie_app;
    end if;
end
$$;

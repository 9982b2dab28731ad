-- The top-level znodes that were among an ensemble's busiest. Their rates are rows of `series` whose `ensemble` is this one's, a colon
-- and the path, so they age like the others.
create table series_path (
    ensemble text not null,
    path text not null,
    first_at timestamptz not null,
    -- Up to an hour too early, which saves a write each minute.
    last_at timestamptz not null,
    -- The highest rate so far, in tenths per second.
    peak bigint not null,
    primary key (ensemble, path)
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on series_path to menagerie_app;
    end if;
end
$$;

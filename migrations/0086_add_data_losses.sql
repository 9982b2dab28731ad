-- The last size and zxid of each tree, so that a server that starts can tell whether data has vanished meanwhile.
create table tree_sample (
    ensemble_uid text primary key,
    at timestamptz not null,
    sample jsonb not null
);

-- The latest loss of each ensemble. One that has ended stays, so that no replica reports it again.
create table data_loss (
    ensemble_uid text primary key,
    noticed_at timestamptz not null,
    loss jsonb not null,
    ended_at timestamptz
);

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on tree_sample, data_loss to menagerie_app;
    end if;
end
$$;

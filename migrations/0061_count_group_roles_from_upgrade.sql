-- Roles from groups lapse a day after the last sign-in. For an absent person that would be at once after the upgrade that introduced it,
-- so their day counts from that upgrade.

alter table identity add column upgraded_at timestamptz;

do $$
begin
    -- The table is missing where the migrations are applied by other means.
    if to_regclass('_sqlx_migrations') is not null then
        update identity set upgraded_at = (select installed_on from _sqlx_migrations where version = 43);
    end if;
end
$$;

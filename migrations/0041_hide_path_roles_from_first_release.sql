-- Release 0.1.0 reads `role_binding` itself. It would grant a role with a path on the whole scope, and can't load an editor.

alter table role_binding rename to access_binding;
create view role_binding as select * from access_binding where path is null and role <> 'editor';

do $$
begin
    if exists (select from pg_roles where rolname = 'menagerie_app') then
        grant select, insert, update, delete on role_binding to menagerie_app;
    end if;
end
$$;

-- The addresses of the members that have shared a session with a host of the connect string, as `IP:PORT`. A replica that starts while
-- those hosts are down uses no other member.

alter table ensemble_address add column proven_members text[] not null default '{}';

-- The comparison that found the difference: its time, and the members grouped by their data. It is the evidence after a restart.
alter table data_difference add column comparison jsonb;

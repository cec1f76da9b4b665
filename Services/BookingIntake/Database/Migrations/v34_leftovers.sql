-- Nothing reads this hash. Only release 2.0 still writes it, so an erasure must clear it.
ALTER TABLE groups ALTER COLUMN content_hash SET DEFAULT 0;

-- Release 2.0 uses neither of these.
ALTER TABLE group_askers DROP COLUMN ignored;
DROP TABLE unannounced;

-- Describes the schema as JSON, for schema.py. The result must be the same in every supported version of PostgreSQL.
SELECT json_build_object(
    'tables', ARRAY(
        SELECT json_build_object(
            'name', relname,
            'columns', ARRAY(
                SELECT json_build_array(attname, concat(
                    format_type(atttypid, atttypmod),
                    CASE WHEN NOT attnotnull THEN '?' END,
                    CASE WHEN attidentity <> '' THEN ' IDENTITY' END,
                    CASE attgenerated WHEN '' THEN ' DEFAULT ' ELSE ' AS ' END || pg_get_expr(adbin, adrelid, true)))
                FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
                WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum),
            -- Only PostgreSQL 18 and later list NOT NULL as a constraint.
            'constraints', ARRAY(
                SELECT pg_get_constraintdef(oid, true) FROM pg_constraint
                WHERE conrelid = t.oid AND contype <> 'n' ORDER BY contype <> 'p', contype DESC, conname),
            'indexes', ARRAY(
                SELECT pg_get_indexdef(indexrelid, 0, true) FROM pg_index JOIN pg_class i ON i.oid = indexrelid
                WHERE indrelid = t.oid
                    AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = indexrelid AND contype <> 'f')
                ORDER BY i.relname))
        FROM pg_class t WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p') ORDER BY relname),
    'sequences', ARRAY(SELECT sequencename FROM pg_sequences WHERE schemaname = 'public' ORDER BY 1),
    'functions', ARRAY(SELECT DISTINCT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace ORDER BY 1),
    'triggers', ARRAY(SELECT tgname || ' ON ' || tgrelid::regclass FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1));

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.commands_about(keys text[], below bigint) RETURNS TABLE(key text, command bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET max_parallel_workers_per_gather TO '0'
    AS $$
BEGIN
    RETURN QUERY SELECT k, i.number FROM unnest(keys) AS k, LATERAL (
        SELECT number FROM inbox WHERE (subject, number) < (k, below) AND subject >= k
        ORDER BY subject DESC, number DESC OFFSET 0) i;
    IF (SELECT number FROM inbox WHERE affects IS NOT NULL ORDER BY number LIMIT 1) < below THEN
        RETURN QUERY SELECT k, i.number FROM unnest(keys) AS k, LATERAL (
            SELECT number FROM inbox WHERE coalesce(affects, '{}') <> '{}' AND coalesce(affects, '{}') @> ARRAY[k]
            OFFSET 0) i
        WHERE i.number < below;
    END IF;
END $$;
CREATE FUNCTION public.current_epoch() RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    result bigint;
BEGIN
    SELECT epoch INTO result FROM lineage
    WHERE server_start = pg_postmaster_start_time() AND path = pg_relation_filepath(tableoid);
    IF NOT FOUND THEN
        RAISE 'the database was restarted, moved or restored, and no epoch has begun since' USING ERRCODE = 'CA001';
    END IF;
    RETURN result;
END $$;
CREATE FUNCTION public.departure_of(flight text) RETURNS timestamp with time zone
    LANGUAGE plpgsql STRICT
    AS $$BEGIN RETURN (SELECT departs_at FROM flights WHERE flight_id = flight COLLATE "C"); END$$;
CREATE FUNCTION public.schedule_of(flight text) RETURNS text
    LANGUAGE plpgsql STRICT
    AS $$ BEGIN RETURN (
    SELECT concat((date_part('epoch', departs_at) * 1000)::bigint, ' ',
        (date_part('epoch', arrives_at) * 1000)::bigint, ' ', origin)
    FROM flights WHERE flight_id = flight COLLATE "C"); END $$;
CREATE FUNCTION public.seats_held_by(holder text, moment timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_bitmapscan TO 'off'
    AS $$ BEGIN RETURN (
    SELECT coalesce(sum(seats), 0) FROM held_seats
    WHERE publisher = holder COLLATE "C" AND expires_at > moment AND seats > 0); END $$;
CREATE FUNCTION public.seats_held_on(flight text, moment timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_bitmapscan TO 'off'
    AS $$ BEGIN RETURN (
    SELECT coalesce(sum(seats), 0) FROM held_seats
    WHERE flight_id = flight COLLATE "C" AND expires_at > moment AND seats > 0); END $$;
CREATE FUNCTION public.server_history() RETURNS text
    LANGUAGE plpgsql
    AS $$
BEGIN
    RETURN (SELECT system_identifier FROM pg_control_system()) || '/' || left(pg_walfile_name(pg_current_wal_lsn()), 8);
EXCEPTION WHEN OTHERS THEN
    RETURN NULL;
END $$;
CREATE FUNCTION public.zones_of(flight text) RETURNS text
    LANGUAGE plpgsql STABLE STRICT
    AS $$ BEGIN RETURN (
    SELECT nullif(concat((SELECT time_zone FROM destinations WHERE destination = f.origin), ' ',
        (SELECT time_zone FROM destinations WHERE destination = f.destination)), ' ')
    FROM flights f WHERE flight_id = flight COLLATE "C"); END $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.announcements (
    first_number bigint NOT NULL,
    numbers bigint[] NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.askers (
    booking_number bigint NOT NULL,
    reply_to text NOT NULL,
    correlation_id text NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.booking_changes (
    booking_number bigint NOT NULL,
    change integer NOT NULL,
    changed_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    event text,
    by text,
    reason text,
    details jsonb,
    epoch bigint,
    origin text,
    arrives_ms bigint
);
CREATE TABLE public.bookings (
    number bigint NOT NULL,
    request_id text NOT NULL COLLATE pg_catalog."C",
    content_hash bigint NOT NULL,
    accepted_at timestamp(3) with time zone NOT NULL,
    settled_at timestamp(3) with time zone,
    cancelled_at timestamp(3) with time zone,
    base_fare bigint,
    tax bigint,
    pet_tax bigint,
    discount bigint,
    total_price bigint,
    loyalty_points bigint,
    passenger_age smallint,
    has_pet boolean,
    has_promotion boolean,
    first_booking boolean,
    cancel_requested boolean DEFAULT false NOT NULL,
    has_askers boolean DEFAULT false NOT NULL,
    status text NOT NULL,
    passenger_name text,
    email text,
    customer text,
    destination text,
    flight_id text,
    reason text,
    problems jsonb,
    is_record boolean DEFAULT false NOT NULL,
    publisher text,
    group_id text,
    revision bigint,
    confirmed_as jsonb,
    name_revision bigint,
    email_revision bigint,
    flight_revision bigint,
    reads_spellings boolean,
    erased_at timestamp(3) with time zone,
    erased_by text,
    confirmed_departure timestamp(3) with time zone,
    cancelled_departure timestamp(3) with time zone,
    cancelled_by text,
    accepted_epoch bigint,
    settled_epoch bigint,
    cancelled_epoch bigint,
    expires_ms bigint,
    phone text,
    language text,
    phone_revision bigint,
    language_revision bigint,
    current_total bigint,
    is_unmailed boolean,
    moved_from text,
    confirmed_schedule text,
    cancelled_schedule text,
    held_departure_ms bigint,
    promised_total bigint,
    replaces text,
    replaced_by text,
    exchange_id text,
    trip_start bigint,
    requested_by text,
    CONSTRAINT bookings_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'confirmed'::text, 'rejected'::text, 'cancelled'::text])))
)
WITH (fillfactor='75');
ALTER TABLE public.bookings ALTER COLUMN number ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.bookings_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.changes (
    number bigint NOT NULL,
    subject text NOT NULL COLLATE pg_catalog."C",
    at timestamp(3) with time zone DEFAULT now() NOT NULL,
    by text NOT NULL,
    before jsonb,
    after jsonb NOT NULL
);
ALTER TABLE public.changes ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.changes_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.checkpoints (
    number bigint NOT NULL,
    made_at timestamp(3) with time zone NOT NULL,
    pending bigint DEFAULT 0 NOT NULL,
    is_only_row boolean DEFAULT true NOT NULL
);
CREATE TABLE public.commands (
    command uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    request_id text COLLATE pg_catalog."C"
);
CREATE TABLE public.comments (
    booking_number bigint NOT NULL,
    request_id text NOT NULL,
    destination text NOT NULL COLLATE pg_catalog."C",
    publisher text,
    written_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    text text NOT NULL,
    rating smallint,
    sentiment text NOT NULL,
    topics text NOT NULL
);
CREATE TABLE public.consumers (
    id text NOT NULL,
    queue text NOT NULL,
    checked_at timestamp with time zone DEFAULT now() NOT NULL,
    misses integer DEFAULT 0 NOT NULL,
    silent_seconds bigint DEFAULT 0 NOT NULL,
    slowness integer DEFAULT 0 NOT NULL
);
CREATE TABLE public.customers (
    email text NOT NULL COLLATE pg_catalog."C",
    points bigint NOT NULL,
    bookings bigint NOT NULL,
    latest bigint[] DEFAULT '{}'::bigint[] NOT NULL
);
CREATE TABLE public.destinations (
    destination text NOT NULL COLLATE pg_catalog."C",
    base_fare bigint NOT NULL,
    tax bigint NOT NULL,
    pet_tax bigint NOT NULL,
    revision bigint,
    time_zone text
);
CREATE TABLE public.drains (
    queue text NOT NULL,
    drained_at timestamp(3) with time zone,
    empty_at timestamp(3) with time zone,
    consumers integer NOT NULL,
    confirmed_by text[] NOT NULL,
    retries_due_at timestamp(3) with time zone
);
CREATE TABLE public.epochs (
    epoch bigint NOT NULL,
    began_at timestamp(3) with time zone NOT NULL,
    cause text NOT NULL,
    complete_until timestamp(3) with time zone NOT NULL,
    loss_seen_at timestamp(3) with time zone,
    last_beat bigint NOT NULL,
    first_number bigint NOT NULL
);
CREATE TABLE public.erasures (
    command uuid NOT NULL,
    progress text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.flights (
    flight_id text NOT NULL COLLATE pg_catalog."C",
    destination text NOT NULL COLLATE pg_catalog."C",
    departs_at timestamp with time zone NOT NULL,
    seats integer NOT NULL,
    seats_taken integer DEFAULT 0 NOT NULL,
    revision bigint,
    cancelled_at timestamp(3) with time zone,
    origin text COLLATE pg_catalog."C",
    arrives_at timestamp(3) with time zone,
    base_fare bigint,
    tax bigint,
    sale_ends_at timestamp(3) with time zone,
    held_until timestamp(3) with time zone,
    pet_tax bigint,
    CONSTRAINT flights_check CHECK (((seats_taken >= 0) AND (seats_taken <= seats)))
);
CREATE TABLE public.forgotten (
    command uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    by text NOT NULL,
    bookings bigint NOT NULL,
    up_to bigint DEFAULT 0 NOT NULL
);
CREATE TABLE public.group_askers (
    group_id text NOT NULL COLLATE pg_catalog."C",
    reply_to text NOT NULL,
    correlation_id text NOT NULL,
    asked_at timestamp with time zone DEFAULT now() NOT NULL,
    ignored text
);
CREATE TABLE public.groups (
    group_id text NOT NULL COLLATE pg_catalog."C",
    content_hash bigint NOT NULL,
    members bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    reads_spellings boolean
);
CREATE TABLE public.heartbeat (
    beat bigint NOT NULL,
    at timestamp(3) with time zone NOT NULL,
    is_only_row boolean DEFAULT true NOT NULL
);
CREATE TABLE public.held_seats (
    publisher text NOT NULL COLLATE pg_catalog."C",
    hold_id text NOT NULL COLLATE pg_catalog."C",
    flight_id text NOT NULL COLLATE pg_catalog."C",
    seats integer NOT NULL,
    expires_at timestamp(3) with time zone NOT NULL,
    base_fare bigint NOT NULL,
    tax bigint NOT NULL,
    pet_tax bigint NOT NULL,
    departs_ms bigint,
    CONSTRAINT held_seats_seats_check CHECK ((seats > 0))
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');
CREATE TABLE public.hold_uses (
    publisher text NOT NULL COLLATE pg_catalog."C",
    hold_id text NOT NULL COLLATE pg_catalog."C",
    flight_id text NOT NULL COLLATE pg_catalog."C",
    booking_number bigint NOT NULL
);
CREATE TABLE public.holds (
    publisher text NOT NULL COLLATE pg_catalog."C",
    hold_id text NOT NULL COLLATE pg_catalog."C",
    content_hash bigint NOT NULL,
    expires_at timestamp(3) with time zone NOT NULL,
    reply text NOT NULL
);
CREATE TABLE public.inbox (
    number bigint NOT NULL,
    queue text NOT NULL,
    properties text NOT NULL,
    body text NOT NULL,
    is_repeat boolean NOT NULL,
    stored_at timestamp(3) with time zone DEFAULT now() NOT NULL,
    state text DEFAULT 'due'::text NOT NULL,
    subject text COLLATE pg_catalog."C",
    behind bigint,
    not_before timestamp(3) with time zone,
    starts integer DEFAULT 0 NOT NULL,
    claimed_until timestamp with time zone,
    result text,
    publisher text DEFAULT ''::text NOT NULL COLLATE pg_catalog."C",
    affects text[] COLLATE pg_catalog."C",
    awaits text COLLATE pg_catalog."C"
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', fillfactor='50');
ALTER TABLE public.inbox ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.inbox_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.installation (
    currency text NOT NULL,
    is_only_row boolean DEFAULT true NOT NULL,
    CONSTRAINT installation_is_only_row_check CHECK (is_only_row)
);
CREATE TABLE public.leases (
    queue text NOT NULL,
    term bigint NOT NULL,
    acquired_at timestamp with time zone NOT NULL,
    recent bigint[] DEFAULT '{}'::bigint[] NOT NULL,
    released_term bigint,
    lost_consumers integer
);
CREATE TABLE public.lineage (
    server_start timestamp with time zone NOT NULL,
    history text,
    path text NOT NULL,
    epoch bigint,
    skipped_changes integer DEFAULT 0 NOT NULL,
    is_only_row boolean DEFAULT true NOT NULL
);
CREATE TABLE public.logins (
    name text NOT NULL COLLATE pg_catalog."C"
);
CREATE TABLE public.mails (
    booking_number bigint NOT NULL,
    at timestamp(3) with time zone NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    reason text NOT NULL COLLATE pg_catalog."C",
    mail text NOT NULL
);
CREATE TABLE public.refused_events (
    exchange text NOT NULL COLLATE pg_catalog."C",
    routing_key text NOT NULL COLLATE pg_catalog."C",
    event_id text NOT NULL COLLATE pg_catalog."C",
    properties text NOT NULL,
    body text NOT NULL,
    booking_number bigint,
    stored_at timestamp with time zone DEFAULT now() NOT NULL,
    refused_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE public.refused_keys (
    exchange text NOT NULL COLLATE pg_catalog."C",
    routing_key text NOT NULL COLLATE pg_catalog."C",
    since timestamp(3) with time zone DEFAULT now() NOT NULL,
    failures integer DEFAULT 0 NOT NULL,
    attempted_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.repeatable_commands (
    command uuid NOT NULL,
    field text NOT NULL COLLATE pg_catalog."C",
    request_id text NOT NULL COLLATE pg_catalog."C",
    arrival bigint NOT NULL,
    revision bigint,
    is_superseded boolean DEFAULT false NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.schema_versions (
    version integer NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.unannounced (
    event_id text NOT NULL COLLATE pg_catalog."C",
    booking_number bigint NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL
);
COPY public.announcements (first_number, numbers, since) FROM stdin;
\.
COPY public.askers (booking_number, reply_to, correlation_id, asked_at) FROM stdin;
1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAA+AAAAAAGtB82U=.aVahxyd0dDPCj0V+MenOgA==	6085ab45-7d8e-40ee-9a73-eaa3c28d325b	2027-01-09 08:44:39.994317+00
2	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAA/YAAAAAGtB82U=./qDqexHJDtlN+N+JM2QBRQ==	a51b05d8-feb5-4ab4-bb9c-d875a263263e	2027-01-09 08:44:40.32746+00
3	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABAeAAAAAGtB82U=.mIL6KessLY/DUC6s2O+Lug==	44affdcc-552b-49ad-af31-2886992c4d57	2027-01-09 08:44:40.641951+00
4	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABBLAAAAAGtB82U=.trAqwIiVrtospDQdjSm91A==	fe6f0e0a-7a33-4460-b207-9c7d9185fee9	2027-01-09 08:44:40.891799+00
9	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABEAAAAAAGtB82U=.reBQUP268EWjfvj+Rjrvxg==	927b7434-00b8-4fe1-9ea6-80e39dc7e7f0	2027-01-09 08:44:41.960482+00
12	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABIKAAAAAGtB82U=.6pzu8hkNYxpOwpSm3J2BvA==	e77ce4a8-e3d7-424b-892d-7d5900c2b9ea	2027-01-09 08:44:43.867254+00
13	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABJOAAAAAGtB82U=.p1ISjoi+MOnK+Dkup8sPIQ==	013a2f05-07a2-4300-9723-f6eff281c8d5	2027-01-09 08:44:44.364258+00
14	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABNXAAAAAGtB82U=.dOQKJVpTv2PzintrIEuEUQ==	e3b2dc7b-665b-41f6-a293-9e4e728ec3d1	2027-01-09 08:44:45.225663+00
16	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABTIAAAAAGtB82U=.saFRvKH10YRWaO1Qg3U0cw==	9bfceebf-fc0a-4f89-89aa-3c42167a0617	2027-01-09 08:44:46.651065+00
22	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABZuAAAAAGtB82U=.zf1XAXJf19SJnbst4FICSw==	e95f9215-0c60-49e6-bd65-ced22d439990	2027-01-09 08:44:49.602944+00
36	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABvAAAAAAGtB82U=.gZRrsTeYM0QTcXc6HI65xQ==	902ea8d9-8296-4f84-99f9-612274b9b283	2027-01-09 08:44:55.797461+00
38	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABzYAAAAAGtB82U=.0aYMjd0OIZjyDkbWpHrVsw==	4eb8df4b-ed13-4055-b660-1651c3f3129c	2027-01-09 08:44:57.635219+00
40	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAB2fAAAAAGtB82U=.70qCQOl/NpGC48wtQaIfKA==	ef7868c4-13b8-4ea4-9176-2c0fce5d39ce	2027-01-09 08:44:58.731084+00
41	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAB2wAAAAAGtB82U=.FbbKBrhs5VsqIhEhUFPALQ==	573750d1-0e6c-433e-a653-1a20db596e15	2027-01-09 08:44:59.035261+00
20042	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAB5wAAAAAGtB82U=.LZzwLtvBwhdEFWLnNziQEA==	0a7f0df5-bf9d-4151-8e16-d220b3a8bbad	2027-01-09 08:45:00.129714+00
\.
COPY public.booking_changes (booking_number, change, changed_at, event, by, reason, details, epoch, origin, arrives_ms) FROM stdin;
1	1	2027-01-09 08:44:42.829+00	\N	guest	requested	{"after": {"passenger_name": "Ana María Gómez"}, "before": {"passenger_name": "Ana Gómez"}}	\N	\N	\N
12	1	2027-01-09 08:44:44.123+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F4"}, "before": {"flight_id": "F3"}}	\N	\N	\N
20	1	2027-01-09 08:44:49.36+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
21	1	2027-01-09 08:44:49.36+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
30	1	2027-01-09 08:44:54.28+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F13", "departs_at": "2099-01-03T10:00:00.000Z"}, "before": {"flight_id": "F11", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
31	1	2027-01-09 08:44:54.28+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F13", "departs_at": "2099-01-03T10:00:00.000Z"}, "before": {"flight_id": "F11", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
\.
COPY public.bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, base_fare, tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking, cancel_requested, has_askers, status, passenger_name, email, customer, destination, flight_id, reason, problems, is_record, publisher, group_id, revision, confirmed_as, name_revision, email_revision, flight_revision, reads_spellings, erased_at, erased_by, confirmed_departure, cancelled_departure, cancelled_by, accepted_epoch, settled_epoch, cancelled_epoch, expires_ms, phone, language, phone_revision, language_revision, current_total, is_unmailed, moved_from, confirmed_schedule, cancelled_schedule, held_departure_ms, promised_total, replaces, replaced_by, exchange_id, trip_start, requested_by) FROM stdin;
2	child	-3645996478477600474	2027-01-09 08:44:40.327+00	2027-01-09 08:44:40.357+00	\N	41000000	1900	5000000	4100000	41901900	41	9	t	t	f	f	t	confirmed	Ñandú O'Brien	ana@example.com	\N	Mompox	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
3	seat	-6952193920146948351	2027-01-09 08:44:40.642+00	2027-01-09 08:44:40.672+00	\N	20000000	800000	0	0	20800000	520	7	f	f	t	f	t	confirmed	Ana Gómez	luis@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
4	cancelled	8110095367960408113	2027-01-09 08:44:40.892+00	2027-01-09 08:44:40.92+00	2027-01-09 08:44:41.257+00	20000000	800000	0	0	20800000	20	5	f	f	f	f	t	cancelled	Ana Gómez	ana@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N	guest
5	nowhere	9042292799901818553	2027-01-09 08:44:41.516+00	2027-01-09 08:44:41.516+00	\N	\N	\N	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	ana@example.com	\N	Atlantis	\N	unknown_destination	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
7	family.2	5297135259116041164	2027-01-09 08:44:41.708+00	2027-01-09 08:44:41.743+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
6	family.1	-6324778724442749547	2027-01-09 08:44:41.708+00	2027-01-09 08:44:41.743+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
8	family.3	8141627135400432078	2027-01-09 08:44:41.708+00	2027-01-09 08:44:41.743+00	\N	20000000	800000	0	0	20800000	20	7	f	f	f	f	f	confirmed	Eva Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
9	of-shop	8233627035284680615	2027-01-09 08:44:41.96+00	2027-01-09 08:44:41.978+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	shop@example.com	\N	Cali	\N	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
11	past-2	-4725697542056001119	2027-01-09 08:44:42.496+00	2025-04-05 17:00:00+00	\N	30000000	0	0	0	30000000	0	8	f	f	f	f	f	confirmed	Mía Gil	teo@example.com	\N	Cartagena	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
10	past-1	6630280504157511903	2027-01-09 08:44:42.496+00	2025-03-04 17:00:00+00	\N	20000000	0	0	0	20000000	0	40	f	f	t	f	f	confirmed	Teo Gil	teo@example.com	\N	Cali	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
1	adult	3128301639498651514	2027-01-09 08:44:39.994+00	2027-01-09 08:44:40.038+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana María Gómez	ana@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	{"email": "ana@example.com", "language": null, "flight_id": null, "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
12	moved	3113789523760362929	2027-01-09 08:44:43.867+00	2027-01-09 08:44:43.89+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	moved@example.com	\N	Cali	F4	\N	\N	f	bookings	\N	\N	{"email": "moved@example.com", "language": null, "flight_id": "F3", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
13	forgotten	0	2027-01-09 08:44:44.364+00	2027-01-09 08:44:44.386+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	\N	\N	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	2027-01-09 08:44:44.723+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
18	trip.1	-2427656983633341620	2027-01-09 08:44:48.337+00	2027-01-09 08:44:48.378+00	2027-01-09 08:44:48.901+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	cancelled	Ana Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	\N	\N	guest
14	stranded	-3122946194307554244	2027-01-09 08:44:45.226+00	2027-01-09 08:44:45.251+00	2027-01-09 08:44:45.422+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	stranded@example.com	\N	Cali	F5	flight_cancelled	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N	guest
15	spelled	-1394251140318968937	2027-01-09 08:44:45.586+00	2027-01-09 08:44:45.617+00	\N	20000000	800000	4000000	0	24800000	524	30	t	f	t	f	f	confirmed	Eva Ruiz	eva@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
19	trip.2	-7995732376609549123	2027-01-09 08:44:48.337+00	2027-01-09 08:44:48.378+00	2027-01-09 08:44:48.901+00	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	cancelled	Luis Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	c6161ef4-6f58-4464-9bf7-0b61cb607f95.2	\N	\N	guest
16	held	-224303978673139799	2027-01-09 08:44:46.651+00	2027-01-09 08:44:46.686+00	\N	30000000	800000	0	0	30800000	530	34	f	f	t	f	t	confirmed	Ana Gómez	held@example.com	\N	Cali	F6	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	en	\N	\N	\N	\N	\N	4070944800000 4070948400000 Pasto	\N	4070944800000	30800000	\N	\N	\N	\N	guest
17	wrong-price	-224303978673139799	2027-01-09 08:44:46.906+00	2027-01-09 08:44:46.906+00	\N	20000000	800000	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	held@example.com	\N	Cali	F6	price_changed	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	30800000	t	\N	\N	\N	\N	100	\N	\N	\N	\N	guest
22	alone	1263415873665962929	2027-01-09 08:44:49.603+00	2027-01-09 08:44:49.634+00	2027-01-09 08:44:50.264+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	alone@example.com	\N	Cali	F7	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	c454584d-7125-45b4-8c5a-f1ed75d12972.1	\N	\N	guest
34	import-8680434d3f5135754cb80ea0764c5d83	8640885299080176613	2027-01-09 08:44:55.09+00	2027-01-09 08:44:55.109+00	\N	41000000	1900	0	0	41001900	541	41	f	f	t	f	f	confirmed	Šimon Dvořák	simon@example.com	\N	Gdańsk	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
35	import-c63864b264bf308f2b7207d6e2f09b7a	-9061674431636260889	2027-01-09 08:44:55.09+00	2027-01-09 08:44:55.109+00	\N	20000000	800000	0	0	20800000	520	38	f	f	t	f	f	confirmed	Søren Muñoz	soren@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
36	first-of-cart	8529780355454584328	2027-01-09 08:44:55.797+00	2027-01-09 08:44:55.813+00	\N	30000000	2000000	7000000	3000000	36000000	536	34	t	t	t	f	t	confirmed	Ana Gómez	cart@example.com	\N	Cali	F14	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	4070944800000	36000000	\N	\N	\N	\N	guest
26	return.2	7760930654177295466	2027-01-09 08:44:51.857+00	2027-01-09 08:44:51.893+00	2027-01-09 08:44:52.725+00	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	cancelled	Luis Gómez	return@example.com	\N	Cali	F9	exchanged	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	fb83f5a7-4c95-4fda-93bf-093cbdb51611.1	\N	\N	guest
29	fb83f5a7-4c95-4fda-93bf-093cbdb51611.1	4189669202566627968	2027-01-09 08:44:52.725+00	2027-01-09 08:44:52.764+00	\N	20000000	800000	4000000	0	24800000	24	9	t	f	f	f	f	confirmed	Luis Gómez	return@example.com	\N	Cali	F9	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	24800000	return.2	\N	exchange fb83f5a7-4c95-4fda-93bf-093cbdb51611.1	\N	guest
20	c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	-2436266159680530725	2027-01-09 08:44:48.901+00	2027-01-09 08:44:48.953+00	\N	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	confirmed	Ana Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.1	\N	exchange c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	\N	guest
21	c6161ef4-6f58-4464-9bf7-0b61cb607f95.2	-7990949501027777398	2027-01-09 08:44:48.901+00	2027-01-09 08:44:48.953+00	\N	30000000	800000	0	0	30800000	30	9	f	f	f	f	f	confirmed	Luis Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Luis Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.2	\N	exchange c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	\N	guest
24	db2086a5-5458-4367-9566-dfb5b7b275ad.1	3612137679461099442	2027-01-09 08:44:50.889+00	2027-01-09 08:44:50.933+00	\N	30000000	800000	4000000	0	34800000	34	34	t	f	f	f	f	confirmed	Ana Gómez	alone@example.com	\N	Cali	F8	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	34800000	c454584d-7125-45b4-8c5a-f1ed75d12972.1	\N	exchange db2086a5-5458-4367-9566-dfb5b7b275ad.1	22	guest
25	return.1	-69847843075053797	2027-01-09 08:44:51.857+00	2027-01-09 08:44:51.893+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	return@example.com	\N	Cali	F9	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
27	return.3	-6887269740861081532	2027-01-09 08:44:51.857+00	2027-01-09 08:44:51.893+00	\N	20000000	800000	0	0	20800000	20	34	f	f	f	f	f	confirmed	Ana Gómez	return@example.com	\N	Cali	F10	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-08 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071549600000  	\N	\N	\N	\N	\N	\N	\N	guest
28	return.4	-7316565170193922085	2027-01-09 08:44:51.857+00	2027-01-09 08:44:51.893+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	return@example.com	\N	Cali	F10	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-08 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071549600000  	\N	\N	\N	\N	\N	\N	\N	guest
23	c454584d-7125-45b4-8c5a-f1ed75d12972.1	1260546148316899894	2027-01-09 08:44:50.264+00	2027-01-09 08:44:50.315+00	2027-01-09 08:44:50.889+00	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	cancelled	Ana Gómez	alone@example.com	\N	Cali	F8	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	30800000	alone	db2086a5-5458-4367-9566-dfb5b7b275ad.1	exchange c454584d-7125-45b4-8c5a-f1ed75d12972.1	22	guest
32	late.3	2245728953794605254	2027-01-09 08:44:53.721+00	2027-01-09 08:44:53.753+00	\N	20000000	800000	0	0	20800000	20	34	f	f	f	f	f	confirmed	Ana Gómez	late@example.com	\N	Cali	F12	\N	\N	f	bookings	late	\N	\N	\N	\N	\N	t	\N	\N	2099-01-02 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071031200000  	\N	\N	\N	\N	\N	\N	\N	guest
33	late.4	4029141488761174957	2027-01-09 08:44:53.721+00	2027-01-09 08:44:53.753+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	late@example.com	\N	Cali	F12	\N	\N	f	bookings	late	\N	\N	\N	\N	\N	t	\N	\N	2099-01-02 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071031200000  	\N	\N	\N	\N	\N	\N	\N	guest
31	late.2	4030098063877529302	2027-01-09 08:44:53.721+00	2027-01-09 08:44:53.753+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	late@example.com	\N	Cali	F13	\N	\N	f	bookings	late	\N	{"email": "late@example.com", "language": null, "flight_id": "F11", "passenger_name": "Luis Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
30	late.1	2244772378678250909	2027-01-09 08:44:53.721+00	2027-01-09 08:44:53.753+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	late@example.com	\N	Cali	F13	\N	\N	f	bookings	late	\N	{"email": "late@example.com", "language": null, "flight_id": "F11", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
37	second-seat	5580430700707032826	2027-01-09 08:44:56.572+00	2027-01-09 08:44:56.572+00	\N	20000000	800000	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	cart@example.com	\N	Cali	F14	hold_used	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
38	rebooked	5352874082425675360	2027-01-09 08:44:57.635+00	2027-01-09 08:44:57.657+00	2027-01-09 08:44:57.95+00	20000000	800000	0	2000000	18800000	518	34	f	t	t	f	t	cancelled	Ana Gómez	rebooked@example.com	\N	Cali	F15	flight_cancelled	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	31d11821-4850-4a7a-9ede-2405bbee34f0.1	\N	\N	guest
41	client-2	4898867758044337567	2027-01-09 08:44:59.035+00	2027-01-09 08:44:59.054+00	\N	20000000	800000	0	0	20800000	20	34	f	f	f	f	t	confirmed	Eva Ruiz	agency@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
40	client-1	0	2027-01-09 08:44:58.731+00	2027-01-09 08:44:58.746+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	\N	\N	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	2027-01-09 08:44:59.503+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
20042	in-epoch	-2293440548241529383	2027-01-09 08:45:00.13+00	2027-01-09 08:45:00.148+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	epoch@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1799484299787	1799484299787	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	guest
20043	mended	-9187499907446825511	2027-01-09 08:45:03.278+00	2027-01-09 08:45:03.306+00	\N	20000000	800000	0	0	20800000	520	28	f	f	t	f	f	confirmed	Li	li@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1799484299787	1799484299787	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
39	31d11821-4850-4a7a-9ede-2405bbee34f0.1	5355743807774738395	2027-01-09 08:44:58.459+00	2027-01-09 08:44:58.497+00	\N	20000000	800000	0	2000000	18800000	18	34	f	t	f	f	f	confirmed	Ana Gómez	rebooked@example.com	\N	Cali	F16	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	18800000	rebooked	\N	exchange 31d11821-4850-4a7a-9ede-2405bbee34f0.1	38	guest
\.
COPY public.changes (number, subject, at, by, before, after) FROM stdin;
1	destination Mompox	2027-01-09 08:44:39.241+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000}
2	flight F1	2027-01-09 08:44:39.691+00	guest	\N	{"seats": 3, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
3	flight F3	2027-01-09 08:44:43.453+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
4	flight F4	2027-01-09 08:44:43.704+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
5	flight F3	2027-01-09 08:44:44.123+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
6	flight F5	2027-01-09 08:44:45.02+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
7	flight F5	2027-01-09 08:44:45.422+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
8	flight F6	2027-01-09 08:44:46.16+00	guest	\N	{"seats": 9, "origin": "Pasto", "base_fare": 30000000, "arrives_at": "2099-01-01T11:00:00.000Z", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali", "sale_ends_at": "2098-12-31T10:00:00.000Z"}
9	destination Tenerife	2027-01-09 08:44:47.234+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000, "time_zone": "Atlantic/Canary"}
10	flight F7	2027-01-09 08:44:47.718+00	guest	\N	{"seats": 9, "origin": "Tenerife", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
11	flight F8	2027-01-09 08:44:48.076+00	guest	\N	{"seats": 9, "origin": "Tenerife", "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
12	flight F9	2027-01-09 08:44:51.248+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
13	flight F10	2027-01-09 08:44:51.5+00	guest	\N	{"seats": 9, "departs_at": "2099-01-08T10:00:00.000Z", "destination": "Cali"}
14	flight F9	2027-01-09 08:44:52.192+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}	{"seats": 9, "base_fare": 50000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
15	flight F11	2027-01-09 08:44:53.102+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
16	flight F12	2027-01-09 08:44:53.475+00	guest	\N	{"seats": 9, "departs_at": "2099-01-02T10:00:00.000Z", "destination": "Cali"}
17	flight F13	2027-01-09 08:44:54.065+00	guest	\N	{"seats": 9, "departs_at": "2099-01-03T10:00:00.000Z", "destination": "Cali"}
18	flight F11	2027-01-09 08:44:54.28+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
19	destination Gdańsk	2027-01-09 08:44:54.711+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000}
20	flight F14	2027-01-09 08:44:55.405+00	guest	\N	{"tax": 2000000, "seats": 9, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
21	flight F14	2027-01-09 08:44:56.333+00	guest	{"tax": 2000000, "seats": 9, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}	{"tax": 2000000, "seats": 9, "pet_tax": 8000000, "base_fare": 40000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
22	flight F15	2027-01-09 08:44:57.008+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
23	flight F16	2027-01-09 08:44:57.389+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
24	flight F15	2027-01-09 08:44:57.95+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
\.
COPY public.checkpoints (number, made_at, pending, is_only_row) FROM stdin;
49	2027-01-09 08:45:29.074+00	10043	t
\.
COPY public.commands (command, at, request_id) FROM stdin;
1f098f47-dfa0-a0e1-4bdb-56e0f2c606f1	2027-01-09 08:44:39.241404+00	\N
ba06730d-fbb2-443c-449a-9f16a40d4dae	2027-01-09 08:44:39.69116+00	\N
e8d36867-9a3d-13a8-eb8b-fc5ab5fb34c2	2027-01-09 08:44:42.829241+00	adult
e0c2ae59-937c-0ac9-1749-ea99821a561c	2027-01-09 08:44:43.452886+00	\N
1c8352bf-6cab-75ad-bc1c-2548e9bdfd3f	2027-01-09 08:44:43.703975+00	\N
ed8b8bd6-3e7a-1a80-4488-69964ee5c0af	2027-01-09 08:44:45.01971+00	\N
58fec88a-c4df-36de-02b0-7b32e76b4902	2027-01-09 08:44:46.160333+00	\N
906d6e44-6db5-1716-83fc-fdd77712ffe2	2027-01-09 08:44:47.234233+00	\N
bbd1d1a9-386f-6f3c-5bf7-a70b84e5db45	2027-01-09 08:44:47.717987+00	\N
18e03651-9971-0520-64db-48b4c426a799	2027-01-09 08:44:48.075788+00	\N
ef76bc4d-a019-cd10-1e57-b5319e16c976	2027-01-09 08:44:49.359859+00	c6161ef4-6f58-4464-9bf7-0b61cb607f95.1
437b9c1c-cc48-c933-f58a-9d08e5f4fd10	2027-01-09 08:44:49.359859+00	c6161ef4-6f58-4464-9bf7-0b61cb607f95.2
db63a119-638d-9879-e3c3-edcbb119efc4	2027-01-09 08:44:51.247913+00	\N
a1f2cc70-5a8d-766f-1ce9-3de7f2b92969	2027-01-09 08:44:51.499799+00	\N
87b52fd4-31c3-058f-b7b4-4381e31f14c5	2027-01-09 08:44:52.192299+00	\N
8714dd46-50c2-d5a1-1a31-8e28663a86bf	2027-01-09 08:44:53.10187+00	\N
4ab6be01-2ed2-af02-9ff7-4dda571fb885	2027-01-09 08:44:53.475187+00	\N
a9544fed-7bfc-6c22-0f22-c35b06a5620f	2027-01-09 08:44:54.065069+00	\N
2bbd4e52-75db-bd22-2b79-8252df7fe727	2027-01-09 08:44:54.711332+00	\N
d17bf4c4-88b4-8cbd-9ef3-84914cb7f2a6	2027-01-09 08:44:55.404849+00	\N
05b3950f-d37c-b576-fb6d-ca9ec8227863	2027-01-09 08:44:56.33278+00	\N
9cee687b-5733-8561-2aff-a0254147eaa6	2027-01-09 08:44:57.008168+00	\N
ee5898f8-b25b-84e9-1585-3de04bb3727d	2027-01-09 08:44:57.388531+00	\N
\.
COPY public.comments (booking_number, request_id, destination, publisher, written_at, text, rating, sentiment, topics) FROM stdin;
1	adult	Cali	bookings	2027-01-09 08:44:43.176+00	The crew was very kind	5	positive	staff
\.
COPY public.consumers (id, queue, checked_at, misses, silent_seconds, slowness) FROM stdin;
123accf1ce9e57db45489a866c2c5cd2	booking-intake.requests	2027-01-09 08:45:29.56949+00	0	0	0
23f7a4533f2aa69d47f765950f86005c	booking-intake.groups	2027-01-09 08:45:29.56949+00	0	0	0
a2a4b365c2180b4ba16a7bc8d93a6763	booking-intake.records	2027-01-09 08:45:29.56949+00	0	0	0
\.
COPY public.customers (email, points, bookings, latest) FROM stdin;
luis@example.com	520	1	{3}
ana@example.com	561	2	{1,2,4}
family@example.com	560	3	{7,6,8}
shop@example.com	520	1	{9}
teo@example.com	0	2	{10,11}
moved@example.com	520	1	{12}
stranded@example.com	500	0	{14}
eva@example.com	524	1	{15}
held@example.com	530	1	{16}
trip@example.com	560	2	{18,19,20,21}
alone@example.com	534	1	{22,23,24}
return@example.com	584	4	{25,27,26,28,29}
late@example.com	580	4	{32,31,33,30}
simon@example.com	541	1	{34}
soren@example.com	520	1	{35}
cart@example.com	536	1	{36}
rebooked@example.com	518	1	{38,39}
agency@example.com	540	2	{0,41}
epoch@example.com	520	1	{20042}
li@example.com	520	1	{20043}
\.
COPY public.destinations (destination, base_fare, tax, pet_tax, revision, time_zone) FROM stdin;
San Andrés	32000000	2560000	5000000	\N	\N
Cartagena	25000000	1250000	4000000	\N	\N
Bogotá	18000000	720000	4000000	\N	\N
Medellín	19000000	760000	4000000	\N	\N
Cali	20000000	800000	4000000	\N	\N
Santa Marta	24000000	1200000	4000000	\N	\N
Leticia	41000000	3280000	6000000	\N	\N
Mompox	41000000	1900	5000000	2	\N
Tenerife	41000000	1900	5000000	\N	Atlantic/Canary
Gdańsk	41000000	1900	5000000	\N	\N
\.
COPY public.drains (queue, drained_at, empty_at, consumers, confirmed_by, retries_due_at) FROM stdin;
booking-intake.changes	2027-01-09 08:44:57.924+00	\N	1	{761f935319719531b63d0eab5eb9979c}	\N
booking-intake.requests	2027-01-09 08:45:26.633+00	\N	1	{761f935319719531b63d0eab5eb9979c}	\N
booking-intake.groups	2027-01-09 08:45:26.685+00	\N	1	{761f935319719531b63d0eab5eb9979c}	\N
booking-intake.records	2027-01-09 08:45:26.728+00	\N	1	{761f935319719531b63d0eab5eb9979c}	\N
\.
COPY public.epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number) FROM stdin;
1799484299787	2027-01-09 08:44:59.787+00	loss	2027-01-09 08:44:59+00	2027-01-09 08:44:59.787+00	22	20042
\.
COPY public.erasures (command, progress, at) FROM stdin;
3b4c0f02-a34c-6b5a-262f-f83012027962	{"record":"de9e5b8afdb6294e1fffe2f2e6cc5037","lastBooking":13,"bookings":1,"upcoming":{"ids":[]},"pending":{"ids":[]},"emptied":["forgotten"],"isFinished":true}	2027-01-09 08:44:44.723006+00
d63d1324-35c8-eab7-74cc-2305d68830b3	{"record":"2b9bdf371722f9f2a8c7c7fb77d20c53","lastBooking":0,"bookings":1,"upcoming":{"ids":[]},"pending":{"ids":[]},"emptied":["client-1"],"isFinished":true,"isAddressShared":true}	2027-01-09 08:44:59.50329+00
\.
COPY public.flights (flight_id, destination, departs_at, seats, seats_taken, revision, cancelled_at, origin, arrives_at, base_fare, tax, sale_ends_at, held_until, pet_tax) FROM stdin;
F1	Cali	2099-01-01 10:00:00+00	3	1	\N	\N	\N	\N	\N	\N	\N	\N	\N
F4	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	\N	\N	\N	\N	\N	\N	\N
F3	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-09 08:44:44.123+00	\N	\N	\N	\N	\N	\N	\N
F5	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-09 08:44:45.422+00	\N	\N	\N	\N	\N	\N	\N
F6	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	Pasto	2099-01-01 11:00:00+00	30000000	\N	2098-12-31 10:00:00+00	2027-01-09 08:59:46.22+00	\N
F7	Cali	2099-01-01 10:00:00+00	9	0	\N	\N	Tenerife	\N	\N	\N	\N	\N	\N
F8	Cali	2099-01-01 10:00:00+00	9	3	\N	\N	Tenerife	\N	30000000	\N	\N	\N	\N
F10	Cali	2099-01-08 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N	\N
F9	Cali	2099-01-01 10:00:00+00	9	2	\N	\N	\N	\N	50000000	\N	\N	\N	\N
F12	Cali	2099-01-02 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N	\N
F13	Cali	2099-01-03 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N	\N
F11	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-09 08:44:54.28+00	\N	\N	\N	\N	\N	\N	\N
F14	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	\N	\N	40000000	2000000	\N	2098-01-01 00:00:00+00	8000000
F15	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-09 08:44:57.95+00	\N	\N	\N	\N	\N	\N	\N
F16	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	\N	\N	\N	\N	\N	\N	\N
\.
COPY public.forgotten (command, at, by, bookings, up_to) FROM stdin;
de9e5b8a-fdb6-294e-1fff-e2f2e6cc5037	2027-01-09 08:44:44.723006+00	guest	1	13
2b9bdf37-1722-f9f2-a8c7-c7fb77d20c53	2027-01-09 08:44:59.50329+00	guest	1	0
\.
COPY public.group_askers (group_id, reply_to, correlation_id, asked_at, ignored) FROM stdin;
family	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABDvAAAAAGtB82U=.nnChPlOJbZ3MboagvgusTw==	b8a5a908-67d9-462b-b562-538d9f37b751	2027-01-09 08:44:41.707949+00	\N
trip	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABWbAAAAAGtB82U=.SOUfCf1Cdf9vvtj1q2XjZA==	a1e9a42a-4a54-463a-8252-f671f9ef258a	2027-01-09 08:44:48.336521+00	\N
exchange c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABYjAAAAAGtB82U=.seZ5MsbeLfrAahLSt57rlw==	cdb69df8-7bd3-4d91-8ec0-ae23d94cb82f	2027-01-09 08:44:48.901049+00	\N
exchange c454584d-7125-45b4-8c5a-f1ed75d12972.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABc4AAAAAGtB82U=.Xto3SDr8d995ut70Cqmx+A==	00cd26a4-a3a7-4461-b9a3-0588e4cd1b48	2027-01-09 08:44:50.264361+00	\N
exchange db2086a5-5458-4367-9566-dfb5b7b275ad.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABfjAAAAAGtB82U=.Z0OdXgDB8wNVPP7uAq8OXQ==	e00764dc-a643-4e4b-a955-60144e93033e	2027-01-09 08:44:50.889228+00	\N
return	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABjVAAAAAGtB82U=.bJ+WHuyO5pExqW4LIzRi0g==	5dbbebd9-71d1-49dd-b3ef-2c52a55a7451	2027-01-09 08:44:51.857066+00	\N
exchange fb83f5a7-4c95-4fda-93bf-093cbdb51611.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABldAAAAAGtB82U=.Da0YNJnVP1ZP+sG7bpytLg==	7139905c-69ec-4337-8529-333b48583930	2027-01-09 08:44:52.724771+00	\N
late	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAABoLAAAAAGtB82U=.enoj9cIj7B1Qg+dPSXwMlg==	c2b0a0e7-fa8e-4913-8ffb-05e47d4daef6	2027-01-09 08:44:53.721005+00	\N
exchange 31d11821-4850-4a7a-9ede-2405bbee34f0.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMzQwODQyNDQAAB2OAAAAAGtB82U=.8wsS5fMmEl850GN9LHZpIg==	679df1e2-b636-4979-9f6d-5902a3ce2c2e	2027-01-09 08:44:58.458766+00	\N
\.
COPY public.groups (group_id, content_hash, members, reads_spellings) FROM stdin;
family	273323076524496856	{6,7,8}	t
exchange c6161ef4-6f58-4464-9bf7-0b61cb607f95.1	0	{20,21}	t
trip	-3804891049595372761	{18,19,20,21}	t
exchange c454584d-7125-45b4-8c5a-f1ed75d12972.1	0	{23}	t
exchange db2086a5-5458-4367-9566-dfb5b7b275ad.1	0	{24}	t
exchange fb83f5a7-4c95-4fda-93bf-093cbdb51611.1	0	{29}	t
return	2774549423928287978	{25,26,27,28,29}	t
late	396206910375377316	{30,31,32,33}	t
exchange 31d11821-4850-4a7a-9ede-2405bbee34f0.1	0	{39}	t
\.
COPY public.heartbeat (beat, at, is_only_row) FROM stdin;
60	2027-01-09 08:45:29.835+00	t
\.
COPY public.held_seats (publisher, hold_id, flight_id, seats, expires_at, base_fare, tax, pet_tax, departs_ms) FROM stdin;
shop-7	open-cart	F14	2	2098-01-01 00:00:00+00	30000000	2000000	7000000	4070944800000
\.
COPY public.hold_uses (publisher, hold_id, flight_id, booking_number) FROM stdin;
shop-7	cart	F6	16
shop-7	open-cart	F14	36
\.
COPY public.holds (publisher, hold_id, content_hash, expires_at, reply) FROM stdin;
shop-7	cart	-4100271353835478270	2027-01-09 08:59:46.22+00	{"ok":true,"expires_at":"2027-01-09T08:59:46.220Z","flights":[{"flight_id":"F6","seats":1,"destination":"Cali","departs_at":"2099-01-01T10:00:00.000Z","base_fare":30000000,"tax":800000,"pet_tax":4000000,"promotion_discount":3000000}]}
shop-7	open-cart	-9088382920294842696	2098-01-01 00:00:00+00	{"ok":true,"expires_at":"2027-01-09T08:59:55.478Z","flights":[{"flight_id":"F14","seats":3,"destination":"Cali","departs_at":"2099-01-01T10:00:00.000Z","base_fare":30000000,"tax":2000000,"pet_tax":7000000,"promotion_discount":3000000}]}
\.
COPY public.inbox (number, queue, properties, body, is_repeat, stored_at, state, subject, behind, not_before, starts, claimed_until, result, publisher, affects, awaits) FROM stdin;
\.
COPY public.installation (currency, is_only_row) FROM stdin;
COP	t
\.
COPY public.leases (queue, term, acquired_at, recent, released_term, lost_consumers) FROM stdin;
booking-intake.changes	1	2027-01-09 08:45:29.463135+00	{}	1	0
booking-intake.aftersales	1	2027-01-09 08:45:29.420381+00	{}	1	0
\.
COPY public.lineage (server_start, history, path, epoch, skipped_changes, is_only_row) FROM stdin;
2027-01-09 08:44:18.941331+00	7728726033846334169/00000001	base/16385/16575	1799484299787	10	t
\.
COPY public.logins (name) FROM stdin;
guest
\.
COPY public.mails (booking_number, at, id, reason, mail) FROM stdin;
\.
COPY public.refused_events (exchange, routing_key, event_id, properties, body, booking_number, stored_at, refused_at) FROM stdin;
\.
COPY public.refused_keys (exchange, routing_key, since, failures, attempted_at) FROM stdin;
\.
COPY public.repeatable_commands (command, field, request_id, arrival, revision, is_superseded, at) FROM stdin;
d848b01a-0cce-87ca-a7dc-37ec2ca0b374	comment	adult	7	\N	f	2027-01-09 08:44:43.176482+00
\.
COPY public.schema_versions (version, applied_at) FROM stdin;
1	2027-01-09 08:44:37.322466+00
2	2027-01-09 08:44:37.322466+00
3	2027-01-09 08:44:37.322466+00
4	2027-01-09 08:44:37.322466+00
5	2027-01-09 08:44:37.322466+00
6	2027-01-09 08:44:37.322466+00
7	2027-01-09 08:44:37.322466+00
8	2027-01-09 08:44:37.322466+00
9	2027-01-09 08:44:37.322466+00
10	2027-01-09 08:44:37.322466+00
11	2027-01-09 08:44:37.322466+00
12	2027-01-09 08:44:37.322466+00
13	2027-01-09 08:44:37.322466+00
14	2027-01-09 08:44:37.322466+00
15	2027-01-09 08:44:37.322466+00
16	2027-01-09 08:44:37.322466+00
17	2027-01-09 08:44:37.322466+00
18	2027-01-09 08:44:37.322466+00
19	2027-01-09 08:44:37.322466+00
20	2027-01-09 08:44:37.322466+00
21	2027-01-09 08:44:37.322466+00
22	2027-01-09 08:44:37.322466+00
23	2027-01-09 08:44:37.322466+00
24	2027-01-09 08:44:37.322466+00
25	2027-01-09 08:44:37.322466+00
26	2027-01-09 08:44:37.322466+00
27	2027-01-09 08:44:37.322466+00
28	2027-01-09 08:44:37.322466+00
29	2027-01-09 08:44:37.322466+00
\.
COPY public.unannounced (event_id, booking_number, since) FROM stdin;
\.
SELECT pg_catalog.setval('public.bookings_number_seq', 20046, true);
SELECT pg_catalog.setval('public.changes_number_seq', 24, true);
SELECT pg_catalog.setval('public.inbox_number_seq', 39, true);
ALTER TABLE ONLY public.announcements
    ADD CONSTRAINT announcements_pkey PRIMARY KEY (first_number);
ALTER TABLE ONLY public.askers
    ADD CONSTRAINT askers_pkey PRIMARY KEY (booking_number, reply_to, correlation_id);
ALTER TABLE ONLY public.booking_changes
    ADD CONSTRAINT booking_changes_pkey PRIMARY KEY (booking_number, change);
ALTER TABLE ONLY public.bookings
    ADD CONSTRAINT bookings_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.bookings
    ADD CONSTRAINT bookings_request_id_key UNIQUE (request_id);
ALTER TABLE ONLY public.changes
    ADD CONSTRAINT changes_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.checkpoints
    ADD CONSTRAINT checkpoints_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY public.commands
    ADD CONSTRAINT commands_pkey PRIMARY KEY (command);
ALTER TABLE ONLY public.comments
    ADD CONSTRAINT comments_pkey PRIMARY KEY (booking_number);
ALTER TABLE ONLY public.consumers
    ADD CONSTRAINT consumers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_pkey PRIMARY KEY (email);
ALTER TABLE ONLY public.destinations
    ADD CONSTRAINT destinations_pkey PRIMARY KEY (destination);
ALTER TABLE ONLY public.drains
    ADD CONSTRAINT drains_pkey PRIMARY KEY (queue);
ALTER TABLE ONLY public.epochs
    ADD CONSTRAINT epochs_pkey PRIMARY KEY (epoch);
ALTER TABLE ONLY public.erasures
    ADD CONSTRAINT erasures_pkey PRIMARY KEY (command);
ALTER TABLE ONLY public.flights
    ADD CONSTRAINT flights_pkey PRIMARY KEY (flight_id);
ALTER TABLE ONLY public.forgotten
    ADD CONSTRAINT forgotten_pkey PRIMARY KEY (command);
ALTER TABLE ONLY public.group_askers
    ADD CONSTRAINT group_askers_pkey PRIMARY KEY (group_id, reply_to, correlation_id);
ALTER TABLE ONLY public.groups
    ADD CONSTRAINT groups_pkey PRIMARY KEY (group_id);
ALTER TABLE ONLY public.heartbeat
    ADD CONSTRAINT heartbeat_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY public.held_seats
    ADD CONSTRAINT held_seats_pkey PRIMARY KEY (hold_id, publisher, flight_id);
ALTER TABLE ONLY public.hold_uses
    ADD CONSTRAINT hold_uses_pkey PRIMARY KEY (hold_id, publisher, flight_id, booking_number);
ALTER TABLE ONLY public.holds
    ADD CONSTRAINT holds_pkey PRIMARY KEY (hold_id, publisher);
ALTER TABLE ONLY public.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (number);
ALTER TABLE ONLY public.installation
    ADD CONSTRAINT installation_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY public.leases
    ADD CONSTRAINT leases_pkey PRIMARY KEY (queue);
ALTER TABLE ONLY public.lineage
    ADD CONSTRAINT lineage_pkey PRIMARY KEY (is_only_row);
ALTER TABLE ONLY public.logins
    ADD CONSTRAINT logins_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.mails
    ADD CONSTRAINT mails_pkey PRIMARY KEY (booking_number, id, reason);
ALTER TABLE ONLY public.refused_events
    ADD CONSTRAINT refused_events_pkey PRIMARY KEY (exchange, routing_key, event_id);
ALTER TABLE ONLY public.refused_keys
    ADD CONSTRAINT refused_keys_pkey PRIMARY KEY (exchange, routing_key);
ALTER TABLE ONLY public.repeatable_commands
    ADD CONSTRAINT repeatable_commands_pkey PRIMARY KEY (command, field);
ALTER TABLE ONLY public.schema_versions
    ADD CONSTRAINT schema_versions_pkey PRIMARY KEY (version);
ALTER TABLE ONLY public.unannounced
    ADD CONSTRAINT unannounced_pkey PRIMARY KEY (event_id);
CREATE INDEX booking_changes_unannounced ON public.booking_changes USING btree (changed_at) WHERE (event IS NOT NULL);
CREATE INDEX bookings_by_refund ON public.bookings USING btree (cancelled_at, number) WHERE (cancelled_at IS NOT NULL);
CREATE INDEX bookings_by_sale ON public.bookings USING btree (settled_at, number) WHERE (total_price IS NOT NULL);
CREATE INDEX bookings_of_addresses ON public.bookings USING btree (hashtextextended(lower(regexp_replace((email COLLATE "C"), '[^!-~]'::text, ''::text, 'g'::text)), (0)::bigint), number);
CREATE INDEX bookings_of_flights ON public.bookings USING btree (flight_id, number) WHERE (flight_id IS NOT NULL);
CREATE INDEX bookings_with_numeric_ids ON public.bookings USING btree (number) WHERE (request_id ~ '^[0-9]+$'::text);
CREATE INDEX changes_of_cancelled_flights ON public.booking_changes USING btree ((((details -> 'before'::text) ->> 'flight_id'::text)), booking_number) WHERE (reason = 'flight_cancelled'::text);
CREATE INDEX changes_of_subject ON public.changes USING btree (subject, number);
CREATE INDEX commands_at ON public.commands USING btree (at);
CREATE INDEX commands_of_bookings ON public.commands USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX comments_time ON public.comments USING btree (written_at, booking_number);
CREATE INDEX erasures_at ON public.erasures USING btree (at);
CREATE INDEX flights_by_departure ON public.flights USING btree (departs_at, flight_id);
CREATE INDEX flights_by_destination ON public.flights USING btree (destination, departs_at, flight_id);
CREATE INDEX flights_by_origin ON public.flights USING btree (origin, departs_at, flight_id) WHERE (origin IS NOT NULL);
CREATE INDEX flights_by_route ON public.flights USING btree (origin, destination, departs_at, flight_id) WHERE (origin IS NOT NULL);
CREATE INDEX groups_with_numeric_ids ON public.groups USING btree (group_id) WHERE (group_id ~ '^[0-9]+$'::text);
CREATE INDEX held_seats_of_flights ON public.held_seats USING btree (flight_id, expires_at) WHERE (seats > 0);
CREATE INDEX held_seats_of_publishers ON public.held_seats USING btree (publisher, expires_at) WHERE (seats > 0);
CREATE INDEX holds_by_expiry ON public.holds USING btree (expires_at);
CREATE INDEX inbox_active ON public.inbox USING btree (number) WHERE (state = ANY (ARRAY['due'::text, 'done'::text]));
CREATE INDEX inbox_affected ON public.inbox USING gin (COALESCE(affects, '{}'::text[])) WITH (fastupdate=off) WHERE (COALESCE(affects, '{}'::text[]) <> '{}'::text[]);
CREATE INDEX inbox_affecting ON public.inbox USING btree (number) WHERE (affects IS NOT NULL);
CREATE INDEX inbox_followers ON public.inbox USING btree (behind) WHERE (state = 'predecessor'::text);
CREATE INDEX inbox_subjects ON public.inbox USING btree (subject, number) WHERE (subject IS NOT NULL);
CREATE INDEX inbox_turns ON public.inbox USING btree (publisher, number) WHERE ((state = ANY (ARRAY['due'::text, 'done'::text])) OR (publisher = ''::text));
CREATE INDEX inbox_waiting ON public.inbox USING btree (number) WHERE (state <> ALL (ARRAY['due'::text, 'done'::text]));
CREATE INDEX refused_events_by_age ON public.refused_events USING btree (stored_at);
CREATE INDEX refused_events_in_turn ON public.refused_events USING btree (exchange, routing_key, refused_at);
CREATE INDEX refused_events_of_bookings ON public.refused_events USING btree (booking_number) WHERE (booking_number IS NOT NULL);
CREATE INDEX repeatable_commands_at ON public.repeatable_commands USING btree (at);
CREATE INDEX repeatable_commands_of_bookings ON public.repeatable_commands USING btree (request_id, field, is_superseded);
ALTER TABLE ONLY public.hold_uses
    ADD CONSTRAINT hold_uses_hold_id_publisher_fkey FOREIGN KEY (hold_id, publisher) REFERENCES public.holds(hold_id, publisher) ON DELETE CASCADE;

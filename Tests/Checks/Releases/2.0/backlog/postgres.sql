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
1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAEvkAAAAAa0Hztg==.rLRbeq1jVlUv5yrV1eBatw==	818dcca1-d03e-486c-9f00-3a08c7c10335	2027-01-09 08:46:08.556061+00
2	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAEwoAAAAAa0Hztg==.1cPPRW+9LU5T9p70cTAm8Q==	96500560-7c53-4af7-a924-d72419ee340e	2027-01-09 08:46:08.905594+00
5	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAEywAAAAAa0Hztg==.314Dj9h3AH1uQQOPTUYq5A==	c3d16cd7-3502-4b3f-be6e-7cf65cba1d58	2027-01-09 08:46:09.565524+00
6	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE0MAAAAAa0Hztg==.glw56b1/3m02ZU5Mvovgyw==	e04c58e1-a196-4997-9b14-2415d430b3bb	2027-01-09 08:46:09.841089+00
7	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE1gAAAAAa0Hztg==.eTWA7eSlSTYxU6DFlH6ILA==	6a1c980a-42a2-4c2b-886d-e26b0eabab32	2027-01-09 08:46:10.063537+00
8	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE3cAAAAAa0Hztg==.iuJjlpSiJUiRBWCU+GaKKQ==	2eab261c-bb63-4035-a663-4aec684c54bc	2027-01-09 08:46:10.324984+00
9	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE4gAAAAAa0Hztg==.zGFI2DEBvl8KgjixXRI/kQ==	e12f463c-fd59-45ed-a420-94b6e46bda31	2027-01-09 08:46:10.554125+00
10	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE5kAAAAAa0Hztg==.ayOFrMZv5V6w0OPnQcp05w==	b8a8a761-c97f-4d9d-adba-41d194dd7084	2027-01-09 08:46:10.799506+00
11	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE6oAAAAAa0Hztg==.ELef1VSGZmjCMa69bz6tMA==	c0ca9951-dad7-4f44-8bfc-697420d529cc	2027-01-09 08:46:11.13599+00
12	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE8UAAAAAa0Hztg==.NrtTYpEH1FIeTTTCF4xOsA==	15014fe1-e43f-48cd-8cac-594f3d3e657c	2027-01-09 08:46:11.372715+00
13	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE9YAAAAAa0Hztg==.qcUle8ZQ/xOlqS22VkRFeA==	64707bd0-789d-42fc-8171-f5e7aaba8674	2027-01-09 08:46:11.635438+00
14	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAE+cAAAAAa0Hztg==.i5Ur0ZxX4h8D0Vfyj6UhvQ==	010823d9-bf06-4b1d-b988-113225b0a1f0	2027-01-09 08:46:11.853312+00
17	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAFpQAAAAAa0Hztg==.Lc4A9mtzcTFfyjKUY4uKoQ==	9ccc6377-0e6f-4e5d-849d-60a36bdac3d7	2027-01-09 08:46:14.993704+00
18	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAFuAAAAAAa0Hztg==.LWX4zUDm0ly7ZuyBh5zcpg==	5078f446-2575-4ebf-9f83-6996ca11ee4b	2027-01-09 08:46:15.63581+00
22	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAAF5MAAAAAa0Hztg==.3xRcmE5ZhW0Ij7JAKV8BIg==	7b19ad2e-3906-4a59-9018-f6e12a767d42	2027-01-09 08:46:16.973921+00
25	amq.rabbitmq.reply-to.g1h2AA5yZXBseUAzNjgyODY3NgAALqMAAAAAa0Hztg==.T9ZRHgE1goiOOi6DFYTL4Q==	8c8c8c3b-0d5e-4482-a959-567a99eefe73	2027-01-09 08:46:26.794877+00
\.
COPY public.booking_changes (booking_number, change, changed_at, event, by, reason, details, epoch, origin, arrives_ms) FROM stdin;
11	1	2027-01-09 08:46:28.159+00	\N	unknown (unverified)	requested	{"after": {"flight_id": "B3", "departs_at": "2099-02-01T10:00:00.000Z"}, "before": {"flight_id": "B1", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
\.
COPY public.bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, base_fare, tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking, cancel_requested, has_askers, status, passenger_name, email, customer, destination, flight_id, reason, problems, is_record, publisher, group_id, revision, confirmed_as, name_revision, email_revision, flight_revision, reads_spellings, erased_at, erased_by, confirmed_departure, cancelled_departure, cancelled_by, accepted_epoch, settled_epoch, cancelled_epoch, expires_ms, phone, language, phone_revision, language_revision, current_total, is_unmailed, moved_from, confirmed_schedule, cancelled_schedule, held_departure_ms, promised_total, replaces, replaced_by, exchange_id, trip_start, requested_by) FROM stdin;
1	letter	-8963365561969346505	2027-01-09 08:46:08.556+00	2027-01-09 08:46:08.62+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	letter@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
2	letter-resend	-1163681719135329288	2027-01-09 08:46:08.906+00	2027-01-09 08:46:08.925+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	letter-resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
4	letter-group.2	-4718767232271652695	2027-01-09 08:46:09.273+00	2027-01-09 08:46:09.32+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	letter-group.2@example.com	\N	Leticia	B1	\N	\N	f	unknown	letter-group	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	\N
3	letter-group.1	1373815556409793080	2027-01-09 08:46:09.273+00	2027-01-09 08:46:09.32+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	letter-group.1@example.com	\N	Leticia	B1	\N	\N	f	unknown	letter-group	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	\N
5	cancel	1666588295737394801	2027-01-09 08:46:09.566+00	2027-01-09 08:46:09.585+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
6	change	-7990769832606460297	2027-01-09 08:46:09.841+00	2027-01-09 08:46:09.858+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	change@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
7	resend	1973445464350137072	2027-01-09 08:46:10.064+00	2027-01-09 08:46:10.09+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
8	comment	8523353197776721107	2027-01-09 08:46:10.325+00	2027-01-09 08:46:10.361+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	comment@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
9	retry-cancel	-4448686506732627486	2027-01-09 08:46:10.554+00	2027-01-09 08:46:10.586+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	retry-cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
12	event-resend	-6524223063480927103	2027-01-09 08:46:11.373+00	2027-01-09 08:46:11.393+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event-resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
14	named	-7650396395637620167	2027-01-09 08:46:11.853+00	2027-01-09 08:46:11.878+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	named@example.com	\N	Leticia	B1	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
15	group-cancel.1	5537940847822325658	2027-01-09 08:46:12.22+00	2027-01-09 08:46:12.265+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	group-cancel.1@example.com	\N	Leticia	B1	\N	\N	f	unknown	group-cancel	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	\N
17	lost	-4752598102157574350	2027-01-09 08:46:14.994+00	2027-01-09 08:46:15.014+00	2027-01-09 08:46:15.27+00	30000000	2000000	0	3000000	29000000	529	9	f	t	t	f	t	cancelled	Ana Gómez	lost@example.com	\N	Cartagena	C2	flight_cancelled	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N	guest
18	erased	4356930920503713533	2027-01-09 08:46:15.636+00	2027-01-09 08:46:15.652+00	\N	30000000	2000000	0	0	32000000	532	9	f	f	t	f	t	confirmed	Ana Gómez	erased@example.com	\N	Cartagena	C3	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
10	event-cancel	-2499167388153292428	2027-01-09 08:46:10.8+00	2027-01-09 08:46:10.829+00	2027-01-09 08:46:27.12+00	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	cancelled	Ana Gómez	event-cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N	guest
11	event-change	6342797184120243734	2027-01-09 08:46:11.136+00	2027-01-09 08:46:11.166+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event-change@example.com	\N	Leticia	B3	\N	\N	f	bookings	\N	\N	{"email": "event-change@example.com", "language": null, "flight_id": "B1", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
13	executed	-4358036653026404984	2027-01-09 08:46:11.635+00	2027-01-09 08:46:11.655+00	2027-01-09 08:46:31.891+00	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	cancelled	Ana Gómez	executed@example.com	\N	Leticia	B1	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	shop-7	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N	guest
16	group-cancel.2	-6356310519640134153	2027-01-09 08:46:12.22+00	2027-01-09 08:46:12.265+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	group-cancel.2@example.com	\N	Leticia	B1	\N	\N	f	unknown	group-cancel	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	\N
21	retry-price	7870563713362078816	2027-01-09 08:46:16.711+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	f	f	pending	Luis Gómez	retry-price@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
22	deferred	-8216121945389818622	2027-01-09 08:46:16.974+00	2027-01-09 08:46:16.998+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	deferred@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
24	retry-promotion	8519560864745260944	2027-01-09 08:46:21.305+00	\N	\N	40000000	2000000	8000000	\N	\N	\N	9	t	t	\N	f	f	pending	Luis Gómez	retry-promotion@example.com	\N	Cartagena	C1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
25	event	-6181809316217927204	2027-01-09 08:46:26.795+00	2027-01-09 08:46:26.813+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N	guest
26	unpriced	-1737725001254384807	2027-01-09 08:46:28.723+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	f	f	pending	Luis Gómez	unpriced@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
28	unpriced-promotion	-1527332100732694805	2027-01-09 08:46:29.676+00	\N	\N	40000000	2000000	8000000	\N	\N	\N	9	t	t	\N	f	f	pending	Luis Gómez	unpriced-promotion@example.com	\N	Cartagena	C1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
29	unpriced-held	2658132520984579296	2027-01-09 08:46:29.971+00	\N	\N	30000000	2000000	7000000	\N	\N	\N	9	t	t	\N	f	f	pending	Luis Gómez	unpriced-held@example.com	\N	Cartagena	C1	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000	36000000	\N	\N	\N	\N	\N
27	unpriced-cancel	-8849666718608441453	2027-01-09 08:46:28.939+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	t	f	pending	Luis Gómez	unpriced-cancel@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	unknown (unverified)	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
\.
COPY public.changes (number, subject, at, by, before, after) FROM stdin;
1	flight B1	2027-01-09 08:46:02.298+00	guest	\N	{"seats": 50, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Leticia"}
2	flight B2	2027-01-09 08:46:02.755+00	guest	\N	{"seats": 50, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Leticia"}
3	flight C1	2027-01-09 08:46:13.416+00	guest	\N	{"tax": 2000000, "seats": 50, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cartagena"}
4	flight C2	2027-01-09 08:46:13.78+00	guest	\N	{"tax": 2000000, "seats": 50, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cartagena"}
5	flight C3	2027-01-09 08:46:14.042+00	guest	\N	{"tax": 2000000, "seats": 50, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cartagena"}
6	flight C1	2027-01-09 08:46:14.8+00	guest	{"tax": 2000000, "seats": 50, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cartagena"}	{"tax": 2000000, "seats": 50, "pet_tax": 8000000, "base_fare": 40000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cartagena"}
7	flight C2	2027-01-09 08:46:15.27+00	guest	{"tax": 2000000, "seats": 50, "pet_tax": 7000000, "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
8	flight B3	2027-01-09 08:46:27.869+00	guest	\N	{"seats": 50, "departs_at": "2099-02-01T10:00:00.000Z", "destination": "Leticia"}
\.
COPY public.checkpoints (number, made_at, pending, is_only_row) FROM stdin;
24	2027-01-09 08:46:25.529+00	0	t
\.
COPY public.commands (command, at, request_id) FROM stdin;
1b70a027-82d2-18b3-53e0-e1c8fdea35cf	2027-01-09 08:46:02.298457+00	\N
6a7395b2-b491-5736-66e7-1d4e5483e980	2027-01-09 08:46:02.755082+00	\N
16c884d5-6231-cafe-ccc1-fc0966055edc	2027-01-09 08:46:13.415799+00	\N
e596ecd4-c900-4437-764a-0a72d4284223	2027-01-09 08:46:13.780162+00	\N
d9f0dcbe-ad7f-f32d-6aaa-336166733e3d	2027-01-09 08:46:14.041713+00	\N
1846b2ef-a8fe-a219-ccfa-b7bab4bd4168	2027-01-09 08:46:14.799759+00	\N
83608dc2-d4b4-7595-6aa6-e21583f37821	2027-01-09 08:46:27.481456+00	\N
5bd28ab5-67fc-6a13-0e0c-732874896e04	2027-01-09 08:46:27.86878+00	\N
10503071-3c4b-1332-81b0-074458d3edce	2027-01-09 08:46:28.159355+00	\N
\.
COPY public.comments (booking_number, request_id, destination, publisher, written_at, text, rating, sentiment, topics) FROM stdin;
\.
COPY public.consumers (id, queue, checked_at, misses, silent_seconds, slowness) FROM stdin;
7e1b5d17e8d79431fa9aa38dcf6c2f52	booking-intake.requests	2027-01-09 08:46:27.38658+00	0	0	0
5d0075aeec3002356545f8041f56e507	booking-intake.groups	2027-01-09 08:46:27.38658+00	0	0	0
4dc52608d2672a4c5bb3e4756913ee29	booking-intake.records	2027-01-09 08:46:27.38658+00	0	0	0
\.
COPY public.customers (email, points, bookings, latest) FROM stdin;
letter@example.com	544	1	{1}
letter-resend@example.com	544	1	{2}
letter-group.1@example.com	544	1	{3}
letter-group.2@example.com	544	1	{4}
cancel@example.com	544	1	{5}
change@example.com	544	1	{6}
resend@example.com	544	1	{7}
comment@example.com	544	1	{8}
retry-cancel@example.com	544	1	{9}
event-change@example.com	544	1	{11}
event-resend@example.com	544	1	{12}
named@example.com	544	1	{14}
group-cancel.1@example.com	544	1	{15}
group-cancel.2@example.com	544	1	{16}
lost@example.com	500	0	{17}
erased@example.com	532	1	{18}
deferred@example.com	544	1	{22}
event@example.com	544	1	{25}
event-cancel@example.com	500	0	{10}
executed@example.com	500	0	{13}
\.
COPY public.destinations (destination, base_fare, tax, pet_tax, revision, time_zone) FROM stdin;
San Andrés	32000000	2560000	5000000	\N	\N
Cartagena	25000000	1250000	4000000	\N	\N
Bogotá	18000000	720000	4000000	\N	\N
Medellín	19000000	760000	4000000	\N	\N
Cali	20000000	800000	4000000	\N	\N
Santa Marta	24000000	1200000	4000000	\N	\N
Leticia	41000000	3280000	6000000	\N	\N
\.
COPY public.drains (queue, drained_at, empty_at, consumers, confirmed_by, retries_due_at) FROM stdin;
booking-intake.groups	2027-01-09 08:46:07.695+00	\N	1	{2defa6b5c836092ea00854413ae06d7e}	\N
booking-intake.records	2027-01-09 08:46:07.744+00	\N	1	{2defa6b5c836092ea00854413ae06d7e}	\N
booking-intake.changes	2027-01-09 08:46:15.24+00	\N	1	{2defa6b5c836092ea00854413ae06d7e}	\N
booking-intake.requests	2027-01-09 08:46:07.671+00	\N	1	{2defa6b5c836092ea00854413ae06d7e}	2027-01-09 08:46:25.138+00
\.
COPY public.epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number) FROM stdin;
\.
COPY public.erasures (command, progress, at) FROM stdin;
\.
COPY public.flights (flight_id, destination, departs_at, seats, seats_taken, revision, cancelled_at, origin, arrives_at, base_fare, tax, sale_ends_at, held_until, pet_tax) FROM stdin;
C2	Cartagena	2099-01-01 10:00:00+00	0	0	\N	2027-01-09 08:46:15.27+00	\N	\N	30000000	2000000	\N	\N	7000000
C3	Cartagena	2099-01-01 10:00:00+00	50	1	\N	\N	\N	\N	30000000	2000000	\N	\N	7000000
B2	Leticia	2099-01-01 10:00:00+00	50	0	\N	\N	\N	\N	\N	\N	\N	2098-01-01 00:00:00+00	\N
B3	Leticia	2099-02-01 10:00:00+00	50	1	\N	\N	\N	\N	\N	\N	\N	\N	\N
C1	Cartagena	2099-01-01 10:00:00+00	50	3	\N	\N	\N	\N	40000000	2000000	\N	2098-01-01 00:00:00+00	8000000
B1	Leticia	2099-01-01 10:00:00+00	50	18	\N	\N	\N	\N	\N	\N	\N	\N	\N
\.
COPY public.forgotten (command, at, by, bookings, up_to) FROM stdin;
\.
COPY public.group_askers (group_id, reply_to, correlation_id, asked_at, ignored) FROM stdin;
\.
COPY public.groups (group_id, content_hash, members, reads_spellings) FROM stdin;
letter-group	-4617726945245114124	{3,4}	t
group-cancel	-3664882676802744725	{15,16}	t
\.
COPY public.heartbeat (beat, at, is_only_row) FROM stdin;
31	2027-01-09 08:46:31.468+00	t
\.
COPY public.held_seats (publisher, hold_id, flight_id, seats, expires_at, base_fare, tax, pet_tax, departs_ms) FROM stdin;
shop-7	released	B2	5	2098-01-01 00:00:00+00	41000000	3280000	6000000	4070944800000
shop-7	cheap	C1	2	2098-01-01 00:00:00+00	30000000	2000000	7000000	4070944800000
\.
COPY public.hold_uses (publisher, hold_id, flight_id, booking_number) FROM stdin;
shop-7	cheap	C1	29
\.
COPY public.holds (publisher, hold_id, content_hash, expires_at, reply) FROM stdin;
shop-7	released	2232916922794676301	2098-01-01 00:00:00+00	{"ok":true,"expires_at":"2027-01-09T09:16:12.545Z","flights":[{"flight_id":"B2","seats":5,"destination":"Leticia","departs_at":"2099-01-01T10:00:00.000Z","base_fare":41000000,"tax":3280000,"pet_tax":6000000,"promotion_discount":4100000}]}
shop-7	cheap	-3146819833031809957	2098-01-01 00:00:00+00	{"ok":true,"expires_at":"2027-01-09T09:16:14.258Z","flights":[{"flight_id":"C1","seats":3,"destination":"Cartagena","departs_at":"2099-01-01T10:00:00.000Z","base_fare":30000000,"tax":2000000,"pet_tax":7000000,"promotion_discount":3000000}]}
\.
COPY public.inbox (number, queue, properties, body, is_repeat, stored_at, state, subject, behind, not_before, starts, claimed_until, result, publisher, affects, awaits) FROM stdin;
18	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAEcRY2FyYW1lbG8tZXhjaGFuZ2VTAAAACGJvb2tpbmdzFGNhcmFtZWxvLXJvdXRpbmcta2V5UwAAAA5ib29raW5nLmNoYW5nZQIGc2Vjb25kAAAAAGtB8+YOYm9va2luZy5jaGFuZ2UHdW5rbm93bg==	eyJyZXF1ZXN0X2lkIjogInVucHJpY2VkIiwgInBhc3Nlbmdlcl9uYW1lIjogIlNlY29uZCBOYW1lIn0=	f	2027-01-09 08:46:30.813+00	predecessor	booking unpriced	17	\N	0	\N	\N	unknown	\N	\N
17	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAEcRY2FyYW1lbG8tZXhjaGFuZ2VTAAAACGJvb2tpbmdzFGNhcmFtZWxvLXJvdXRpbmcta2V5UwAAAA5ib29raW5nLmNoYW5nZQIFZmlyc3QAAAAAa0Hz5g5ib29raW5nLmNoYW5nZQd1bmtub3du	eyJyZXF1ZXN0X2lkIjogInVucHJpY2VkIiwgInBhc3Nlbmdlcl9uYW1lIjogIkZpcnN0IE5hbWUifQ==	f	2027-01-09 08:46:30.574+00	outcome	booking unpriced	\N	\N	0	\N	\N	unknown	\N	booking unpriced
21	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAEcRY2FyYW1lbG8tZXhjaGFuZ2VTAAAACGJvb2tpbmdzFGNhcmFtZWxvLXJvdXRpbmcta2V5UwAAAA5ib29raW5nLmNhbmNlbAIgY2VhOGVhNjI3ZGRhYTZiOGFmZjA0N2Q3NGJmNzQ0OWIAAAAAa0Hz5w5ib29raW5nLmNhbmNlbAd1bmtub3du	eyJyZXF1ZXN0X2lkIjogIm92ZXJ0YWtlbiJ9	f	2027-01-09 08:46:31.525+00	request	booking overtaken	\N	2027-01-09 08:46:35.125+00	0	\N	\N	unknown	\N	booking overtaken
20	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAVMRY2FyYW1lbG8tYXR0ZW1wdHNsAAAAAAAAAAIUY2FyYW1lbG8tZmlyc3QtZXJyb3JTAAAALFBvc3RncmVTUUw6IGEgcGFzc2luZyBmYXVsdCAoU1FMU1RBVEUgUDAwMDEpEmNhcmFtZWxvLWZhaWxlZC1hdFMAAAAYMjAyNy0wMS0wOVQwODo0NjozMS41NDNaGGNhcmFtZWxvLWZpcnN0LWZhaWxlZC1hdFMAAAAYMjAyNy0wMS0wOVQwODo0NjozMS4zNjJaFGNhcmFtZWxvLXJvdXRpbmcta2V5UwAAAA5ib29raW5nLmNhbmNlbBNjYXJhbWVsby1sYXN0LWVycm9yUwAAACxQb3N0Z3JlU1FMOiBhIHBhc3NpbmcgZmF1bHQgKFNRTFNUQVRFIFAwMDAxKRFjYXJhbWVsby1leGNoYW5nZVMAAAAIYm9va2luZ3MCIGIyZmRmOWE3NDRlYzFlMmQ0N2RlNGNmZDg4MTkzM2RmAAAAAGtB8+cOYm9va2luZy5jYW5jZWwHdW5rbm93bg==	eyJyZXF1ZXN0X2lkIjogInJldHJ5LWNhbmNlbCJ9	f	2027-01-09 08:46:31.328+00	retry	booking retry-cancel	\N	2027-01-09 08:46:32.041+00	0	\N	\N	unknown	\N	\N
22	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAE4RY2FyYW1lbG8tZXhjaGFuZ2VTAAAACGJvb2tpbmdzFGNhcmFtZWxvLXJvdXRpbmcta2V5UwAAABVib29raW5nLmNhbmNlbC5zaG9wLTcCCGV4ZWN1dGVkAAAAAGtB8+cVYm9va2luZy5jYW5jZWwuc2hvcC03B3Vua25vd24=	eyJyZXF1ZXN0X2lkIjogImV4ZWN1dGVkIn0=	f	2027-01-09 08:46:31.869+00	done	booking executed	\N	\N	1	2027-01-09 08:46:33.899304+00	{"reply":{"ok":true},"isHarmless":false,"settled":[13],"changes":[]}	shop-7	\N	\N
\.
COPY public.installation (currency, is_only_row) FROM stdin;
COP	t
\.
COPY public.leases (queue, term, acquired_at, recent, released_term, lost_consumers) FROM stdin;
booking-intake.changes	1	2027-01-09 08:46:31.101428+00	{}	\N	\N
booking-intake.aftersales	1	2027-01-09 08:46:31.11873+00	{8902246845965132826,-5827843433183915580,6192114284997361396,7078010999450310273,-8279945062847037098,3090856849758325791}	\N	\N
\.
COPY public.lineage (server_start, history, path, epoch, skipped_changes, is_only_row) FROM stdin;
2027-01-09 08:45:39.792994+00	7728726382196531155/00000001	base/16385/16575	\N	0	t
\.
COPY public.logins (name) FROM stdin;
guest
shop-7
\.
COPY public.mails (booking_number, at, id, reason, mail) FROM stdin;
1	2027-01-09 08:46:08.873+00	letter.confirmed		confirmed
2	2027-01-09 08:46:09.096+00	letter-resend.confirmed		confirmed
3	2027-01-09 08:46:09.483+00	letter-group.1.confirmed		confirmed
4	2027-01-09 08:46:09.522+00	letter-group.2.confirmed		confirmed
5	2027-01-09 08:46:09.724+00	cancel.confirmed		confirmed
6	2027-01-09 08:46:09.977+00	change.confirmed		confirmed
7	2027-01-09 08:46:10.23+00	resend.confirmed		confirmed
8	2027-01-09 08:46:10.517+00	comment.confirmed		confirmed
9	2027-01-09 08:46:10.731+00	retry-cancel.confirmed		confirmed
10	2027-01-09 08:46:10.975+00	event-cancel.confirmed		confirmed
11	2027-01-09 08:46:11.302+00	event-change.confirmed		confirmed
12	2027-01-09 08:46:11.521+00	event-resend.confirmed		confirmed
13	2027-01-09 08:46:11.813+00	executed.confirmed		confirmed
14	2027-01-09 08:46:12.019+00	named.confirmed		confirmed
15	2027-01-09 08:46:12.501+00	group-cancel.1.confirmed		confirmed
16	2027-01-09 08:46:12.453+00	group-cancel.2.confirmed		confirmed
17	2027-01-09 08:46:15.183+00	lost.confirmed		confirmed
17	2027-01-09 08:46:15.439+00	lost.cancelled		cancelled
18	2027-01-09 08:46:15.793+00	erased.confirmed		confirmed
22	2027-01-09 08:46:17.07+00	deferred.confirmed	put_off	confirmed
\.
COPY public.refused_events (exchange, routing_key, event_id, properties, body, booking_number, stored_at, refused_at) FROM stdin;
\.
COPY public.refused_keys (exchange, routing_key, since, failures, attempted_at) FROM stdin;
\.
COPY public.repeatable_commands (command, field, request_id, arrival, revision, is_superseded, at) FROM stdin;
cd6857bf-3ecd-a401-c6d2-1702238ab8a8	mail	letter-resend	7	\N	f	2027-01-09 08:46:07.80343+00
\.
COPY public.schema_versions (version, applied_at) FROM stdin;
1	2027-01-09 08:45:59.809528+00
2	2027-01-09 08:45:59.809528+00
3	2027-01-09 08:45:59.809528+00
4	2027-01-09 08:45:59.809528+00
5	2027-01-09 08:45:59.809528+00
6	2027-01-09 08:45:59.809528+00
7	2027-01-09 08:45:59.809528+00
8	2027-01-09 08:45:59.809528+00
9	2027-01-09 08:45:59.809528+00
10	2027-01-09 08:45:59.809528+00
11	2027-01-09 08:45:59.809528+00
12	2027-01-09 08:45:59.809528+00
13	2027-01-09 08:45:59.809528+00
14	2027-01-09 08:45:59.809528+00
15	2027-01-09 08:45:59.809528+00
16	2027-01-09 08:45:59.809528+00
17	2027-01-09 08:45:59.809528+00
18	2027-01-09 08:45:59.809528+00
19	2027-01-09 08:45:59.809528+00
20	2027-01-09 08:45:59.809528+00
21	2027-01-09 08:45:59.809528+00
22	2027-01-09 08:45:59.809528+00
23	2027-01-09 08:45:59.809528+00
24	2027-01-09 08:45:59.809528+00
25	2027-01-09 08:45:59.809528+00
26	2027-01-09 08:45:59.809528+00
27	2027-01-09 08:45:59.809528+00
28	2027-01-09 08:45:59.809528+00
29	2027-01-09 08:45:59.809528+00
\.
COPY public.unannounced (event_id, booking_number, since) FROM stdin;
\.
SELECT pg_catalog.setval('public.bookings_number_seq', 29, true);
SELECT pg_catalog.setval('public.changes_number_seq', 8, true);
SELECT pg_catalog.setval('public.inbox_number_seq', 22, true);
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

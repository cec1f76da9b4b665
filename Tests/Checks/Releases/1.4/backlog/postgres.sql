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
    confirmed_by text[] NOT NULL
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
1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEDUAAAAAazzPYw==.zYj2OVKT1MZPbq2nDNGTcQ==	ef972049-fdc0-47da-8fde-3ce2c16d4349	2027-01-05 11:09:42.268076+00
2	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEEYAAAAAazzPYw==.ThRxVSLJzEOi1JFotH4bSw==	b63f264b-881d-4325-ba99-2e156b53f7b1	2027-01-05 11:09:42.536461+00
5	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEGgAAAAAazzPYw==.jABbyC26VwxiHS2x6KtJYw==	c3192eee-138e-4c6f-a30e-96ebfc0f5f60	2027-01-05 11:09:43.370963+00
6	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEJsAAAAAazzPYw==.MuZhiHOdzvJ/HRpOVzF+Zg==	52fc7ae0-4c79-4029-96bd-cd7987db14ce	2027-01-05 11:09:43.656459+00
7	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEPQAAAAAazzPYw==.BIaMf3vucHGmYPfTdkxlIw==	d4257094-405c-4fa5-b266-55d3fee636ba	2027-01-05 11:09:43.945915+00
8	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEUEAAAAAazzPYw==.gbh0/N1bavx1zwEd31ge1Q==	148e9579-d7be-4915-baa9-5d35cfc01c34	2027-01-05 11:09:44.275305+00
9	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEXoAAAAAazzPYw==.hd1s+cLHxLV8VkSECSXFzQ==	8c7a35bc-e8be-4582-a59d-4a1877d26301	2027-01-05 11:09:44.554615+00
10	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEbsAAAAAazzPYw==.C03Cu3foI0N4P0xrnvjNrg==	e4c655fc-ffc2-4ff2-96f4-ca67fe1279ff	2027-01-05 11:09:44.814832+00
11	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEfQAAAAAazzPYw==.xFtWb8yyINcNhYlanZPbUw==	1323930e-2fb5-44e1-ab40-e2fc217ede7c	2027-01-05 11:09:45.116949+00
12	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEgUAAAAAazzPYw==.JcFHz+wrnkUaJYYJgSM40A==	fc5b43e4-c170-421b-9c33-61ace4f18c69	2027-01-05 11:09:45.405971+00
13	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEhYAAAAAazzPYw==.lS22fNWaNkK4T/E9XiJy3w==	12206aa7-9f79-43d7-bfab-08fd4b1b677c	2027-01-05 11:09:45.654014+00
14	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAEisAAAAAazzPYw==.7PxNH/UZkMPD+AJkQG3J8A==	2565173e-e36b-4db7-918b-44ba5c9b37c4	2027-01-05 11:09:46.100902+00
20	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAGkkAAAAAazzPYw==.YwoWG3skKXRGj+BPvClHsQ==	ef5b623e-1595-44af-89ab-5a1c57a36566	2027-01-05 11:09:54.566132+00
22	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAMSkAAAAAazzPYw==.h7CUV5twwYCLuDoo42TrjQ==	4113d902-14fa-4ef9-a4a2-b82f984efb52	2027-01-05 11:10:03.192941+00
\.
COPY public.booking_changes (booking_number, change, changed_at, event, by, reason, details, epoch, origin, arrives_ms) FROM stdin;
11	1	2027-01-05 11:10:04.191+00	\N	unknown (unverified)	requested	{"after": {"flight_id": "B3", "departs_at": "2099-02-01T10:00:00.000Z"}, "before": {"flight_id": "B1", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
\.
COPY public.bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, base_fare, tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking, cancel_requested, has_askers, status, passenger_name, email, customer, destination, flight_id, reason, problems, is_record, publisher, group_id, revision, confirmed_as, name_revision, email_revision, flight_revision, reads_spellings, erased_at, erased_by, confirmed_departure, cancelled_departure, cancelled_by, accepted_epoch, settled_epoch, cancelled_epoch, expires_ms, phone, language, phone_revision, language_revision, current_total, is_unmailed, moved_from, confirmed_schedule, cancelled_schedule, held_departure_ms, promised_total, replaces, replaced_by, exchange_id, trip_start) FROM stdin;
1	letter	-8963365561969346505	2027-01-05 11:09:42.268+00	2027-01-05 11:09:42.32+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	letter@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
2	letter-resend	-1163681719135329288	2027-01-05 11:09:42.536+00	2027-01-05 11:09:42.564+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	letter-resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
3	letter-group.1	1373815556409793080	2027-01-05 11:09:43.03+00	2027-01-05 11:09:43.073+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	letter-group.1@example.com	\N	Leticia	B1	\N	\N	f	unknown	letter-group	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
4	letter-group.2	-4718767232271652695	2027-01-05 11:09:43.03+00	2027-01-05 11:09:43.073+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	letter-group.2@example.com	\N	Leticia	B1	\N	\N	f	unknown	letter-group	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
5	cancel	1666588295737394801	2027-01-05 11:09:43.371+00	2027-01-05 11:09:43.387+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
6	change	-7990769832606460297	2027-01-05 11:09:43.656+00	2027-01-05 11:09:43.686+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	change@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
7	resend	1973445464350137072	2027-01-05 11:09:43.946+00	2027-01-05 11:09:43.966+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
8	comment	8523353197776721107	2027-01-05 11:09:44.275+00	2027-01-05 11:09:44.303+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	comment@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
9	retry-cancel	-4448686506732627486	2027-01-05 11:09:44.555+00	2027-01-05 11:09:44.582+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	retry-cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
12	event-resend	-6524223063480927103	2027-01-05 11:09:45.406+00	2027-01-05 11:09:45.429+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event-resend@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
14	named	-7650396395637620167	2027-01-05 11:09:46.101+00	2027-01-05 11:09:46.138+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	named@example.com	\N	Leticia	B1	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
16	group-cancel.2	-6356310519640134153	2027-01-05 11:09:46.955+00	2027-01-05 11:09:46.978+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	group-cancel.2@example.com	\N	Leticia	B1	\N	\N	f	unknown	group-cancel	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
15	group-cancel.1	5537940847822325658	2027-01-05 11:09:46.955+00	2027-01-05 11:09:46.978+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	f	confirmed	Luis Gómez	group-cancel.1@example.com	\N	Leticia	B1	\N	\N	f	unknown	group-cancel	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
19	retry-price	7870563713362078816	2027-01-05 11:09:54.219+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	f	f	pending	Luis Gómez	retry-price@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
20	deferred	-8216121945389818622	2027-01-05 11:09:54.566+00	2027-01-05 11:09:54.599+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	deferred@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
22	event	-6181809316217927204	2027-01-05 11:10:03.193+00	2027-01-05 11:10:03.219+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
10	event-cancel	-2499167388153292428	2027-01-05 11:09:44.815+00	2027-01-05 11:09:44.835+00	2027-01-05 11:10:03.527+00	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	cancelled	Ana Gómez	event-cancel@example.com	\N	Leticia	B1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
11	event-change	6342797184120243734	2027-01-05 11:09:45.117+00	2027-01-05 11:09:45.138+00	\N	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	confirmed	Ana Gómez	event-change@example.com	\N	Leticia	B3	\N	\N	f	bookings	\N	\N	{"email": "event-change@example.com", "language": null, "flight_id": "B1", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
23	unpriced	-1737725001254384807	2027-01-05 11:10:04.67+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	f	f	pending	Luis Gómez	unpriced@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
24	unpriced-cancel	-8849666718608441453	2027-01-05 11:10:04.847+00	\N	\N	41000000	3280000	0	\N	\N	\N	9	f	f	\N	t	f	pending	Luis Gómez	unpriced-cancel@example.com	\N	Leticia	B1	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	unknown (unverified)	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
13	executed	-4358036653026404984	2027-01-05 11:09:45.654+00	2027-01-05 11:09:45.685+00	2027-01-05 11:10:06.652+00	41000000	3280000	0	0	44280000	544	9	f	f	t	f	t	cancelled	Ana Gómez	executed@example.com	\N	Leticia	B1	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	shop-7	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
\.
COPY public.changes (number, subject, at, by, before, after) FROM stdin;
1	flight B1	2027-01-05 11:09:37.087+00	guest	\N	{"seats": 50, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Leticia"}
2	flight B2	2027-01-05 11:09:37.347+00	guest	\N	{"seats": 50, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Leticia"}
3	flight B3	2027-01-05 11:10:04.044+00	guest	\N	{"seats": 50, "departs_at": "2099-02-01T10:00:00.000Z", "destination": "Leticia"}
\.
COPY public.checkpoints (number, made_at, pending, is_only_row) FROM stdin;
25	2027-01-05 11:10:01.871+00	0	t
\.
COPY public.commands (command, at, request_id) FROM stdin;
e54b5494-5738-7281-23bf-2e4075f89548	2027-01-05 11:10:04.190846+00	\N
\.
COPY public.comments (booking_number, request_id, destination, publisher, written_at, text, rating, sentiment, topics) FROM stdin;
\.
COPY public.consumers (id, queue, checked_at, misses, silent_seconds, slowness) FROM stdin;
90e28cc8c5b65c5617ba27f1a2aa0c95	booking-intake.requests	2027-01-05 11:10:02.772933+00	0	0	0
0ee1a936ae6a3589c35611831a5d6c3b	booking-intake.groups	2027-01-05 11:10:02.772933+00	0	0	0
0cc486153ac3895cdd8aeda16dc1769a	booking-intake.records	2027-01-05 11:10:02.772933+00	0	0	0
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
deferred@example.com	544	1	{20}
event@example.com	544	1	{22}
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
COPY public.drains (queue, drained_at, empty_at, consumers, confirmed_by) FROM stdin;
booking-intake.requests	2027-01-05 11:09:41.786+00	\N	1	{4bda08e509ef072445e4704ef4ad3007}
booking-intake.groups	2027-01-05 11:09:41.809+00	\N	1	{4bda08e509ef072445e4704ef4ad3007}
booking-intake.records	2027-01-05 11:09:41.828+00	\N	1	{4bda08e509ef072445e4704ef4ad3007}
\.
COPY public.epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number) FROM stdin;
\.
COPY public.erasures (command, progress, at) FROM stdin;
\.
COPY public.flights (flight_id, destination, departs_at, seats, seats_taken, revision, cancelled_at, origin, arrives_at, base_fare, tax, sale_ends_at, held_until) FROM stdin;
B2	Leticia	2099-01-01 10:00:00+00	50	0	\N	\N	\N	\N	\N	\N	\N	2098-01-01 00:00:00+00
B3	Leticia	2099-02-01 10:00:00+00	50	1	\N	\N	\N	\N	\N	\N	\N	\N
B1	Leticia	2099-01-01 10:00:00+00	50	18	\N	\N	\N	\N	\N	\N	\N	\N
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
30	2027-01-05 11:10:05.91+00	t
\.
COPY public.held_seats (publisher, hold_id, flight_id, seats, expires_at, base_fare, tax, pet_tax, departs_ms) FROM stdin;
shop-7	released	B2	5	2098-01-01 00:00:00+00	41000000	3280000	6000000	4070944800000
\.
COPY public.holds (publisher, hold_id, content_hash, expires_at, reply) FROM stdin;
shop-7	released	2232916922794676301	2098-01-01 00:00:00+00	{"ok":true,"expires_at":"2027-01-05T11:39:47.295Z","flights":[{"flight_id":"B2","seats":5,"destination":"Leticia","departs_at":"2099-01-01T10:00:00.000Z","base_fare":41000000,"tax":3280000,"pet_tax":6000000,"promotion_discount":4100000}]}
\.
COPY public.inbox (number, queue, properties, body, is_repeat, stored_at, state, subject, behind, not_before, starts, claimed_until, result, publisher, affects, awaits) FROM stdin;
10	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAEcUY2FyYW1lbG8tcm91dGluZy1rZXlTAAAADmJvb2tpbmcuY2hhbmdlEWNhcmFtZWxvLWV4Y2hhbmdlUwAAAAhib29raW5ncwIFZmlyc3QAAAAAazzPjQ5ib29raW5nLmNoYW5nZQd1bmtub3du	eyJyZXF1ZXN0X2lkIjogInVucHJpY2VkIiwgInBhc3Nlbmdlcl9uYW1lIjogIkZpcnN0IE5hbWUifQ==	f	2027-01-05 11:10:05.382+00	outcome	booking unpriced	\N	\N	0	\N	\N	unknown	\N	booking unpriced
13	booking-intake.requests	sOgQYXBwbGljYXRpb24vanNvbgAAAVMUY2FyYW1lbG8tcm91dGluZy1rZXlTAAAADmJvb2tpbmcuY2FuY2VsFGNhcmFtZWxvLWZpcnN0LWVycm9yUwAAACxQb3N0Z3JlU1FMOiBhIHBhc3NpbmcgZmF1bHQgKFNRTFNUQVRFIFAwMDAxKRJjYXJhbWVsby1mYWlsZWQtYXRTAAAAGDIwMjctMDEtMDVUMTE6MTA6MDYuMjIyWhhjYXJhbWVsby1maXJzdC1mYWlsZWQtYXRTAAAAGDIwMjctMDEtMDVUMTE6MTA6MDYuMDgyWhFjYXJhbWVsby1hdHRlbXB0c2wAAAAAAAAAAhFjYXJhbWVsby1leGNoYW5nZVMAAAAIYm9va2luZ3MTY2FyYW1lbG8tbGFzdC1lcnJvclMAAAAsUG9zdGdyZVNRTDogYSBwYXNzaW5nIGZhdWx0IChTUUxTVEFURSBQMDAwMSkCIDc3NjI4NDZmZDRiMjkzMWYxNGVjYjc3ZDgzMDM5YTJmAAAAAGs8z44OYm9va2luZy5jYW5jZWwHdW5rbm93bg==	eyJyZXF1ZXN0X2lkIjogInJldHJ5LWNhbmNlbCJ9	f	2027-01-05 11:10:06.051+00	retry	booking retry-cancel	\N	2027-01-05 11:10:06.722+00	0	\N	\N	unknown	\N	\N
11	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAEcUY2FyYW1lbG8tcm91dGluZy1rZXlTAAAADmJvb2tpbmcuY2hhbmdlEWNhcmFtZWxvLWV4Y2hhbmdlUwAAAAhib29raW5ncwIGc2Vjb25kAAAAAGs8z40OYm9va2luZy5jaGFuZ2UHdW5rbm93bg==	eyJyZXF1ZXN0X2lkIjogInVucHJpY2VkIiwgInBhc3Nlbmdlcl9uYW1lIjogIlNlY29uZCBOYW1lIn0=	f	2027-01-05 11:10:05.549+00	predecessor	booking unpriced	10	\N	0	\N	\N	unknown	\N	\N
15	booking-intake.aftersales	sOgQYXBwbGljYXRpb24vanNvbgAAAE4UY2FyYW1lbG8tcm91dGluZy1rZXlTAAAAFWJvb2tpbmcuY2FuY2VsLnNob3AtNxFjYXJhbWVsby1leGNoYW5nZVMAAAAIYm9va2luZ3MCCGV4ZWN1dGVkAAAAAGs8z44VYm9va2luZy5jYW5jZWwuc2hvcC03B3Vua25vd24=	eyJyZXF1ZXN0X2lkIjogImV4ZWN1dGVkIn0=	f	2027-01-05 11:10:06.64+00	done	booking executed	\N	\N	1	2027-01-05 11:10:08.672804+00	{"reply":{"ok":true},"isHarmless":false,"settled":[13],"changes":[]}	shop-7	\N	\N
14	booking-intake.requests	sOgQYXBwbGljYXRpb24vanNvbgAAAEcUY2FyYW1lbG8tcm91dGluZy1rZXlTAAAADmJvb2tpbmcuY2FuY2VsEWNhcmFtZWxvLWV4Y2hhbmdlUwAAAAhib29raW5ncwIgMDMzNGIyN2VlM2FmYWQ2NmNlN2ZiNWZhODk0OWJmODAAAAAAazzPjg5ib29raW5nLmNhbmNlbAd1bmtub3du	eyJyZXF1ZXN0X2lkIjogIm92ZXJ0YWtlbiJ9	f	2027-01-05 11:10:06.242+00	request	booking overtaken	\N	2027-01-05 11:10:09.842+00	0	\N	\N	unknown	\N	booking overtaken
\.
COPY public.installation (currency, is_only_row) FROM stdin;
COP	t
\.
COPY public.leases (queue, term, acquired_at, recent, released_term, lost_consumers) FROM stdin;
booking-intake.changes	1	2027-01-05 11:10:06.606185+00	{}	\N	\N
booking-intake.aftersales	1	2027-01-05 11:10:06.600588+00	{3090856849758325791}	\N	\N
\.
COPY public.lineage (server_start, history, path, epoch, skipped_changes, is_only_row) FROM stdin;
2027-01-05 11:09:21.331717+00	7727279073802413014/00000001	base/16385/16575	\N	0	t
\.
COPY public.logins (name) FROM stdin;
guest
\.
COPY public.mails (booking_number, at, id, reason, mail) FROM stdin;
1	2027-01-05 11:09:42.604+00	letter.confirmed		confirmed
2	2027-01-05 11:09:42.79+00	letter-resend.confirmed		confirmed
3	2027-01-05 11:09:43.279+00	letter-group.1.confirmed		confirmed
4	2027-01-05 11:09:43.239+00	letter-group.2.confirmed		confirmed
5	2027-01-05 11:09:43.59+00	cancel.confirmed		confirmed
6	2027-01-05 11:09:43.867+00	change.confirmed		confirmed
7	2027-01-05 11:09:44.106+00	resend.confirmed		confirmed
8	2027-01-05 11:09:44.455+00	comment.confirmed		confirmed
9	2027-01-05 11:09:44.772+00	retry-cancel.confirmed		confirmed
10	2027-01-05 11:09:45.027+00	event-cancel.confirmed		confirmed
11	2027-01-05 11:09:45.299+00	event-change.confirmed		confirmed
12	2027-01-05 11:09:45.57+00	event-resend.confirmed		confirmed
13	2027-01-05 11:09:45.93+00	executed.confirmed		confirmed
14	2027-01-05 11:09:46.483+00	named.confirmed		confirmed
15	2027-01-05 11:09:47.193+00	group-cancel.1.confirmed		confirmed
16	2027-01-05 11:09:47.164+00	group-cancel.2.confirmed		confirmed
20	2027-01-05 11:09:54.727+00	deferred.confirmed	put_off	confirmed
\.
COPY public.refused_events (exchange, routing_key, event_id, properties, body, booking_number, stored_at, refused_at) FROM stdin;
\.
COPY public.refused_keys (exchange, routing_key, since, failures, attempted_at) FROM stdin;
\.
COPY public.repeatable_commands (command, field, request_id, arrival, revision, is_superseded, at) FROM stdin;
\.
COPY public.schema_versions (version, applied_at) FROM stdin;
1	2027-01-05 11:09:35.798608+00
2	2027-01-05 11:09:35.798608+00
3	2027-01-05 11:09:35.798608+00
4	2027-01-05 11:09:35.798608+00
5	2027-01-05 11:09:35.798608+00
6	2027-01-05 11:09:35.798608+00
7	2027-01-05 11:09:35.798608+00
8	2027-01-05 11:09:35.798608+00
9	2027-01-05 11:09:35.798608+00
10	2027-01-05 11:09:35.798608+00
11	2027-01-05 11:09:35.798608+00
12	2027-01-05 11:09:35.798608+00
13	2027-01-05 11:09:35.798608+00
14	2027-01-05 11:09:35.798608+00
15	2027-01-05 11:09:35.798608+00
16	2027-01-05 11:09:35.798608+00
17	2027-01-05 11:09:35.798608+00
18	2027-01-05 11:09:35.798608+00
19	2027-01-05 11:09:35.798608+00
20	2027-01-05 11:09:35.798608+00
21	2027-01-05 11:09:35.798608+00
22	2027-01-05 11:09:35.798608+00
23	2027-01-05 11:09:35.798608+00
24	2027-01-05 11:09:35.798608+00
25	2027-01-05 11:09:35.798608+00
\.
COPY public.unannounced (event_id, booking_number, since) FROM stdin;
\.
SELECT pg_catalog.setval('public.bookings_number_seq', 24, true);
SELECT pg_catalog.setval('public.changes_number_seq', 3, true);
SELECT pg_catalog.setval('public.inbox_number_seq', 15, true);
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

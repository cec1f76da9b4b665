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
1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARDgAAAAAazzPYw==.Pqi9YnDCZ2a3xBZNnEsgMQ==	596fe9f8-dc54-4898-89f3-ac8c30f31946	2027-01-05 11:10:20.124132+00
2	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAREkAAAAAazzPYw==.kAMS3Z0Jrc4OgMhmxPXH5Q==	fb4133f8-13be-4e4c-afda-fd305bdd1425	2027-01-05 11:10:20.39297+00
3	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARFoAAAAAazzPYw==.iWe+HriAiQAwXiPYdftbKA==	8956eff5-5e23-4a3a-a477-1d644cb0bc85	2027-01-05 11:10:20.627147+00
4	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARGsAAAAAazzPYw==.ap/Fg5uD3EPVZsnYaDQzoA==	32e6537d-e744-4bf0-a272-2578e1e94ee2	2027-01-05 11:10:20.807352+00
9	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARYAAAAAAazzPYw==.T4FWMAu+MlV0meg4PBJsQw==	bfa45786-6e08-4c08-a283-bd2c645c4ce0	2027-01-05 11:10:21.999692+00
12	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARnQAAAAAazzPYw==.qNSl+pc7JhKAufcjLOXs2Q==	47025b7d-fbd7-4d6c-8e91-b672c24802f2	2027-01-05 11:10:23.571374+00
13	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARrwAAAAAazzPYw==.L8pm8vDcWvnTLjhsX2VvRA==	a8589402-7982-4ff6-8145-432db0803c7e	2027-01-05 11:10:24.203179+00
14	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARu8AAAAAazzPYw==.lXhg1bj5104wW0UMlcSOrA==	00266e8d-2e41-44d5-a0c5-cccacadb362a	2027-01-05 11:10:24.925605+00
16	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASAYAAAAAazzPYw==.glTovj2LYOBC+3RlgaGvZQ==	a3272b5e-51b2-4dc0-b572-984d08adc93b	2027-01-05 11:10:26.45084+00
22	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASiYAAAAAazzPYw==.1VBmBsUuS9xuU5xkCbN4VA==	473779b5-d97b-42ad-8820-dc17d46242df	2027-01-05 11:10:28.857244+00
20036	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAATdQAAAAAazzPYw==.y51YwRyDp3ZtlS+HTRLxrA==	c21e6313-3706-4845-bbde-ec4ea661c5e8	2027-01-05 11:10:34.455754+00
\.
COPY public.booking_changes (booking_number, change, changed_at, event, by, reason, details, epoch, origin, arrives_ms) FROM stdin;
1	1	2027-01-05 11:10:22.728+00	\N	guest	requested	{"after": {"passenger_name": "Ana María Gómez"}, "before": {"passenger_name": "Ana Gómez"}}	\N	\N	\N
12	1	2027-01-05 11:10:23.895+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F4"}, "before": {"flight_id": "F3"}}	\N	\N	\N
20	1	2027-01-05 11:10:28.593+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
21	1	2027-01-05 11:10:28.593+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
30	1	2027-01-05 11:10:32.629+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F13", "departs_at": "2099-01-03T10:00:00.000Z"}, "before": {"flight_id": "F11", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
31	1	2027-01-05 11:10:32.629+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F13", "departs_at": "2099-01-03T10:00:00.000Z"}, "before": {"flight_id": "F11", "departs_at": "2099-01-01T10:00:00.000Z"}}	\N	\N	\N
\.
COPY public.bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, base_fare, tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking, cancel_requested, has_askers, status, passenger_name, email, customer, destination, flight_id, reason, problems, is_record, publisher, group_id, revision, confirmed_as, name_revision, email_revision, flight_revision, reads_spellings, erased_at, erased_by, confirmed_departure, cancelled_departure, cancelled_by, accepted_epoch, settled_epoch, cancelled_epoch, expires_ms, phone, language, phone_revision, language_revision, current_total, is_unmailed, moved_from, confirmed_schedule, cancelled_schedule, held_departure_ms, promised_total, replaces, replaced_by, exchange_id, trip_start) FROM stdin;
2	child	-3645996478477600474	2027-01-05 11:10:20.393+00	2027-01-05 11:10:20.418+00	\N	41000000	1900	5000000	4100000	41901900	41	9	t	t	f	f	t	confirmed	Ñandú O'Brien	ana@example.com	\N	Mompox	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
3	seat	-6952193920146948351	2027-01-05 11:10:20.627+00	2027-01-05 11:10:20.667+00	\N	20000000	800000	0	0	20800000	520	7	f	f	t	f	t	confirmed	Ana Gómez	luis@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
4	cancelled	8110095367960408113	2027-01-05 11:10:20.807+00	2027-01-05 11:10:20.829+00	2027-01-05 11:10:21.197+00	20000000	800000	0	0	20800000	20	5	f	f	f	f	t	cancelled	Ana Gómez	ana@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
5	nowhere	9042292799901818553	2027-01-05 11:10:21.497+00	2027-01-05 11:10:21.497+00	\N	\N	\N	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	ana@example.com	\N	Atlantis	\N	unknown_destination	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
7	family.2	5297135259116041164	2027-01-05 11:10:21.717+00	2027-01-05 11:10:21.757+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
6	family.1	-6324778724442749547	2027-01-05 11:10:21.717+00	2027-01-05 11:10:21.757+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
8	family.3	8141627135400432078	2027-01-05 11:10:21.717+00	2027-01-05 11:10:21.757+00	\N	20000000	800000	0	0	20800000	20	7	f	f	f	f	f	confirmed	Eva Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
9	of-shop	8233627035284680615	2027-01-05 11:10:22+00	2027-01-05 11:10:22.023+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	shop@example.com	\N	Cali	\N	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
11	past-2	-4725697542056001119	2027-01-05 11:10:22.356+00	2025-04-05 17:00:00+00	\N	30000000	0	0	0	30000000	0	8	f	f	f	f	f	confirmed	Mía Gil	teo@example.com	\N	Cartagena	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
10	past-1	6630280504157511903	2027-01-05 11:10:22.356+00	2025-03-04 17:00:00+00	\N	20000000	0	0	0	20000000	0	40	f	f	t	f	f	confirmed	Teo Gil	teo@example.com	\N	Cali	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
1	adult	3128301639498651514	2027-01-05 11:10:20.124+00	2027-01-05 11:10:20.185+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana María Gómez	ana@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	{"email": "ana@example.com", "language": null, "flight_id": null, "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
12	moved	3113789523760362929	2027-01-05 11:10:23.571+00	2027-01-05 11:10:23.603+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	moved@example.com	\N	Cali	F4	\N	\N	f	bookings	\N	\N	{"email": "moved@example.com", "language": null, "flight_id": "F3", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
13	forgotten	0	2027-01-05 11:10:24.203+00	2027-01-05 11:10:24.227+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	\N	\N	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	2027-01-05 11:10:24.38+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
14	stranded	-3122946194307554244	2027-01-05 11:10:24.926+00	2027-01-05 11:10:24.95+00	2027-01-05 11:10:25.2+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	stranded@example.com	\N	Cali	F5	flight_cancelled	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
15	spelled	-1394251140318968937	2027-01-05 11:10:25.348+00	2027-01-05 11:10:25.384+00	\N	20000000	800000	4000000	0	24800000	524	30	t	f	t	f	f	confirmed	Eva Ruiz	eva@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
20	839d21c4-ad23-401d-bf85-e9e873a948ff.1	-2436266159680530725	2027-01-05 11:10:28.089+00	2027-01-05 11:10:28.149+00	\N	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	confirmed	Ana Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.1	\N	exchange 839d21c4-ad23-401d-bf85-e9e873a948ff.1	\N
16	held	-224303978673139799	2027-01-05 11:10:26.451+00	2027-01-05 11:10:26.482+00	\N	30000000	800000	0	0	30800000	530	34	f	f	t	f	t	confirmed	Ana Gómez	held@example.com	\N	Cali	F6	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	en	\N	\N	\N	\N	\N	4070944800000 4070948400000 Pasto	\N	4070944800000	30800000	\N	\N	\N	\N
17	wrong-price	-224303978673139799	2027-01-05 11:10:26.623+00	2027-01-05 11:10:26.623+00	\N	20000000	800000	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	held@example.com	\N	Cali	F6	price_changed	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	30800000	t	\N	\N	\N	\N	100	\N	\N	\N	\N
22	alone	1263415873665962929	2027-01-05 11:10:28.857+00	2027-01-05 11:10:28.892+00	2027-01-05 11:10:29.38+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	alone@example.com	\N	Cali	F7	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	\N	\N
19	trip.2	-7995732376609549123	2027-01-05 11:10:27.595+00	2027-01-05 11:10:27.626+00	2027-01-05 11:10:28.089+00	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	cancelled	Luis Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	839d21c4-ad23-401d-bf85-e9e873a948ff.2	\N	\N
18	trip.1	-2427656983633341620	2027-01-05 11:10:27.595+00	2027-01-05 11:10:27.626+00	2027-01-05 11:10:28.089+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	cancelled	Ana Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	839d21c4-ad23-401d-bf85-e9e873a948ff.1	\N	\N
34	import-8680434d3f5135754cb80ea0764c5d83	8640885299080176613	2027-01-05 11:10:34.009+00	2027-01-05 11:10:34.039+00	\N	41000000	1900	0	0	41001900	541	41	f	f	t	f	f	confirmed	Šimon Dvořák	simon@example.com	\N	Gdańsk	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
26	return.2	7760930654177295466	2027-01-05 11:10:30.517+00	2027-01-05 11:10:30.541+00	2027-01-05 11:10:31.265+00	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	cancelled	Luis Gómez	return@example.com	\N	Cali	F9	exchanged	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	d2f192de-a0b8-4af5-9d9c-281dcdee899f.1	\N	\N
21	839d21c4-ad23-401d-bf85-e9e873a948ff.2	-7990949501027777398	2027-01-05 11:10:28.089+00	2027-01-05 11:10:28.149+00	\N	30000000	800000	0	0	30800000	30	9	f	f	f	f	f	confirmed	Luis Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Luis Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.2	\N	exchange 839d21c4-ad23-401d-bf85-e9e873a948ff.1	\N
29	d2f192de-a0b8-4af5-9d9c-281dcdee899f.1	4189669202566627968	2027-01-05 11:10:31.265+00	2027-01-05 11:10:31.302+00	\N	20000000	800000	4000000	0	24800000	24	9	t	f	f	f	f	confirmed	Luis Gómez	return@example.com	\N	Cali	F9	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	24800000	return.2	\N	exchange d2f192de-a0b8-4af5-9d9c-281dcdee899f.1	\N
23	b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	1260546148316899894	2027-01-05 11:10:29.38+00	2027-01-05 11:10:29.421+00	2027-01-05 11:10:29.904+00	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	cancelled	Ana Gómez	alone@example.com	\N	Cali	F8	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	30800000	alone	ca155d06-627c-4292-bd44-a06f237aa780.1	exchange b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	22
24	ca155d06-627c-4292-bd44-a06f237aa780.1	3612137679461099442	2027-01-05 11:10:29.904+00	2027-01-05 11:10:29.936+00	\N	30000000	800000	4000000	0	34800000	34	34	t	f	f	f	f	confirmed	Ana Gómez	alone@example.com	\N	Cali	F8	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	34800000	b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	\N	exchange ca155d06-627c-4292-bd44-a06f237aa780.1	22
25	return.1	-69847843075053797	2027-01-05 11:10:30.517+00	2027-01-05 11:10:30.541+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	return@example.com	\N	Cali	F9	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
27	return.3	-6887269740861081532	2027-01-05 11:10:30.517+00	2027-01-05 11:10:30.541+00	\N	20000000	800000	0	0	20800000	20	34	f	f	f	f	f	confirmed	Ana Gómez	return@example.com	\N	Cali	F10	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-08 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071549600000  	\N	\N	\N	\N	\N	\N	\N
28	return.4	-7316565170193922085	2027-01-05 11:10:30.517+00	2027-01-05 11:10:30.541+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	return@example.com	\N	Cali	F10	\N	\N	f	bookings	return	\N	\N	\N	\N	\N	t	\N	\N	2099-01-08 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071549600000  	\N	\N	\N	\N	\N	\N	\N
32	late.3	2245728953794605254	2027-01-05 11:10:32.058+00	2027-01-05 11:10:32.092+00	\N	20000000	800000	0	0	20800000	20	34	f	f	f	f	f	confirmed	Ana Gómez	late@example.com	\N	Cali	F12	\N	\N	f	bookings	late	\N	\N	\N	\N	\N	t	\N	\N	2099-01-02 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071031200000  	\N	\N	\N	\N	\N	\N	\N
33	late.4	4029141488761174957	2027-01-05 11:10:32.058+00	2027-01-05 11:10:32.092+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	late@example.com	\N	Cali	F12	\N	\N	f	bookings	late	\N	\N	\N	\N	\N	t	\N	\N	2099-01-02 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4071031200000  	\N	\N	\N	\N	\N	\N	\N
31	late.2	4030098063877529302	2027-01-05 11:10:32.058+00	2027-01-05 11:10:32.092+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	late@example.com	\N	Cali	F13	\N	\N	f	bookings	late	\N	{"email": "late@example.com", "language": null, "flight_id": "F11", "passenger_name": "Luis Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
30	late.1	2244772378678250909	2027-01-05 11:10:32.058+00	2027-01-05 11:10:32.092+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	late@example.com	\N	Cali	F13	\N	\N	f	bookings	late	\N	{"email": "late@example.com", "language": null, "flight_id": "F11", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
35	import-c63864b264bf308f2b7207d6e2f09b7a	-9061674431636260889	2027-01-05 11:10:34.009+00	2027-01-05 11:10:34.039+00	\N	20000000	800000	0	0	20800000	520	38	f	f	t	f	f	confirmed	Søren Muñoz	soren@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
20036	in-epoch	-2293440548241529383	2027-01-05 11:10:34.456+00	2027-01-05 11:10:34.477+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	epoch@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1799147434301	1799147434301	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
20037	mended	-9187499907446825511	2027-01-05 11:10:36.708+00	2027-01-05 11:10:36.745+00	\N	20000000	800000	0	0	20800000	520	28	f	f	t	f	f	confirmed	Li	li@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1799147434301	1799147434301	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
\.
COPY public.changes (number, subject, at, by, before, after) FROM stdin;
1	destination Mompox	2027-01-05 11:10:19.652+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000}
2	flight F1	2027-01-05 11:10:19.934+00	guest	\N	{"seats": 3, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
3	flight F3	2027-01-05 11:10:23.156+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
4	flight F4	2027-01-05 11:10:23.413+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
5	flight F3	2027-01-05 11:10:23.895+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
6	flight F5	2027-01-05 11:10:24.688+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
7	flight F5	2027-01-05 11:10:25.2+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
8	flight F6	2027-01-05 11:10:25.885+00	guest	\N	{"seats": 9, "origin": "Pasto", "base_fare": 30000000, "arrives_at": "2099-01-01T11:00:00.000Z", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali", "sale_ends_at": "2098-12-31T10:00:00.000Z"}
9	destination Tenerife	2027-01-05 11:10:26.98+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000, "time_zone": "Atlantic/Canary"}
10	flight F7	2027-01-05 11:10:27.227+00	guest	\N	{"seats": 9, "origin": "Tenerife", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
11	flight F8	2027-01-05 11:10:27.484+00	guest	\N	{"seats": 9, "origin": "Tenerife", "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
12	flight F9	2027-01-05 11:10:30.146+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
13	flight F10	2027-01-05 11:10:30.313+00	guest	\N	{"seats": 9, "departs_at": "2099-01-08T10:00:00.000Z", "destination": "Cali"}
14	flight F9	2027-01-05 11:10:30.813+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}	{"seats": 9, "base_fare": 50000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
15	flight F11	2027-01-05 11:10:31.579+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
16	flight F12	2027-01-05 11:10:31.749+00	guest	\N	{"seats": 9, "departs_at": "2099-01-02T10:00:00.000Z", "destination": "Cali"}
17	flight F13	2027-01-05 11:10:32.357+00	guest	\N	{"seats": 9, "departs_at": "2099-01-03T10:00:00.000Z", "destination": "Cali"}
18	flight F11	2027-01-05 11:10:32.629+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
19	destination Gdańsk	2027-01-05 11:10:33.162+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000}
\.
COPY public.checkpoints (number, made_at, pending, is_only_row) FROM stdin;
36	2027-01-05 11:10:55.615+00	10037	t
\.
COPY public.commands (command, at, request_id) FROM stdin;
6ef9ac44-1e79-f71b-bbc7-67b64edbcb8d	2027-01-05 11:10:22.728282+00	adult
c8f40869-28f8-91dc-04a3-7a66c3cc048d	2027-01-05 11:10:28.592503+00	839d21c4-ad23-401d-bf85-e9e873a948ff.1
7dd18f9f-1911-e879-bebe-a102e567f423	2027-01-05 11:10:28.592503+00	839d21c4-ad23-401d-bf85-e9e873a948ff.2
\.
COPY public.comments (booking_number, request_id, destination, publisher, written_at, text, rating, sentiment, topics) FROM stdin;
1	adult	Cali	bookings	2027-01-05 11:10:22.953+00	The crew was very kind	5	positive	staff
\.
COPY public.consumers (id, queue, checked_at, misses, silent_seconds, slowness) FROM stdin;
d49052cbda35ff763707d2214dd56624	booking-intake.requests	2027-01-05 11:10:55.327485+00	0	0	0
d00f7755c5a895e249e952e5359a6521	booking-intake.groups	2027-01-05 11:10:55.327485+00	0	0	0
b830018caeb3f1825276e66f692f8e4c	booking-intake.records	2027-01-05 11:10:55.327485+00	0	0	0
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
trip@example.com	560	2	{19,18,21,20}
alone@example.com	534	1	{22,23,24}
return@example.com	584	4	{25,26,27,28,29}
late@example.com	580	4	{32,31,33,30}
simon@example.com	541	1	{34}
soren@example.com	520	1	{35}
epoch@example.com	520	1	{20036}
li@example.com	520	1	{20037}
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
COPY public.drains (queue, drained_at, empty_at, consumers, confirmed_by) FROM stdin;
booking-intake.changes	2027-01-05 11:10:32.581+00	\N	1	{f371617883f78c405e48ef02d8d18a8e}
\.
COPY public.epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number) FROM stdin;
1799147434301	2027-01-05 11:10:34.301+00	loss	2027-01-05 11:10:34+00	2027-01-05 11:10:34.301+00	16	20036
\.
COPY public.erasures (command, progress, at) FROM stdin;
160b5b35-a724-a2a3-42ba-42be7085b331	{"record":"e4628314b6f0078a316cf5116e56ac16","lastBooking":13,"bookings":1,"upcoming":{"ids":[]},"pending":{"ids":[]},"emptied":["forgotten"],"isFinished":true}	2027-01-05 11:10:24.380471+00
\.
COPY public.flights (flight_id, destination, departs_at, seats, seats_taken, revision, cancelled_at, origin, arrives_at, base_fare, tax, sale_ends_at, held_until) FROM stdin;
F1	Cali	2099-01-01 10:00:00+00	3	1	\N	\N	\N	\N	\N	\N	\N	\N
F4	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	\N	\N	\N	\N	\N	\N
F3	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-05 11:10:23.895+00	\N	\N	\N	\N	\N	\N
F5	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-05 11:10:25.2+00	\N	\N	\N	\N	\N	\N
F6	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	Pasto	2099-01-01 11:00:00+00	30000000	\N	2098-12-31 10:00:00+00	2027-01-05 11:25:25.966+00
F7	Cali	2099-01-01 10:00:00+00	9	0	\N	\N	Tenerife	\N	\N	\N	\N	\N
F8	Cali	2099-01-01 10:00:00+00	9	3	\N	\N	Tenerife	\N	30000000	\N	\N	\N
F10	Cali	2099-01-08 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N
F9	Cali	2099-01-01 10:00:00+00	9	2	\N	\N	\N	\N	50000000	\N	\N	\N
F12	Cali	2099-01-02 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N
F13	Cali	2099-01-03 10:00:00+00	9	2	\N	\N	\N	\N	\N	\N	\N	\N
F11	Cali	2099-01-01 10:00:00+00	0	0	\N	2027-01-05 11:10:32.629+00	\N	\N	\N	\N	\N	\N
\.
COPY public.forgotten (command, at, by, bookings, up_to) FROM stdin;
e4628314-b6f0-078a-316c-f5116e56ac16	2027-01-05 11:10:24.380471+00	guest	1	13
\.
COPY public.group_askers (group_id, reply_to, correlation_id, asked_at, ignored) FROM stdin;
family	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAARTMAAAAAazzPYw==.McaOjPeVh92x6cOIyJk9Jg==	eca33238-cb73-4f27-8b00-3183eb3c463e	2027-01-05 11:10:21.717252+00	\N
trip	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASVwAAAAAazzPYw==.c4i4P0UqsdGaiP8nBO/VUg==	35a743b0-b566-4480-b04b-aa52ae913cfb	2027-01-05 11:10:27.594733+00	\N
exchange 839d21c4-ad23-401d-bf85-e9e873a948ff.1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASckAAAAAazzPYw==.uPsuXS3AewKRqUG03bnKKw==	4d62c90d-c5d8-4cdc-8694-190a86faef0a	2027-01-05 11:10:28.08933+00	\N
exchange b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASqcAAAAAazzPYw==.q1bRfUTvnor73AMBjBcBmQ==	92151ebd-3921-4d93-b45f-92b38e0927d6	2027-01-05 11:10:29.380053+00	\N
exchange ca155d06-627c-4292-bd44-a06f237aa780.1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAASvEAAAAAazzPYw==.OBZyWTnpUqOrQHU48IMEiA==	3b8012cd-2079-46bd-be14-55de1e3273db	2027-01-05 11:10:29.904048+00	\N
return	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAS0gAAAAAazzPYw==.zQ0X06bgNJgs+FWeEiQCTg==	faf516e3-5735-442d-80e5-d989b5a1efc8	2027-01-05 11:10:30.516974+00	\N
exchange d2f192de-a0b8-4af5-9d9c-281dcdee899f.1	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAAS7AAAAAAazzPYw==.YI/+lCC3ypYuZ7dX2GOT+w==	93798a0a-c5c3-46ff-969f-bbdf7d812b04	2027-01-05 11:10:31.265021+00	\N
late	amq.rabbitmq.reply-to.g1h2AA5yZXBseUA3MjM0OTE4OAAATK0AAAAAazzPYw==.BtyLenHJE6bRWffBf+qVJg==	b53f69d6-5fbf-4255-9cad-1dd3f110f172	2027-01-05 11:10:32.057957+00	\N
\.
COPY public.groups (group_id, content_hash, members, reads_spellings) FROM stdin;
family	273323076524496856	{6,7,8}	t
exchange 839d21c4-ad23-401d-bf85-e9e873a948ff.1	0	{20,21}	t
trip	-3804891049595372761	{18,19,20,21}	t
exchange b747376d-c6af-4fd9-abb5-ed0a31a0b319.1	0	{23}	t
exchange ca155d06-627c-4292-bd44-a06f237aa780.1	0	{24}	t
exchange d2f192de-a0b8-4af5-9d9c-281dcdee899f.1	0	{29}	t
return	2774549423928287978	{25,26,27,28,29}	t
late	396206910375377316	{30,31,32,33}	t
\.
COPY public.heartbeat (beat, at, is_only_row) FROM stdin;
41	2027-01-05 11:10:55.526+00	t
\.
COPY public.held_seats (publisher, hold_id, flight_id, seats, expires_at, base_fare, tax, pet_tax, departs_ms) FROM stdin;
\.
COPY public.holds (publisher, hold_id, content_hash, expires_at, reply) FROM stdin;
shop-7	cart	-4100271353835478270	2027-01-05 11:25:25.966+00	{"ok":true,"expires_at":"2027-01-05T11:25:25.966Z","flights":[{"flight_id":"F6","seats":1,"destination":"Cali","departs_at":"2099-01-01T10:00:00.000Z","base_fare":30000000,"tax":800000,"pet_tax":4000000,"promotion_discount":3000000}]}
\.
COPY public.inbox (number, queue, properties, body, is_repeat, stored_at, state, subject, behind, not_before, starts, claimed_until, result, publisher, affects, awaits) FROM stdin;
\.
COPY public.installation (currency, is_only_row) FROM stdin;
COP	t
\.
COPY public.leases (queue, term, acquired_at, recent, released_term, lost_consumers) FROM stdin;
booking-intake.aftersales	1	2027-01-05 11:10:55.120436+00	{}	1	0
booking-intake.changes	1	2027-01-05 11:10:55.150628+00	{}	1	0
\.
COPY public.lineage (server_start, history, path, epoch, skipped_changes, is_only_row) FROM stdin;
2027-01-05 11:09:21.331717+00	7727279073802413014/00000001	base/16695/16885	1799147434301	10	t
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
1adc8fd5-3390-eb22-59c0-8706dda6ff36	comment	adult	7	\N	f	2027-01-05 11:10:22.952598+00
\.
COPY public.schema_versions (version, applied_at) FROM stdin;
1	2027-01-05 11:10:18.229389+00
2	2027-01-05 11:10:18.229389+00
3	2027-01-05 11:10:18.229389+00
4	2027-01-05 11:10:18.229389+00
5	2027-01-05 11:10:18.229389+00
6	2027-01-05 11:10:18.229389+00
7	2027-01-05 11:10:18.229389+00
8	2027-01-05 11:10:18.229389+00
9	2027-01-05 11:10:18.229389+00
10	2027-01-05 11:10:18.229389+00
11	2027-01-05 11:10:18.229389+00
12	2027-01-05 11:10:18.229389+00
13	2027-01-05 11:10:18.229389+00
14	2027-01-05 11:10:18.229389+00
15	2027-01-05 11:10:18.229389+00
16	2027-01-05 11:10:18.229389+00
17	2027-01-05 11:10:18.229389+00
18	2027-01-05 11:10:18.229389+00
19	2027-01-05 11:10:18.229389+00
20	2027-01-05 11:10:18.229389+00
21	2027-01-05 11:10:18.229389+00
22	2027-01-05 11:10:18.229389+00
23	2027-01-05 11:10:18.229389+00
24	2027-01-05 11:10:18.229389+00
25	2027-01-05 11:10:18.229389+00
\.
COPY public.unannounced (event_id, booking_number, since) FROM stdin;
\.
SELECT pg_catalog.setval('public.bookings_number_seq', 20040, true);
SELECT pg_catalog.setval('public.changes_number_seq', 19, true);
SELECT pg_catalog.setval('public.inbox_number_seq', 30, true);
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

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
WITH (fillfactor='45');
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
    recent bigint[] DEFAULT '{}'::bigint[] NOT NULL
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
1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFAWAAAAAGs0FG0=.OJtUQrn5IkFjpa+IHrUtzw==	5f8236db-7dc5-4c81-a8a4-f95a12524321	2026-12-29 20:16:14.131288+00
2	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFAmAAAAAGs0FG0=.PPXVa4gmj5yw+FpQlLGVJA==	24b9c86a-0f3a-42e5-ad9d-f279d8cd954e	2026-12-29 20:16:14.515202+00
3	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFA3AAAAAGs0FG0=.5Feo7h51Q4W+cP2V6SCFdg==	d0a261ed-1041-4233-a3fc-32015ea83acb	2026-12-29 20:16:14.784137+00
4	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFBJAAAAAGs0FG0=.M0CdhMgx/sTILMgiwVur4A==	33c5dff8-2bc5-4a85-84a1-38a57bb451a5	2026-12-29 20:16:15.025744+00
9	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFD+AAAAAGs0FG0=.V4MI7tCKbbZkV1MxxFgCvQ==	acc18106-2a27-467d-bf0f-c928df09927e	2026-12-29 20:16:16.096564+00
12	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFI9AAAAAGs0FG0=.JB8AKwEvG8rtiBndmUUqaw==	ce1ce37b-a2b3-4502-bf60-49cb3d345ca2	2026-12-29 20:16:17.658357+00
13	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFKFAAAAAGs0FG0=.qhqDyIF/pK1Sfr3WNk96CQ==	c7225c41-082b-4df1-8bc5-fb0f2bb49326	2026-12-29 20:16:18.212088+00
14	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFK4AAAAAGs0FG0=.7b0dvWtUCr56RbUI63vq4Q==	1dc129c1-e40a-4e0e-a46e-1df7ffffd984	2026-12-29 20:16:18.91505+00
16	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFNKAAAAAGs0FG0=.oB4eV0zikgFEA4Kld0DIxA==	5058ca13-1b44-4c0b-aaf1-df6b0c3577c9	2026-12-29 20:16:20.190153+00
22	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFVXAAAAAGs0FG0=.h3oEMotpUqizrvBlHuHpPg==	ecdaf45b-291e-4ce0-a344-0efb94a62820	2026-12-29 20:16:23.346348+00
20025	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFYxAAAAAGs0FG0=.AldMPB26ILGo6R/YAI8qxA==	e9c6880e-318b-42a2-b195-66ad2674c93a	2026-12-29 20:16:25.145214+00
\.
COPY public.booking_changes (booking_number, change, changed_at, event, by, reason, details, epoch, origin, arrives_ms) FROM stdin;
1	1	2026-12-29 20:16:16.735+00	\N	guest	requested	{"after": {"passenger_name": "Ana María Gómez"}, "before": {"passenger_name": "Ana Gómez"}}	\N	\N	\N
12	1	2026-12-29 20:16:17.951+00	\N	guest	flight_cancelled	{"after": {"flight_id": "F4"}, "before": {"flight_id": "F3"}}	\N	\N	\N
20	1	2026-12-29 20:16:23.003+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
21	1	2026-12-29 20:16:23.003+00	\N	guest	requested	{"after": {"phone": "+57 300 0000000"}, "before": {}}	\N	Tenerife	\N
\.
COPY public.bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, base_fare, tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking, cancel_requested, has_askers, status, passenger_name, email, customer, destination, flight_id, reason, problems, is_record, publisher, group_id, revision, confirmed_as, name_revision, email_revision, flight_revision, reads_spellings, erased_at, erased_by, confirmed_departure, cancelled_departure, cancelled_by, accepted_epoch, settled_epoch, cancelled_epoch, expires_ms, phone, language, phone_revision, language_revision, current_total, is_unmailed, moved_from, confirmed_schedule, cancelled_schedule, held_departure_ms, promised_total, replaces, replaced_by, exchange_id, trip_start) FROM stdin;
2	child	-3645996478477600474	2026-12-29 20:16:14.515+00	2026-12-29 20:16:14.531+00	\N	41000000	1900	5000000	4100000	41901900	41	9	t	t	f	f	t	confirmed	Ñandú O'Brien	ana@example.com	\N	Mompox	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
3	seat	-6952193920146948351	2026-12-29 20:16:14.784+00	2026-12-29 20:16:14.812+00	\N	20000000	800000	0	0	20800000	520	7	f	f	t	f	t	confirmed	Ana Gómez	luis@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
4	cancelled	8110095367960408113	2026-12-29 20:16:15.026+00	2026-12-29 20:16:15.046+00	2026-12-29 20:16:15.392+00	20000000	800000	0	0	20800000	20	5	f	f	f	f	t	cancelled	Ana Gómez	ana@example.com	\N	Cali	F1	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
5	nowhere	9042292799901818553	2026-12-29 20:16:15.674+00	2026-12-29 20:16:15.674+00	\N	\N	\N	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	ana@example.com	\N	Atlantis	\N	unknown_destination	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
6	family.1	-6324778724442749547	2026-12-29 20:16:15.868+00	2026-12-29 20:16:15.895+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	confirmed	Ana Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
7	family.2	5297135259116041164	2026-12-29 20:16:15.868+00	2026-12-29 20:16:15.895+00	\N	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	confirmed	Luis Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
8	family.3	8141627135400432078	2026-12-29 20:16:15.868+00	2026-12-29 20:16:15.895+00	\N	20000000	800000	0	0	20800000	20	7	f	f	f	f	f	confirmed	Eva Gómez	family@example.com	\N	Cali	\N	\N	\N	f	bookings	family	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
9	of-shop	8233627035284680615	2026-12-29 20:16:16.097+00	2026-12-29 20:16:16.121+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	shop@example.com	\N	Cali	\N	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
10	past-2	-4725697542056001119	2026-12-29 20:16:16.444+00	2025-04-05 17:00:00+00	\N	30000000	0	0	0	30000000	0	8	f	f	t	f	f	confirmed	Mía Gil	teo@example.com	\N	Cartagena	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
11	past-1	6630280504157511903	2026-12-29 20:16:16.454+00	2025-03-04 17:00:00+00	\N	20000000	0	0	0	20000000	0	40	f	f	f	f	f	confirmed	Teo Gil	teo@example.com	\N	Cali	\N	\N	\N	t	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
1	adult	3128301639498651514	2026-12-29 20:16:14.131+00	2026-12-29 20:16:14.209+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana María Gómez	ana@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	{"email": "ana@example.com", "language": null, "flight_id": null, "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
12	moved	3113789523760362929	2026-12-29 20:16:17.658+00	2026-12-29 20:16:17.678+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	moved@example.com	\N	Cali	F4	\N	\N	f	bookings	\N	\N	{"email": "moved@example.com", "language": null, "flight_id": "F3", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	\N	\N	\N	\N	\N	\N	\N
13	forgotten	0	2026-12-29 20:16:18.212+00	2026-12-29 20:16:18.229+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	\N	\N	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	2026-12-29 20:16:18.345+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
14	stranded	-3122946194307554244	2026-12-29 20:16:18.915+00	2026-12-29 20:16:18.935+00	2026-12-29 20:16:19.109+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	stranded@example.com	\N	Cali	F5	flight_cancelled	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  	4070944800000  	\N	\N	\N	\N	\N	\N
15	spelled	-1394251140318968937	2026-12-29 20:16:19.228+00	2026-12-29 20:16:19.254+00	\N	20000000	800000	4000000	0	24800000	524	30	t	f	t	f	f	confirmed	Eva Ruiz	eva@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
16	held	-224303978673139799	2026-12-29 20:16:20.19+00	2026-12-29 20:16:20.22+00	\N	30000000	800000	0	0	30800000	530	34	f	f	t	f	t	confirmed	Ana Gómez	held@example.com	\N	Cali	F6	\N	\N	f	shop-7	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	en	\N	\N	\N	\N	\N	4070944800000 4070948400000 Pasto	\N	4070944800000	30800000	\N	\N	\N	\N
17	wrong-price	-224303978673139799	2026-12-29 20:16:20.371+00	2026-12-29 20:16:20.371+00	\N	20000000	800000	0	\N	\N	\N	34	f	f	\N	f	t	rejected	Ana Gómez	held@example.com	\N	Cali	F6	price_changed	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	30800000	t	\N	\N	\N	\N	100	\N	\N	\N	\N
22	alone	1263415873665962929	2026-12-29 20:16:23.346+00	2026-12-29 20:16:23.372+00	2026-12-29 20:16:23.856+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	cancelled	Ana Gómez	alone@example.com	\N	Cali	F7	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	\N	\N
20025	in-epoch	-2293440548241529383	2026-12-29 20:16:25.145+00	2026-12-29 20:16:25.16+00	\N	20000000	800000	0	0	20800000	520	34	f	f	t	f	t	confirmed	Ana Gómez	epoch@example.com	\N	Cali	\N	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1798575384895	1798575384895	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
20026	mended	-9187499907446825511	2026-12-29 20:16:28.916+00	2026-12-29 20:16:28.943+00	\N	20000000	800000	0	0	20800000	520	28	f	f	t	f	f	confirmed	Li	li@example.com	\N	Cali	\N	\N	\N	f	unknown	\N	\N	\N	\N	\N	\N	t	\N	\N	\N	\N	\N	1798575384895	1798575384895	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
18	trip.1	-2427656983633341620	2026-12-29 20:16:21.498+00	2026-12-29 20:16:21.533+00	2026-12-29 20:16:22.162+00	20000000	800000	0	0	20800000	520	34	f	f	t	f	f	cancelled	Ana Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	\N	\N
19	trip.2	-7995732376609549123	2026-12-29 20:16:21.498+00	2026-12-29 20:16:21.533+00	2026-12-29 20:16:22.162+00	20000000	800000	0	0	20800000	20	9	f	f	f	f	f	cancelled	Luis Gómez	trip@example.com	\N	Cali	F7	exchanged	\N	f	shop-7	trip	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	\N	\N	7c8a1f43-4fa0-4b58-9c53-843acc194db0.2	\N	\N
24	99169758-2e2e-4a15-b37e-31ea0a462c74.1	3612137679461099442	2026-12-29 20:16:24.609+00	2026-12-29 20:16:24.648+00	\N	30000000	800000	4000000	0	34800000	34	34	t	f	f	f	f	confirmed	Ana Gómez	alone@example.com	\N	Cali	F8	\N	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	34800000	16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	\N	exchange 99169758-2e2e-4a15-b37e-31ea0a462c74.1	22
23	16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	1260546148316899894	2026-12-29 20:16:23.856+00	2026-12-29 20:16:23.898+00	2026-12-29 20:16:24.609+00	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	cancelled	Ana Gómez	alone@example.com	\N	Cali	F8	exchanged	\N	f	bookings	\N	\N	\N	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	2099-01-01 10:00:00+00	guest	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	4070944800000  Tenerife	\N	30800000	alone	99169758-2e2e-4a15-b37e-31ea0a462c74.1	exchange 16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	22
21	7c8a1f43-4fa0-4b58-9c53-843acc194db0.2	-7990949501027777398	2026-12-29 20:16:22.162+00	2026-12-29 20:16:22.221+00	\N	30000000	800000	0	0	30800000	30	9	f	f	f	f	f	confirmed	Luis Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Luis Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.2	\N	exchange 7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	\N
20	7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	-2436266159680530725	2026-12-29 20:16:22.162+00	2026-12-29 20:16:22.221+00	\N	30000000	800000	0	0	30800000	30	34	f	f	f	f	f	confirmed	Ana Gómez	trip@example.com	\N	Cali	F8	\N	\N	f	shop-7	trip	\N	{"email": "trip@example.com", "language": null, "flight_id": "F8", "passenger_name": "Ana Gómez"}	\N	\N	\N	t	\N	\N	2099-01-01 10:00:00+00	\N	\N	\N	\N	\N	\N	+57 300 0000000	\N	\N	\N	\N	\N	\N	4070944800000  Tenerife	\N	\N	30800000	trip.1	\N	exchange 7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	\N
\.
COPY public.changes (number, subject, at, by, before, after) FROM stdin;
1	destination Mompox	2026-12-29 20:16:13.524+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000}
2	flight F1	2026-12-29 20:16:13.896+00	guest	\N	{"seats": 3, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
3	flight F3	2026-12-29 20:16:17.248+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
4	flight F4	2026-12-29 20:16:17.467+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
5	flight F3	2026-12-29 20:16:17.951+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
6	flight F5	2026-12-29 20:16:18.641+00	guest	\N	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
7	flight F5	2026-12-29 20:16:19.109+00	guest	{"seats": 9, "departs_at": "2099-01-01T10:00:00.000Z"}	{"cancelled": true}
8	flight F6	2026-12-29 20:16:19.615+00	guest	\N	{"seats": 9, "origin": "Pasto", "base_fare": 30000000, "arrives_at": "2099-01-01T11:00:00.000Z", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali", "sale_ends_at": "2098-12-31T10:00:00.000Z"}
9	destination Tenerife	2026-12-29 20:16:20.623+00	guest	\N	{"tax": 1900, "pet_tax": 5000000, "base_fare": 41000000, "time_zone": "Atlantic/Canary"}
10	flight F7	2026-12-29 20:16:20.9+00	guest	\N	{"seats": 9, "origin": "Tenerife", "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
11	flight F8	2026-12-29 20:16:21.253+00	guest	\N	{"seats": 9, "origin": "Tenerife", "base_fare": 30000000, "departs_at": "2099-01-01T10:00:00.000Z", "destination": "Cali"}
\.
COPY public.checkpoints (number, made_at, pending, is_only_row) FROM stdin;
28	2026-12-29 20:16:41.371+00	10026	t
\.
COPY public.commands (command, at, request_id) FROM stdin;
a2552466-629d-9031-02cc-03853e8a66f4	2026-12-29 20:16:16.734877+00	adult
e442486d-3fdb-a457-cc5a-00b5afa2f1ca	2026-12-29 20:16:23.002846+00	7c8a1f43-4fa0-4b58-9c53-843acc194db0.1
5a6be9c4-7d45-8318-3156-7a842fc57de1	2026-12-29 20:16:23.002846+00	7c8a1f43-4fa0-4b58-9c53-843acc194db0.2
\.
COPY public.comments (booking_number, request_id, destination, publisher, written_at, text, rating, sentiment, topics) FROM stdin;
1	adult	Cali	bookings	2026-12-29 20:16:17.02+00	The crew was very kind	5	positive	staff
\.
COPY public.customers (email, points, bookings, latest) FROM stdin;
luis@example.com	520	1	{3}
ana@example.com	561	2	{1,2,4}
family@example.com	560	3	{6,7,8}
shop@example.com	520	1	{9}
teo@example.com	0	2	{10,11}
moved@example.com	520	1	{12}
stranded@example.com	500	0	{14}
eva@example.com	524	1	{15}
held@example.com	530	1	{16}
trip@example.com	560	2	{18,19,21,20}
alone@example.com	534	1	{22,23,24}
epoch@example.com	520	1	{20025}
li@example.com	520	1	{20026}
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
\.
COPY public.drains (queue, drained_at, empty_at, consumers, confirmed_by) FROM stdin;
booking-intake.changes	2026-12-29 20:16:19.091+00	\N	1	{ce74b032bc8f71897d2d65143cabe345}
\.
COPY public.epochs (epoch, began_at, cause, complete_until, loss_seen_at, last_beat, first_number) FROM stdin;
1798575384895	2026-12-29 20:16:24.895+00	loss	2026-12-29 20:16:24+00	2026-12-29 20:16:24.895+00	14	20025
\.
COPY public.erasures (command, progress, at) FROM stdin;
d9c6546c-7466-8432-dbbb-5aee539557f3	{"record":"19919f8a0674cc25197e5d8b0b954f46","lastBooking":13,"bookings":1,"upcoming":{"ids":[]},"pending":{"ids":[]},"emptied":["forgotten"],"isFinished":true}	2026-12-29 20:16:18.345112+00
\.
COPY public.flights (flight_id, destination, departs_at, seats, seats_taken, revision, cancelled_at, origin, arrives_at, base_fare, tax, sale_ends_at, held_until) FROM stdin;
F1	Cali	2099-01-01 10:00:00+00	3	1	\N	\N	\N	\N	\N	\N	\N	\N
F4	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	\N	\N	\N	\N	\N	\N
F3	Cali	2099-01-01 10:00:00+00	0	0	\N	2026-12-29 20:16:17.951+00	\N	\N	\N	\N	\N	\N
F5	Cali	2099-01-01 10:00:00+00	0	0	\N	2026-12-29 20:16:19.109+00	\N	\N	\N	\N	\N	\N
F6	Cali	2099-01-01 10:00:00+00	9	1	\N	\N	Pasto	2099-01-01 11:00:00+00	30000000	\N	2098-12-31 10:00:00+00	2026-12-29 20:31:19.694+00
F7	Cali	2099-01-01 10:00:00+00	9	0	\N	\N	Tenerife	\N	\N	\N	\N	\N
F8	Cali	2099-01-01 10:00:00+00	9	3	\N	\N	Tenerife	\N	30000000	\N	\N	\N
\.
COPY public.forgotten (command, at, by, bookings, up_to) FROM stdin;
19919f8a-0674-cc25-197e-5d8b0b954f46	2026-12-29 20:16:18.345112+00	guest	1	13
\.
COPY public.group_askers (group_id, reply_to, correlation_id, asked_at, ignored) FROM stdin;
family	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFDZAAAAAGs0FG0=.eg6SpeEK1p7xz0cuWzCHZA==	73f1fe93-1485-40c5-9ccc-d772b5c9cce6	2026-12-29 20:16:15.868083+00	\N
trip	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFRcAAAAAGs0FG0=.E0UR/Rmyuv6pGDXPEuS44w==	a7ad937a-0439-4cd2-b0dd-34041cc381ea	2026-12-29 20:16:21.498176+00	\N
exchange 7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFUAAAAAAGs0FG0=.TrKu+o45CuAaKoIhkS3b0A==	2539f92e-5d31-4158-8113-7dda839c57aa	2026-12-29 20:16:22.162225+00	\N
exchange 16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFWzAAAAAGs0FG0=.uoTo12LSCnesz4pnXXUl2Q==	23081862-f4d3-4b45-8434-6059732092d3	2026-12-29 20:16:23.855713+00	\N
exchange 99169758-2e2e-4a15-b37e-31ea0a462c74.1	amq.rabbitmq.reply-to.g1h2AA9yZXBseUAxMDM5Mzc2ODQAAFX+AAAAAGs0FG0=.RokrKwFKl8XFEaIS76Dpxw==	b23f4358-d84d-4a30-a7c7-a7f9d79d0f92	2026-12-29 20:16:24.609073+00	\N
\.
COPY public.groups (group_id, content_hash, members, reads_spellings) FROM stdin;
family	273323076524496856	{6,7,8}	t
exchange 7c8a1f43-4fa0-4b58-9c53-843acc194db0.1	0	{20,21}	t
trip	-3804891049595372761	{18,19,20,21}	t
exchange 16e792af-6b2a-45c9-bb97-ce1d6c69277b.1	0	{23}	t
exchange 99169758-2e2e-4a15-b37e-31ea0a462c74.1	0	{24}	t
\.
COPY public.heartbeat (beat, at, is_only_row) FROM stdin;
39	2026-12-29 20:16:41.235+00	t
\.
COPY public.held_seats (publisher, hold_id, flight_id, seats, expires_at, base_fare, tax, pet_tax, departs_ms) FROM stdin;
\.
COPY public.holds (publisher, hold_id, content_hash, expires_at, reply) FROM stdin;
shop-7	cart	-4100271353835478270	2026-12-29 20:31:19.694+00	{"ok":true,"expires_at":"2026-12-29T20:31:19.694Z","flights":[{"flight_id":"F6","seats":1,"departs_at":"2099-01-01T10:00:00.000Z","base_fare":30000000,"tax":800000,"pet_tax":4000000,"promotion_discount":3000000}]}
\.
COPY public.inbox (number, queue, properties, body, is_repeat, stored_at, state, subject, behind, not_before, starts, claimed_until, result, publisher, affects, awaits) FROM stdin;
\.
COPY public.installation (currency, is_only_row) FROM stdin;
COP	t
\.
COPY public.leases (queue, term, acquired_at, recent) FROM stdin;
booking-intake.changes	1	2026-12-29 20:16:41.072363+00	{}
booking-intake.aftersales	1	2026-12-29 20:16:41.073065+00	{}
\.
COPY public.lineage (server_start, history, path, epoch, skipped_changes, is_only_row) FROM stdin;
2026-12-29 20:13:49.043244+00	7724821703992331846/00000001	base/16682/16872	1798575384895	10	t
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
3652226b-98ca-a038-df2e-83eabe6c4a82	comment	adult	7	\N	f	2026-12-29 20:16:17.019533+00
\.
COPY public.schema_versions (version, applied_at) FROM stdin;
1	2026-12-29 20:16:10.749731+00
2	2026-12-29 20:16:10.749731+00
3	2026-12-29 20:16:10.749731+00
4	2026-12-29 20:16:10.749731+00
5	2026-12-29 20:16:10.749731+00
6	2026-12-29 20:16:10.749731+00
7	2026-12-29 20:16:10.749731+00
8	2026-12-29 20:16:10.749731+00
9	2026-12-29 20:16:10.749731+00
10	2026-12-29 20:16:10.749731+00
11	2026-12-29 20:16:10.749731+00
12	2026-12-29 20:16:10.749731+00
13	2026-12-29 20:16:10.749731+00
14	2026-12-29 20:16:10.749731+00
15	2026-12-29 20:16:10.749731+00
16	2026-12-29 20:16:10.749731+00
17	2026-12-29 20:16:10.749731+00
18	2026-12-29 20:16:10.749731+00
19	2026-12-29 20:16:10.749731+00
20	2026-12-29 20:16:10.749731+00
21	2026-12-29 20:16:10.749731+00
22	2026-12-29 20:16:10.749731+00
\.
COPY public.unannounced (event_id, booking_number, since) FROM stdin;
\.
SELECT pg_catalog.setval('public.bookings_number_seq', 20029, true);
SELECT pg_catalog.setval('public.changes_number_seq', 11, true);
SELECT pg_catalog.setval('public.inbox_number_seq', 21, true);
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
CREATE INDEX changes_of_subject ON public.changes USING btree (subject, number);
CREATE INDEX commands_at ON public.commands USING btree (at);
CREATE INDEX commands_of_bookings ON public.commands USING btree (request_id) WHERE (request_id IS NOT NULL);
CREATE INDEX comments_time ON public.comments USING btree (written_at, booking_number);
CREATE INDEX erasures_at ON public.erasures USING btree (at);
CREATE INDEX flights_by_departure ON public.flights USING btree (departs_at, flight_id);
CREATE INDEX flights_by_destination ON public.flights USING btree (destination, departs_at, flight_id);
CREATE INDEX flights_by_origin ON public.flights USING btree (origin, departs_at, flight_id) WHERE (origin IS NOT NULL);
CREATE INDEX flights_by_route ON public.flights USING btree (origin, destination, departs_at, flight_id) WHERE (origin IS NOT NULL);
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

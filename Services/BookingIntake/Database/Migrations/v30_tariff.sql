-- Tables are altered in the order in which running replicas lock them.
LOCK TABLE flights IN EXCLUSIVE MODE;
ALTER TABLE held_seats ADD COLUMN discount bigint; -- of the promotion; null for the standard 10 %

CREATE TABLE tariffs ( -- every revision; the last one applies
    revision bigint PRIMARY KEY,
    at timestamptz(3) NOT NULL DEFAULT now(),
    by text NOT NULL,
    command uuid NOT NULL, -- identifies the tariff.set, as in `commands`
    has_rules boolean NOT NULL,
    time_zone text NOT NULL, -- the installation's at that time, so that all replicas agree on the day of a departure
    tariff text NOT NULL); -- JSON

CREATE TABLE offers ( -- what pricing has computed from the tariff; without a row, the stored amounts apply
    subject text COLLATE "C" PRIMARY KEY, -- 'flight ID', or 'destination NAME' for the sales without a flight
    starts_ms bigint[] NOT NULL DEFAULT '{}', -- of each period after the first
    periods text NOT NULL DEFAULT '', -- their steps by load, separated by '|'; nothing is on sale in an empty period
    renew_at timestamptz(3)); -- null if the offer lasts until the departure
CREATE INDEX offers_to_renew ON offers (renew_at) WHERE renew_at IS NOT NULL;

CREATE TABLE outdated_offers ( -- from a change of an offer's inputs until the new offer is stored
    subject text COLLATE "C" PRIMARY KEY,
    number bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
    since timestamptz(3) NOT NULL DEFAULT now(),
    claimed_at timestamptz) -- when a replica began to ask pricing
    WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, fillfactor = 50);

CREATE TABLE offer_askers ( -- the replies that wait for new offers
    command bigint PRIMARY KEY, -- its number in the inbox
    subject text COLLATE "C", -- the flight whose offer is awaited; null for all offers up to last_number
    last_number bigint NOT NULL,
    reply_to text NOT NULL,
    correlation_id text NOT NULL, -- empty for none
    traceparent text,
    type text NOT NULL,
    reply text NOT NULL) -- JSON
    WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);

CREATE FUNCTION has_tariff() RETURNS boolean LANGUAGE plpgsql STABLE AS $$ BEGIN
    RETURN coalesce((SELECT has_rules FROM tariffs ORDER BY revision DESC LIMIT 1), false); END $$;

-- A transaction that outdates many offers takes this lock exclusively, so that it misses no flight that is being added.
-- A transaction that changes a flight or stores offers shares the lock. Sales do not need it. Its key is arbitrary.
CREATE FUNCTION lock_offers(is_exclusive boolean) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
    IF is_exclusive THEN PERFORM pg_advisory_xact_lock(7236180942);
    ELSE PERFORM pg_advisory_xact_lock_shared(7236180942); END IF; END $$;

-- The update of an existing row locks it, so that no offer from the former inputs can be stored meanwhile.
CREATE FUNCTION outdate_offers(subjects text[]) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO outdated_offers (subject) SELECT unnest(subjects) ON CONFLICT (subject) DO UPDATE SET claimed_at = NULL;
END $$;

-- Triggers outdate the offers, so that no change escapes, not even one by a replica of the previous release.
CREATE FUNCTION outdate_offer_of_flight() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF (OLD.destination, OLD.origin, OLD.departs_at, OLD.base_fare, OLD.tax, OLD.pet_tax) IS NOT DISTINCT FROM
        (NEW.destination, NEW.origin, NEW.departs_at, NEW.base_fare, NEW.tax, NEW.pet_tax) THEN RETURN NULL; END IF;
    PERFORM lock_offers(false);
    IF NOT has_tariff() THEN RETURN NULL; END IF;
    PERFORM outdate_offers(ARRAY['flight ' || NEW.flight_id]);
    -- A flight that is new, has another destination, or had departed, has no former price that could stay on sale.
    IF OLD.destination IS DISTINCT FROM NEW.destination OR OLD.departs_at <= now() THEN
        INSERT INTO offers (subject) VALUES ('flight ' || NEW.flight_id)
        ON CONFLICT (subject) DO UPDATE SET starts_ms = DEFAULT, periods = DEFAULT, renew_at = NULL;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER outdate_offer AFTER INSERT OR UPDATE OF destination, origin, departs_at, base_fare, tax, pet_tax
    ON flights FOR EACH ROW EXECUTE FUNCTION outdate_offer_of_flight();

CREATE FUNCTION outdate_offers_of_destination() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    has_new_amounts boolean := (OLD.base_fare, OLD.tax, OLD.pet_tax) IS DISTINCT FROM (NEW.base_fare, NEW.tax, NEW.pet_tax);
    has_new_zone boolean := OLD.time_zone IS DISTINCT FROM NEW.time_zone;
BEGIN
    PERFORM lock_offers(true);
    IF NOT has_tariff() THEN RETURN NULL; END IF;
    PERFORM outdate_offers(ARRAY(
        SELECT 'flight ' || flight_id FROM flights WHERE has_new_amounts AND destination = NEW.destination
            AND departs_at > now() AND cancelled_at IS NULL
        UNION SELECT 'flight ' || flight_id FROM flights WHERE has_new_zone AND origin = NEW.destination
            AND departs_at > now() AND cancelled_at IS NULL
        UNION SELECT 'destination ' || NEW.destination WHERE has_new_amounts));
    IF TG_OP = 'INSERT' THEN
        INSERT INTO offers (subject) VALUES ('destination ' || NEW.destination) ON CONFLICT DO NOTHING;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER outdate_offers AFTER INSERT OR UPDATE ON destinations
    FOR EACH ROW EXECUTE FUNCTION outdate_offers_of_destination();

-- Release 2.0 ignores offers, so it must not sell while rules exist. It calls current_epoch() for each sale and in its
-- readiness check, and seats_held_by() for each hold. Later releases call the two functions by their new names. The
-- error's class means an unavailable server, so the replica leaves its messages to the other replicas.
CREATE FUNCTION refuse_release_without_tariff() RETURNS void LANGUAGE plpgsql STABLE AS $$ BEGIN
    IF has_tariff() THEN
        RAISE 'the tariff has rules, which this release ignores; upgrade the replica, or empty the tariff'
            USING ERRCODE = '57000';
    END IF;
END $$;
ALTER FUNCTION current_epoch RENAME TO checked_epoch;
CREATE FUNCTION current_epoch() RETURNS bigint LANGUAGE plpgsql STABLE AS $$ BEGIN
    PERFORM refuse_release_without_tariff();
    RETURN checked_epoch(); END $$;
ALTER FUNCTION seats_held_by RENAME TO seats_held_by_publisher;
CREATE FUNCTION seats_held_by(holder text, moment timestamptz) RETURNS bigint LANGUAGE plpgsql STABLE AS $$ BEGIN
    PERFORM refuse_release_without_tariff();
    RETURN seats_held_by_publisher(holder, moment); END $$;

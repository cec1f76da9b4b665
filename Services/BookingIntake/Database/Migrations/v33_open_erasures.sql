CREATE TABLE open_erasures ( -- the erased bookings of each customer.forget, until nothing of them remains anywhere
    command uuid NOT NULL, -- as in the table erasures
    booking_number bigint NOT NULL,
    is_preview boolean NOT NULL,
    address text COLLATE "C", -- a hash of the address by which a later command finds the row
    addresses text[] NOT NULL DEFAULT '{}', -- hashes of all addresses that the booking has had
    legs bigint[] NOT NULL DEFAULT '{}', -- the passenger's bookings in this trip that have a former address
    related bigint[] NOT NULL DEFAULT '{}', -- such bookings in other trips, which may be a namesake's
    PRIMARY KEY (command, booking_number));
CREATE INDEX open_erasures_of_addresses ON open_erasures (address);
CREATE INDEX open_erasures_of_bookings ON open_erasures (booking_number);

ALTER TABLE erasures ADD COLUMN purged bigint; -- the number of purged dead letters; null until nothing remains

-- Releases up to 2.0 kept the unchecked texts of an erased request, in which a sender may have put a name.
UPDATE bookings b SET
    destination = (SELECT d.destination FROM destinations d WHERE d.destination = b.destination),
    flight_id = (SELECT f.flight_id FROM flights f WHERE f.flight_id = b.flight_id),
    problems = (
        SELECT jsonb_build_object('problems', jsonb_agg(CASE WHEN p ->> 'problem' LIKE 'is not a known field%'
            THEN p || '{"field": "body", "problem": "had a problem whose description was erased"}' ELSE p END
            ORDER BY place))
        FROM jsonb_array_elements(b.problems -> 'problems') WITH ORDINALITY AS e(p, place) HAVING count(*) > 0)
    WHERE status = 'rejected' AND erased_at IS NOT NULL;

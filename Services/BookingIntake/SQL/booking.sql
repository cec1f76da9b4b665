-- The way of a booking, alone or in a group.

-- name: insertRequests
{insertFrom} unnest($1::text[], $2::bigint[], $3::text[], $4::smallint[], $5::text[], $6::text[], $7::text[],
    $8::boolean[], $9::boolean[], $10::text[], $11::bigint[], $12::jsonb[], $13::text[])
AS r(request_id, content_hash, passenger_name, passenger_age, email, customer, destination,
    has_pet, has_promotion, flight_id, expires_at, problems, publisher)
{judgeRequests}

-- name: insertOneRequest
-- A lone booking waits for it, and PostgreSQL is faster without `unnest`.
{insertFrom} (SELECT $1::text AS request_id, $2::bigint AS content_hash, $3::text AS passenger_name,
    $4::smallint AS passenger_age, $5::text AS email, $6::text AS customer, $7::text AS destination,
    $8::boolean AS has_pet, $9::boolean AS has_promotion, $10::text AS flight_id, $11::bigint AS expires_at,
    $12::jsonb AS problems, $13::text AS publisher) AS r
{judgeRequests}

-- name: insertFrom
INSERT INTO bookings AS b (request_id, content_hash, passenger_name, passenger_age, email, customer,
    destination, has_pet, has_promotion, flight_id, problems, publisher, group_id, base_fare, tax, pet_tax,
    accepted_at, status, reason, settled_at)
SELECT r.request_id, r.content_hash, r.passenger_name, r.passenger_age, r.email, r.customer,
    r.destination, r.has_pet, r.has_promotion, r.flight_id, r.problems, r.publisher, $14::text,
    d.base_fare, d.tax, CASE WHEN r.has_pet THEN d.pet_tax ELSE 0 END,
    now(), CASE WHEN v.reason IS NULL THEN 'pending' ELSE 'rejected' END, v.reason,
    CASE WHEN v.reason IS NOT NULL THEN now() END
FROM

-- name: judgeRequests
-- The order of the reasons is the contract's: invalid, expired, unknown destination.
LEFT JOIN destinations d ON d.destination = r.destination
CROSS JOIN LATERAL (SELECT CASE
    WHEN r.problems IS NOT NULL THEN 'invalid_request'
    WHEN r.expires_at <= extract(epoch FROM now()) * 1000 THEN 'expired'
    WHEN d.destination IS NULL THEN 'unknown_destination' END AS reason) v
WHERE r.request_id IS NOT NULL
ORDER BY r.request_id
ON CONFLICT (request_id) DO NOTHING
RETURNING {newColumns}

-- name: lockStored
SELECT {columns} FROM bookings b WHERE request_id = ANY($1::text[]) ORDER BY number FOR UPDATE

-- name: rememberAskers
WITH asked AS (
    INSERT INTO askers (booking_number, reply_to, correlation_id)
    SELECT * FROM unnest($1::bigint[], $2::text[], $3::text[]) ORDER BY 1 ON CONFLICT DO NOTHING)
UPDATE bookings SET has_askers = true WHERE number = ANY($1::bigint[])

-- name: seatedFlights
SELECT flight_id, destination, departs_at <= now(), seats - seats_taken, cancelled_at IS NOT NULL, seats,
    (date_part('epoch', departs_at) * 1000)::bigint
FROM flights WHERE flight_id = ANY($1::text[]) ORDER BY flight_id

-- name: takeSeats
UPDATE flights f SET seats_taken = seats_taken + t.seats
FROM unnest($1::text[], $2::int[]) AS t(flight_id, seats) WHERE f.flight_id = t.flight_id

-- name: reject
UPDATE bookings b SET status = 'rejected', settled_at = now(), reason = r.reason
FROM unnest($1::bigint[], $2::text[]) AS r(number, reason)
WHERE b.number = r.number AND b.number = ANY($1::bigint[])
RETURNING {columns}

-- name: noteLatest
-- Keeps the numbers of a customer's latest 20 bookings, for `alike`.
latest = (c.latest || excluded.latest)[greatest(1, cardinality(c.latest) + cardinality(excluded.latest) - 19):]

-- name: confirmOne
-- `confirm` for one booking. A lone booking waits for it, and without joins it takes a third less time.
WITH open AS (
    SELECT number, coalesce(customer, email) AS customer FROM bookings
    WHERE number = $1::bigint AND request_id = $2::text AND status = 'pending' FOR UPDATE
), served AS (
    INSERT INTO customers AS c (email, points, bookings, latest)
    SELECT customer, $5::bigint + {firstBookingBonus}, 1, ARRAY[number] FROM open
    ON CONFLICT (email) DO UPDATE SET
        points = c.points + excluded.points - {firstBookingBonus}, bookings = c.bookings + 1,
        {noteLatest}
    RETURNING xmax = 0 AS is_new
), noted AS (
    INSERT INTO announcements (first_number, numbers)
    SELECT number, ARRAY[number] FROM open ON CONFLICT DO NOTHING
)
UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = $3::bigint,
    total_price = $4::bigint, first_booking = s.is_new,
    loyalty_points = $5::bigint + CASE WHEN s.is_new THEN {firstBookingBonus} ELSE 0 END
FROM served s WHERE b.number = $1::bigint
RETURNING {columns}

-- name: confirm
-- An address gets the bonus with the first of its bookings in this batch, if the address is new: `xmax = 0` is true for rows that
-- this statement inserted, and false for those that it updated.
--
-- PostgreSQL keeps a copy of each row of every further source that is joined for an update or a lock, which was a fifth of its
-- work; so there is one source for each. The first bookings are looked up and not joined: PostgreSQL expects one row there
-- and would compare each with each, which took half of the time for 256.
WITH locked AS (
    SELECT number, request_id, coalesce(customer, email) AS customer FROM bookings
    WHERE number = ANY($1::bigint[]) AND status = 'pending' ORDER BY number FOR UPDATE
), open AS (
    SELECT * FROM locked JOIN
        unnest($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[])
            AS p(number, request_id, discount, total_price, points) USING (number, request_id)
), earned AS (
    SELECT customer, min(number) AS first, count(*) AS bookings, sum(points) AS points,
        array_agg(number) AS numbers
    FROM open GROUP BY customer
), served AS (
    INSERT INTO customers AS c (email, points, bookings, latest)
    SELECT customer, points + {firstBookingBonus}, bookings, numbers FROM earned ORDER BY customer
    ON CONFLICT (email) DO UPDATE SET
        points = c.points + excluded.points - {firstBookingBonus},
        bookings = c.bookings + excluded.bookings, {noteLatest}
    RETURNING email, xmax = 0 AS is_new
), noted AS (
    INSERT INTO announcements (first_number, numbers)
    SELECT min(number), array_agg(number) FROM open HAVING count(*) > 0 ON CONFLICT DO NOTHING
), priced AS MATERIALIZED (
    SELECT number, discount, total_price, points, number IN (SELECT first FROM earned)
        AND customer IN (SELECT email FROM served WHERE is_new) AS is_first
    FROM open
)
UPDATE bookings b SET status = 'confirmed', settled_at = now(), discount = p.discount,
    total_price = p.total_price, first_booking = p.is_first,
    loyalty_points = p.points + CASE WHEN p.is_first THEN {firstBookingBonus} ELSE 0 END
FROM priced p WHERE b.number = p.number
RETURNING {columns}

-- name: lockMembers
SELECT 1 FROM bookings WHERE number = ANY(SELECT unnest(members) FROM groups WHERE group_id = $1)
ORDER BY number FOR UPDATE

-- name: members
SELECT {columns} FROM groups g CROSS JOIN LATERAL unnest(g.members) WITH ORDINALITY AS m(number, place)
JOIN bookings b ON b.number = m.number WHERE g.group_id = $1 ORDER BY m.place

-- What happens to a booking after it is confirmed.

-- name: lockBookings
SELECT {columns} FROM bookings b WHERE number = ANY($1::bigint[])
ORDER BY number FOR UPDATE

-- name: takePointsBack
WITH left_behind AS (
    SELECT c.email, t.points, t.bookings FROM customers c
    JOIN unnest($1::text[], $2::bigint[], $3::bigint[]) AS t(email, points, bookings) USING (email)
    WHERE c.email = ANY($1::text[]) ORDER BY c.email FOR UPDATE OF c)
UPDATE customers c SET points = c.points - l.points, bookings = c.bookings - l.bookings
FROM left_behind l WHERE c.email = l.email

-- name: freeSeats
WITH freed AS (
    SELECT f.flight_id, t.seats FROM flights f
    JOIN unnest($1::text[], $2::int[]) AS t(flight_id, seats) USING (flight_id)
    ORDER BY f.flight_id FOR UPDATE OF f)
UPDATE flights f SET seats_taken = seats_taken - freed.seats
FROM freed WHERE f.flight_id = freed.flight_id

-- name: cancel
UPDATE bookings b SET status = 'cancelled', cancelled_at = now() WHERE number = ANY($1::bigint[])
RETURNING {columns}

-- name: changeBooking
UPDATE bookings b SET passenger_name = $2, email = $3, customer = nullif($4, $3), flight_id = $5,
    revision = coalesce($6, revision), confirmed_as = coalesce(confirmed_as, {confirmedAs})
WHERE number = $1 RETURNING {columns}

-- name: confirmedAs
-- What a booking was confirmed with, so that its confirmation keeps its bytes.
jsonb_build_object('passenger_name', passenger_name, 'email', email, 'flight_id', flight_id)

-- name: moveSeat
UPDATE flights SET seats_taken = seats_taken + CASE WHEN flight_id = $1 THEN 1 ELSE -1 END
WHERE flight_id = $1 OR flight_id = $2

-- name: nextChanges
SELECT (SELECT coalesce(max(change), 0) + 1 FROM booking_changes WHERE booking_number = n.number),
    (date_part('epoch', now()) * 1000)::bigint
FROM unnest($1::bigint[]) WITH ORDINALITY AS n(number, place) ORDER BY n.place

-- name: insertChanges
INSERT INTO booking_changes (booking_number, change, event)
SELECT * FROM unnest($1::bigint[], $2::int[], $3::text[])

-- name: forgetChanges
UPDATE booking_changes c SET event = NULL FROM unnest($1::bigint[], $2::int[]) AS e(number, change)
WHERE c.booking_number = e.number AND c.change = e.change

-- name: unannouncedChanges
SELECT event FROM booking_changes
WHERE event IS NOT NULL AND changed_at < now() - $1::int * interval '1 second' ORDER BY changed_at LIMIT 500

-- name: movePassengers
UPDATE bookings b SET flight_id = $2,
    confirmed_as = CASE WHEN status = 'confirmed' THEN coalesce(confirmed_as, {confirmedAs}) END
WHERE number = ANY($1::bigint[]) RETURNING {columns}

-- name: passengers
SELECT request_id, number, passenger_name, passenger_age, email, has_pet, group_id, publisher FROM bookings
WHERE flight_id = $1 AND status IN ('pending', 'confirmed') AND number > $2 ORDER BY number LIMIT 301

-- name: noteOutcomes
INSERT INTO announcements AS a (first_number, numbers) VALUES ($1, $2::bigint[])
ON CONFLICT (first_number) DO UPDATE SET numbers = a.numbers || excluded.numbers

-- name: seated
SELECT {columns} FROM bookings b
WHERE flight_id = $1 AND status IN ('pending', 'confirmed') ORDER BY number

-- name: forgetCustomer
WITH emptied AS (
    UPDATE bookings SET passenger_name = NULL, email = NULL, customer = NULL, confirmed_as = NULL
    WHERE number > $2 AND number <= $3 AND status <> 'pending' AND (customer = $1 OR lower(email) = $1
        OR lower(confirmed_as ->> 'email') = $1)
    RETURNING number
), silenced AS (
    DELETE FROM comments WHERE booking_number IN (SELECT number FROM emptied)
), unsaid AS (
    UPDATE booking_changes SET event = NULL WHERE booking_number IN (SELECT number FROM emptied)
)
INSERT INTO forgotten AS f (command, by, bookings, up_to)
SELECT {command}, $6, count(*), $3 FROM emptied
ON CONFLICT (command) DO UPDATE SET
    bookings = f.bookings + excluded.bookings, up_to = greatest(f.up_to, excluded.up_to)
RETURNING bookings

-- name: keepComment
INSERT INTO comments AS c (booking_number, request_id, destination, publisher, text, rating, sentiment, topics)
VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
ON CONFLICT (booking_number) DO UPDATE SET text = excluded.text, rating = excluded.rating,
    sentiment = excluded.sentiment, topics = excluded.topics, written_at = now()
WHERE (c.text, c.rating) IS DISTINCT FROM (excluded.text, excluded.rating)

-- name: comments
SELECT booking_number, request_id, destination, (extract(epoch FROM written_at) * 1000)::bigint, text, rating,
    sentiment, topics
FROM comments WHERE {ofReport} AND ($4::text IS NULL OR sentiment = $4)
    AND (written_at, booking_number)
        < (coalesce((SELECT written_at FROM comments WHERE booking_number = $5::bigint), 'infinity'), $5::bigint)
ORDER BY written_at DESC, booking_number DESC LIMIT 101

-- name: ofReport
-- The comments of a destination and of some days, by the parameters 1 to 3. The bounds are always there, so that the index serves.
($1::text IS NULL OR destination = $1)
    AND written_at >= coalesce(to_timestamp($2::bigint / 1000.0), '-infinity')
    AND written_at < coalesce(to_timestamp($3::bigint / 1000.0), 'infinity')

-- name: opinions
SELECT CASE WHEN $5::boolean THEN (floor(date_part('epoch', written_at) / 1800) * 1800000)::bigint ELSE 0 END,
    sentiment, topics, count(*), count(rating), coalesce(sum(rating), 0)
FROM comments WHERE {ofReport} AND ($4::text IS NULL OR publisher = $4) GROUP BY 1, 2, 3

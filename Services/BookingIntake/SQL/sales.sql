-- What is for sale, and what other systems have sold.

-- name: insertRecords
-- Returns for each new booking its id, its number, and whether it is the first one of its customer.
WITH new AS (
    INSERT INTO bookings (request_id, content_hash, passenger_name, passenger_age, email, customer,
        destination, has_pet, has_promotion, settled_at, base_fare, discount, tax, pet_tax, total_price,
        accepted_at, status, loyalty_points, first_booking, is_record, publisher)
    SELECT r.request_id, r.content_hash, r.passenger_name, r.passenger_age, r.email,
        nullif(r.customer, r.email), r.destination, r.has_pet, r.has_promotion,
        to_timestamp(r.confirmed_at / 1000.0), r.base_fare, r.discount, r.tax, r.pet_tax, r.total_price,
        now(), 'confirmed', 0, false, true, r.publisher
    FROM unnest($1::text[], $2::bigint[], $3::text[], $4::smallint[], $5::text[], $6::text[], $7::text[],
            $8::boolean[], $9::boolean[], $10::bigint[], $11::bigint[], $12::bigint[], $13::bigint[],
            $14::bigint[], $15::bigint[], $16::text[])
        AS r(request_id, content_hash, passenger_name, passenger_age, email, customer, destination,
            has_pet, has_promotion, confirmed_at, base_fare, discount, tax, pet_tax, total_price, publisher)
    ORDER BY r.request_id
    ON CONFLICT (request_id) DO NOTHING
    RETURNING request_id, number, coalesce(customer, email) AS customer
), earned AS (
    SELECT customer, min(number) AS first, count(*) AS bookings, array_agg(number) AS numbers
    FROM new GROUP BY customer
), served AS (
    INSERT INTO customers AS c (email, points, bookings, latest)
    SELECT customer, 0, bookings, numbers FROM earned ORDER BY customer
    ON CONFLICT (email) DO UPDATE SET bookings = c.bookings + excluded.bookings, {noteLatest}
    RETURNING email, xmax = 0 AS is_new
)
SELECT n.request_id, n.number, n.number = e.first AND s.is_new
FROM new n JOIN earned e USING (customer) JOIN served s ON s.email = n.customer

-- name: setDestination
INSERT INTO destinations AS d (destination, base_fare, tax, pet_tax, revision)
VALUES ($1, $2, $3, $4, $5)
ON CONFLICT (destination) DO UPDATE SET
    base_fare = excluded.base_fare, tax = excluded.tax, pet_tax = excluded.pet_tax,
    revision = coalesce(excluded.revision, d.revision)
WHERE excluded.revision IS NULL OR d.revision IS NULL OR excluded.revision > d.revision

-- name: scheduleFlight
INSERT INTO flights AS f (flight_id, destination, departs_at, seats, revision)
VALUES ($1, $2, to_timestamp($3::bigint / 1000.0), $4, $5)
ON CONFLICT (flight_id) DO UPDATE SET
    destination = excluded.destination, departs_at = excluded.departs_at, seats = excluded.seats,
    revision = coalesce(excluded.revision, f.revision)

-- name: saleChanges
SELECT number, (extract(epoch FROM at) * 1000)::bigint, by, before, after FROM changes
WHERE subject = $1 AND ($2::bigint IS NULL OR number < $2) ORDER BY number DESC LIMIT {mostChanges} + 1

ALTER TABLE flights ADD COLUMN pet_tax bigint; -- null where the destination's amount applies
ALTER TABLE bookings ADD COLUMN requested_by text; -- the author of the request, unless that is its publisher

CREATE TABLE publisher_terms ( -- a publisher without a row has no promotion, and the usual limit on held seats
    publisher text COLLATE "C" PRIMARY KEY,
    promotion boolean NOT NULL, -- whether the routing keys with its name have the promotion
    hold_seats int); -- null where HOLD_MAX_SEATS applies

-- Earlier releases gave the promotion to everybody, so the publishers that already sell keep it.
INSERT INTO publisher_terms (publisher, promotion)
SELECT publisher COLLATE "C", true FROM bookings WHERE publisher IS NOT NULL GROUP BY publisher
UNION SELECT publisher, true FROM holds;

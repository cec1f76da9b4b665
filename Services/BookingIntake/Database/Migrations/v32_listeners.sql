ALTER TABLE refused_keys ADD COLUMN publisher_queue text; -- missing or refusing, if the publisher's queue is the cause

CREATE TABLE expired_keys ( -- the routing keys whose refused events were recently deleted, because they were too old
    exchange text COLLATE "C" NOT NULL,
    routing_key text COLLATE "C" NOT NULL,
    since timestamptz NOT NULL, -- when the oldest deleted event was stored
    deleted_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (exchange, routing_key));

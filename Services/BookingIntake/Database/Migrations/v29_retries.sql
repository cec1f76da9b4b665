ALTER TABLE drains ADD COLUMN retries_due_at timestamptz(3); -- when the queue's messages are back from the retry queues

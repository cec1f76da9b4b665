-- Reads the state of the statistics. ARGV: the caller's virtual host, and for how many ms a loss is reported.
--
-- Returns a StatisticsState.
local lost_at = time_of_loss(load_series(ARGV[1]))
return named{
    is_rebuilding = is_rebuilding(), missing = field('left'), total = 2 * (field('last') - field('first') + 1),
    recent_loss = now() - lost_at < tonumber(ARGV[2]) and lost_at,
    is_shared = get('shared_at') and 1 or 0, other_virtual_host = other_virtual_host(ARGV[1]),
    server = run_id() or get('base') or ''}

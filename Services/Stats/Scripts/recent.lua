-- Adds up the latest 28 days with bookings before a day. ARGV: the destination (or empty), and the day.
--
-- Returns these totals, whether a rebuild is running, and the names of all destinations.
local p, days, sums = prefix(), 0, {0, 0, 0, 0}
for _, day in ipairs(redis.call('ZREVRANGEBYLEX', p .. 'days', '(' .. ARGV[2], '-')) do
    local key = ARGV[1] == '' and 'all:' .. day or 'day:' .. day .. ':' .. ARGV[1]
    local statistics = redis.call('HMGET', p .. key, 'bookings', 'collected', 'candies', 'candy_cost')
    if tonumber(statistics[1] or 0) > 0 then
        for i = 1, 4 do sums[i] = sums[i] + tonumber(statistics[i] or 0) end
        days = days + 1
    end
    if days == 28 then break end
end
return named{
    is_rebuilding = is_rebuilding(), destinations = redis.call('SMEMBERS', p .. 'destinations'),
    bookings = whole(sums[1]), collected = whole(sums[2]), candies = whole(sums[3]), candy_cost = whole(sums[4])}

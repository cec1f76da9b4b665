-- Reads statistics. ARGV: the publisher and the destination (each may be empty); 1 to list the publishers' sales, else
-- 0; then spans of three arguments each. A span is 'days' or 'months' with the first and the last one, or 'all'. The
-- spans of the whole report come first. The spans of each period follow, introduced by the span 'period'.
--
-- Returns a ReportResult, or null for a publisher beyond MAX_PUBLISHERS, whose bookings were not counted separately.
local p = prefix()
local customers = redis.call('GET', p .. 'customers') or '0'
if ARGV[1] ~= '' then
    local number = redis.call('HGET', p .. 'publishers', ARGV[1])
    if not number and redis.call('HLEN', p .. 'publishers') >= MAX_PUBLISHERS then return false end
    p = p .. 'by:' .. (number or 0) .. ':'
end
local only = ARGV[2]
local function add_counter(sums, name, amount)
    local sum = sums[name] or {0, 0}
    -- In two parts, since numbers are only exact up to 2^53.
    sums[name] = {sum[1] + (tonumber(amount:sub(1, -10)) or 0), sum[2] + tonumber(amount:sub(-9))}
end
local function add(sums, key)
    local statistics = redis.call('HGETALL', p .. key)
    for i = 1, #statistics, 2 do add_counter(sums, statistics[i], statistics[i + 1]) end
end
-- The key with the total of a day or a month. 'kind' is that of its span.
local function total_of(kind, time)
    if only == '' then return 'all:' .. time end
    return (kind == 'days' and 'day:' or 'month:') .. time .. ':' .. only
end
local function list(sums)
    local statistics = {}
    for counter, amount in pairs(sums) do
        statistics[#statistics + 1] = counter
        local high, low = amount[1] + math.floor(amount[2] / 1e9), amount[2] % 1e9
        statistics[#statistics + 1] = high > 0 and string.format('%.0f%09.0f', high, low) or string.format('%.0f', low)
    end
    return statistics
end
local destinations, periods = {}, {}
local function add_destinations(names, prefix)
    for _, name in ipairs(only ~= '' and {only} or redis.call('SMEMBERS', p .. names)) do
        destinations[name] = destinations[name] or {}
        add(destinations[name], prefix .. name)
    end
end
for i = 4, #ARGV, 3 do
    local kind, first, last = ARGV[i], ARGV[i + 1], ARGV[i + 2]
    if kind == 'all' then
        add_destinations('destinations', 'of:')
    elseif kind == 'period' then
        periods[#periods + 1] = {}
    else
        local prefix = kind == 'days' and 'day:' or 'month:'
        for _, time in ipairs(redis.call('ZRANGEBYLEX', p .. kind, '[' .. first, '[' .. last)) do
            if #periods == 0 then
                add_destinations(prefix .. time, prefix .. time .. ':')
            else
                add(periods[#periods], total_of(kind, time))
            end
        end
    end
end
-- The sales of a publisher in the spans of the whole report. 'own' is the prefix of its keys.
local function sales(own)
    local sums = {}
    for i = 4, #ARGV, 3 do
        local kind, first, last = ARGV[i], '[' .. ARGV[i + 1], '[' .. ARGV[i + 2]
        if kind == 'period' then break end
        if kind == 'all' then kind, first, last = 'months', '-', '+' end
        for _, time in ipairs(redis.call('ZRANGEBYLEX', own .. kind, first, last)) do
            local counters = redis.call('HMGET', own .. total_of(kind, time), 'bookings', 'collected')
            add_counter(sums, 'bookings', counters[1] or '0')
            add_counter(sums, 'collected', counters[2] or '0')
        end
    end
    return list(sums)
end
local publishers = {}
if ARGV[3] == '1' and ARGV[1] ~= '' then
    publishers = {ARGV[1], sales(p)}
elseif ARGV[3] == '1' then
    local numbers = redis.call('HGETALL', p .. 'publishers')
    for i = 1, #numbers, 2 do
        publishers[i], publishers[i + 1] = numbers[i], sales(p .. 'by:' .. numbers[i + 1] .. ':')
    end
end
for name, sums in pairs(destinations) do destinations[name] = list(sums) end
for i, sums in ipairs(periods) do periods[i] = list(sums) end
return named{
    is_rebuilding = is_rebuilding(), customers = customers, currency = currency(), publishers = publishers,
    destinations = named(destinations), periods = periods}

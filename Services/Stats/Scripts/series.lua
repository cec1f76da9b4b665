-- Distinguishes a restored database from another installation in the same Redis database. These functions are prepended
-- to the scripts that need them.
--
-- No stored id can do that, because a dump copies the id. Instead, the checkpoints of a database form a series of
-- consecutive numbers. A restore interrupts that series for good, whereas a series that another installation has
-- interrupted resumes. A loss is therefore reported only when the series has stayed interrupted for an observation period.
--
-- Each virtual host has its own series, a JSON object with these members:
--   number, made_at  the number and time of the latest checkpoint
--   seen_at          when that checkpoint arrived
--   awaited          the numbers with which recently interrupted series would resume
--   interrupted_at   when the latest interruption arrived
--   suspicion        a return to a lower number during the observation period: its time 'at', and the 'awaited' number
--   loss             a suspicion that has outlasted the period. 'has_resumed' is true if the awaited number came later.
local MIN_CHECKPOINT_INTERVAL, MAX_AWAITED = 1000, 4

local function age(time) return math.abs(now() - (time or 0)) end

local function load_series(virtual_host)
    local stored = get('series:' .. virtual_host)
    return stored and cjson.decode(stored) or {awaited = {}}
end

-- When PostgreSQL was last found to lack counted data; 0 for never.
local function time_of_loss(series) return series.loss and series.loss.at or 0 end

-- Whether the series can already have passed this checkpoint.
local function is_overtaken(series, number, made_at)
    local distance = series.number - number
    return distance >= 0 and series.made_at - made_at >= distance * MIN_CHECKPOINT_INTERVAL
end

-- Records a checkpoint that does not continue the series. Returns whether the checkpoint resumes an interrupted series.
local function interrupt(series, number, made_at)
    local awaited, resumes = {series.number + 1}, false
    for _, other in ipairs(series.awaited) do
        if other == number then
            resumes = true
        elseif #awaited < MAX_AWAITED then
            awaited[#awaited + 1] = other
        end
    end
    series.awaited, series.interrupted_at = awaited, tonumber(now())
    if series.loss and series.loss.awaited == number then series.loss.has_resumed = true end
    if resumes then
        series.suspicion = nil
        if series.loss and series.loss.has_resumed then series.loss = nil end
    elseif number <= series.number and made_at > series.made_at then
        series.suspicion = {at = tonumber(now()), awaited = awaited[1]}
    end
    return resumes
end

-- Adds a checkpoint to a series. Returns whether the checkpoint proves that two databases are producing checkpoints.
local function follow(series, number, made_at, period)
    local resumes = false
    if series.number and is_overtaken(series, number, made_at) then
        if age(series.seen_at) < period then return false end
        -- Either the clock was set back, or an outage has delayed this checkpoint. The series continues from here, but
        -- awaits no number: in the second case, the same database would seem to resume it.
        series.awaited = {}
    elseif series.number and number ~= series.number + 1 then
        resumes = interrupt(series, number, made_at)
    elseif age(series.interrupted_at) >= period then
        series.loss = series.suspicion or series.loss
        series.awaited, series.suspicion = {}, nil
    end
    series.number, series.made_at, series.seen_at = number, made_at, tonumber(now())
    return resumes
end

-- Records a checkpoint of the caller's virtual host, and sets 'shared_at' if another installation is evident.
-- 'is_first_delivery' is false for a forwarded or redelivered checkpoint, which may arrive out of order.
-- Returns the time of the latest loss in the caller's PostgreSQL database.
local function observe(virtual_host, number, made_at, is_first_delivery, period)
    local series, is_shared = load_series(virtual_host), false
    if is_first_delivery then
        is_shared = follow(series, number, made_at, period)
        local previous = get('virtual_host')
        -- An installation that has moved to another virtual host continues its numbers.
        if previous and previous ~= virtual_host and (get('shared_at') or number ~= field('checkpoint') + 1) then
            is_shared = true
            redis.call('HSET', C, 'shared_by', cjson.encode{previous, virtual_host})
        end
        redis.call('HSET', C, 'virtual_host', virtual_host)
    end
    if is_shared then redis.call('HSET', C, 'shared_at', now()) end
    local lost_at = field('lost_at')
    if get('shared_at') then
        redis.call('HDEL', C, 'lost_at')
    elseif #series.awaited == 0 and lost_at > time_of_loss(series) and age(lost_at) >= period then
        -- Counted bookings in a gap also show a loss, although the series continues.
        series.loss = series.loss or {}
        series.loss.at = lost_at
    end
    redis.call('HSET', C, 'series:' .. virtual_host, cjson.encode(series))
    return time_of_loss(series)
end

-- The virtual host of the other installation; false if it is unknown or has the caller's name.
local function other_virtual_host(own)
    for _, name in ipairs(cjson.decode(get('shared_by') or '[]')) do
        if name ~= own then return name end
    end
    return false
end

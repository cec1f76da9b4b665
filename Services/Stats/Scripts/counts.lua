-- Reads the bookings of each day. ARGV: the first and the last year, and destinations.
--
-- Returns for each destination a list with a text for each year: 372 numbers, 31 for each month; or an empty text if it
-- had no bookings in that year.
local FORMAT = '>' .. ('I4'):rep(31)
local reply = {}
for i = 3, #ARGV do
    local years = {}
    for year = tonumber(ARGV[1]), tonumber(ARGV[2]) do
        local counts = redis.call('GET', prefix() .. string.format('counts:%04d:', year) .. ARGV[i])
        local months = {}
        if counts then
            counts = counts .. ('\0'):rep(12 * 31 * 4 - #counts)
            for month = 1, 12 do
                local days = {struct.unpack(FORMAT, counts, (month - 1) * 31 * 4 + 1)}
                days[32] = nil
                months[month] = table.concat(days, ' ')
            end
        end
        years[#years + 1] = table.concat(months, ' ')
    end
    reply[ARGV[i]] = years
end
return named(reply)

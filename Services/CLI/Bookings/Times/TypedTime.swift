import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The result of parsing a time that the user has typed into an option or a timetable.
enum TypedTime: Equatable {
    case time(Timestamp)
    /// The text is incomplete or ambiguous, for the given reason.
    case unclear(String)
    /// The text is a local time, and no zone was supplied.
    case needsZone
    case unreadable

    /// Parses RFC 3339, or a date and a time of day in the formats that an import accepts. A time without an offset is
    /// read in `zone`.
    init(_ typed: String, in zone: LocalClock?, order: ImportDate.Order? = nil, century: Int? = nil) {
        // Accept times copied from this command's output or from mails, which write `UTC−5` with a Unicode minus sign.
        // The mails add parentheses.
        let text = typed.cleaned.replacing("−", with: "-").filter { !"()".contains($0) }
        if let time = Timestamp(text.asTime) {
            self = .time(time)
            return
        }
        let suffix = ImportTime.offset(text)
        let local = suffix?.local ?? text
        switch ImportDate(local, order: order, century: century) {
        case .day(let day): self.init(day, local, offset: suffix?.seconds, zone)
        case .ambiguous(let day, let other): self = .unclear("may be on \(day) or on \(other): write one of these")
        case .twoDigitYear: self = .unclear("needs a year of four digits")
        case nil: self = .unreadable
        }
    }

    private init(_ day: Day, _ text: String, offset: Int?, _ zone: LocalClock?) {
        guard text.contains(":") else {
            self = .unclear("needs a time of day, as in \"\(day) 14:30\"")
            return
        }
        guard let seconds = ImportTime.secondsOfDay(text), abs(offset ?? 0) < 86_400 else {
            self = .unreadable
            return
        }
        let wallClock = Timestamp(milliseconds: Int64(day.daysSince1970) * 86_400_000).advanced(bySeconds: seconds)
        if let offset {
            self = .time(wallClock.advanced(bySeconds: -offset))
        } else {
            self = zone.map { Self.local(wallClock, in: $0) } ?? .needsZone
        }
    }

    private static func local(_ wallClock: Timestamp, in zone: LocalClock) -> TypedTime {
        let times = zone.times(showing: wallClock)
        if times.isEmpty {
            let before = WallTime(wallClock, offset: zone.offset(at: wallClock.advanced(bySeconds: -86_400))).zone
            let example = "\"\(WallTime(wallClock, offset: 0).withoutZone) \(before)\""
            return .unclear(
                "does not exist in \(zone.name): the clocks go forward then. "
                    + "Write another time, or add an offset, as in \(example)")
        }
        if times.count == 1 { return .time(times[0]) }
        let choices = times.map { "\"\(zone.wallTime($0))\"" }.joined(separator: " or ")
        return .unclear("comes twice in \(zone.name), because the clocks go back: write \(choices)")
    }
}

extension Broker {
    /// Checks the value of an option as far as that is possible without a time zone.
    /// - Parameter field: the name of the field in the message.
    /// - Returns: whether the value is a local time.
    /// - Throws: status 1 for an unclear time, and 78 for a local time if `REPORT_TIME_ZONE` is invalid.
    func isLocalTime(_ typed: String?, for field: String) throws(ExitCode) -> Bool {
        switch typed.map({ TypedTime($0, in: nil) }) {
        case .unclear(let problem): throw refusal(of: field, problem)
        case .needsZone where LocalClock.nameInEnvironment != nil && LocalClock.configured == nil:
            throw Self.missingZone(of: Airport())
        case .needsZone: return true
        case .time, .unreadable, nil: return false
        }
    }

    /// Fetches the destinations, whose time zones are needed to read local times.
    func requireZones() async throws -> [Destination] {
        try await requireDestinations(
            for: "the time zone", advice: "Add an offset to each time, as in \"2040-12-01 14:30 UTC+1\".")
    }

    /// Reads the value of an option. A local time needs ``requireZones()`` first.
    /// - Parameter field: the name of the field in the message.
    /// - Returns: nil if the value is not a time at all.
    /// - Throws: status 1 for an unclear time, and 78 for a local time without a known zone.
    func time(_ typed: String, at airport: Airport = Airport(), for field: String) throws(ExitCode) -> Timestamp? {
        switch TypedTime(typed, in: airport.clock) {
        case .time(let time): return time
        case .unreadable: return nil
        case .unclear(let problem): throw refusal(of: field, problem)
        case .needsZone: throw Self.missingZone(of: airport)
        }
    }

    /// Like ``time(_:at:for:)``, but refuses a value that is not a time. Returns nil for an omitted option.
    func validTime(_ typed: String?, at airport: Airport, for field: String) throws(ExitCode) -> Timestamp? {
        guard let typed else { return nil }
        if let time = try time(typed, at: airport, for: field) { return time }
        throw refusal(of: field, "must be a date with a time of day, such as \"2040-12-01 14:30\"")
    }

    /// Prints why a local time at an airport cannot be read, and returns the exit status.
    static func missingZone(of airport: Airport) -> ExitCode {
        Output.error.line("bookings: \(airport.unknownZone)")
        return ExitCode(78)
    }

    /// Prints a refusal in the same format as a refusal from the services, and returns its exit status.
    func refusal(of field: String, _ problem: String) -> ExitCode {
        let reply = CommandReply.invalid([Problem(field: field, problem: problem, code: .malformed)])
        if json { Output.standard.line(JSON.encode(reply)) } else { explain(reply) }
        return ExitCode(1)
    }
}

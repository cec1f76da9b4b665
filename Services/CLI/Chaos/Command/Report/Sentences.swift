import CarameloLanguages

extension Verdict {
    /// The result in one line, such as `180,231 commands, 173 kills: nothing lost, nothing done twice`.
    var sentence: String {
        let commands = Words.count(counts.commands.values.reduce(0, +), "command")
        return "\(commands), \(Words.count(counts.kills, "kill")): \(judgement)"
    }

    private var judgement: String {
        if isValid { return "nothing lost, nothing done twice" }
        let wrong = [
            (counts.lost, "lost"), (counts.duplicated, "duplicated"), (counts.unexpected, "unexpected"),
            (counts.bystanders, counts.bystanders == 1 ? "bystander" : "bystanders"),
            (counts.misordered, "out of order"),
        ]
        let others = counts.optionalRows.filter(\.mustBeZero).map { ($0.number, $0.name) }
        let parts = (wrong + others).filter { $0.0 > 0 }.map { "\(NumberFormat.count($0.0)) \($0.1)" }
        return parts.isEmpty ? Words.count(findings.count, "finding") : parts.joined(separator: ", ")
    }

    /// A short description of the run.
    var course: String {
        let kinds = Set(timeline.faults.map(\.fault)).count
        let length = setup.rollout == nil ? Double(setup.seconds) : timeline.healed ?? 0
        var text = "\(Words.clock(length)) minutes of load at \(Words.count(setup.rate, "command")) a second"
        text += kinds > 0 ? ", \(Words.count(timeline.faults.count, "fault")) of \(Words.count(kinds, "kind"))" : ""
        if let healed = timeline.healed {
            text +=
                "; \(setup.deployment == nil ? "all faults repaired" : "all commands sent") at \(Words.clock(healed))"
            text += timeline.quiet.map { ", all work done \(Words.seconds($0 - healed)) later." } ?? ""
            if timeline.quiet == nil { text += ", but the work never ended." }
        } else {
            text += "; the faults were never repaired."
        }
        if let rollout = setup.rollout {
            text += " \(Words.count(handovers.count, "replica")) ended by \(rollout.signal.uppercased()) and replaced"
            text += rollout.from == nil ? "." : ", switching between two versions."
        }
        if let latency {
            text +=
                " Half of the outcomes arrived within \(Words.brief(latency.p50)), 99 % within \(Words.brief(latency.p99))"
            text += " (\(Words.brief(latency.worstP99)) in the worst ten seconds),"
            text += " all within \(Words.brief(latency.longest))."
            #if DEBUG
                if setup.deployment == nil { text += " These times were measured with debug builds." }
            #endif
        }
        let hit = gaps.count { $0.hits > 0 }
        if !gaps.isEmpty {
            text += " \(hit) of \(gaps.count) gaps between two steps of a service’s work were hit by a kill."
        }
        return text
    }
}

/// Numbers and times for people.
enum Words {
    /// `1 kill`, `1,234 kills`.
    static func count(_ number: Int, _ noun: String) -> String { NumberFormat.count(number, noun) }

    /// Minutes and seconds, such as `10:07`.
    static func clock(_ seconds: Double) -> String {
        let whole = Int(seconds.rounded())
        return "\(whole / 60):\(whole % 60 < 10 ? "0" : "")\(whole % 60)"
    }

    /// A short time, such as `12 ms` or `1.2 s`.
    static func brief(_ length: Double) -> String {
        length < 1 ? "\(Int((length * 1000).rounded())) ms" : seconds(length)
    }

    /// A time, such as `0.4 s` or `95 s`.
    static func seconds(_ length: Double) -> String {
        length < 10 ? "\((length * 10).rounded() / 10) s" : "\(Int(length.rounded())) s"
    }
}

import CarameloLanguages

extension Verdict {
    /// What a valid run has shown. It says nothing about mails, which no run checks.
    static let claim = "no command lost, none executed twice"

    /// The size and the result of the run in one line.
    var sentence: String { "\(commandsAndKills): \(result)" }

    /// The size of the run. Against an installation, the run cannot know whether or why other replicas have ended.
    var commandsAndKills: String {
        let commands = NumberFormat.count(counts.commands.values.reduce(0, +), "command")
        if setup.deployment == nil { return "\(commands), \(NumberFormat.count(counts.kills, "kill"))" }
        return counts.kills == 0 ? commands : "\(commands), \(NumberFormat.count(counts.kills, "replica")) ended"
    }

    private var result: String {
        if isValid { return Self.claim }
        let wrong = [
            (counts.lost, "lost"), (counts.duplicated, "duplicated"), (counts.unexpected, "unexpected"),
            (counts.bystanders, counts.bystanders == 1 ? "bystander" : "bystanders"),
            (counts.misordered, "out of order"),
        ]
        let others = counts.optionalRows.filter(\.mustBeZero).map { ($0.number, $0.name) }
        let parts = (wrong + others).filter { $0.0 > 0 }.map { "\(NumberFormat.count($0.0)) \($0.1)" }
        return parts.isEmpty ? NumberFormat.count(findings.count, "finding") : parts.joined(separator: ", ")
    }

    /// A short description of the run.
    var summary: String {
        let kinds = Set(timeline.faults.map(\.fault)).count
        let length = setup.rollout == nil ? Double(setup.seconds) : timeline.healed ?? 0
        var text =
            "\(TimeFormat.clock(length)) minutes of load at \(NumberFormat.count(setup.rate, "command")) a second"
        text +=
            kinds > 0
            ? ", \(NumberFormat.count(timeline.faults.count, "fault")) of \(NumberFormat.count(kinds, "kind"))" : ""
        if let healed = timeline.healed {
            text +=
                "; \(setup.deployment == nil ? "all faults repaired" : "all commands sent") at \(TimeFormat.clock(healed))"
            let goal = setup.deployment == nil ? "all work done" : "all outcomes seen"
            text += timeline.quiet.map { ", \(goal) \(TimeFormat.seconds($0 - healed)) later." } ?? ""
            if timeline.quiet == nil { text += ", but the work never ended." }
        } else {
            text += "; the faults were never repaired."
        }
        if let rollout = setup.rollout {
            text +=
                " \(NumberFormat.count(handovers.count, "replica")) ended by \(rollout.signal.uppercased()) and replaced"
            text += rollout.from == nil ? "." : ", switching between two versions."
        }
        if let latency, waits.unfinished == 0 {
            text +=
                " Half of the outcomes arrived within \(TimeFormat.brief(latency.p50)), 99 % within \(TimeFormat.brief(latency.p99))"
            text += " (\(TimeFormat.brief(latency.worstP99)) in the worst ten seconds),"
            text += " all within \(TimeFormat.brief(latency.longest))."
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

import CarameloHTML
import CarameloLanguages

extension Report {
    /// Shows the options of the run, and the command that repeats it.
    static func setup(_ setup: Verdict.Setup) -> HTML {
        var rows = [
            row("Seed", String(setup.seed)), row("Length", "\(setup.seconds) s"),
            row("Load", "\(setup.rate) commands per second"),
        ]
        if let deployment = setup.deployment {
            rows.append(row("Ran against", deployment))
        } else {
            rows.append(
                row("Ran against", "private servers, \(NumberFormat.count(setup.replicas, "replica")) of every service")
            )
            if let rollout = setup.rollout {
                let signal = "by \(rollout.signal.uppercased()), \(NumberFormat.count(rollout.rounds, "round"))"
                rows.append(row("Replaced", signal + (rollout.from.map { ", from the executables in \($0)" } ?? "")))
            } else {
                rows.append(row("Faults", setup.faults.isEmpty ? "none" : setup.faults.joined(separator: ", ")))
            }
        }
        return tag("section") {
            tag("h2") { "Setup" }
            tag("table", ["class": "setup"]) { tag("tbody") { HTML(rows) } }
            tag("p") { "To repeat it:" }
            tag("pre", ["tabindex": "0"]) { tag("code") { setup.commandLine } }
            tag("p") {
                """
                The same seed sends the same commands and schedules the same faults, but the order in which things \
                happen differs.
                """
            }
        }
    }

    private static func row(_ name: String, _ value: String) -> HTML {
        tag("tr") {
            tag("th", ["scope": "row"]) { name }
            tag("td") { value }
        }
    }
}

extension Verdict.Setup {
    /// The shell command for the same run.
    var commandLine: String {
        var words = deployment == nil ? ["./dev", "chaos"] : ["caramelo-chaos"]
        words += ["--seconds", "\(seconds)", "--seed", "\(seed)", "--rate", "\(rate)"]
        if let deployment {
            words += ["--amqp-url", deployment, "--yes"] + (checkouts ? [] : ["--no-checkouts"])
            if !trips { words.append("--no-trips") }
        } else {
            words += ["--replicas", "\(replicas)"] + (cluster ? ["--cluster"] : []) + (soak ? ["--soak"] : [])
            if requiresFlight { words.append("--require-flight") }
            if let rollout {
                words += ["--rollout", rollout.signal, "--rounds", "\(rollout.rounds)"]
                if let from = rollout.from { words += ["--from", from] }
            } else {
                words += ["--faults", faults.isEmpty ? "none" : faults.joined(separator: ",")]
            }
        }
        return words.map(Self.quoted).joined(separator: " ")
    }

    private static func quoted(_ word: String) -> String {
        let isPlain = word.wholeMatch(of: /[A-Za-z0-9_.,:@%+=\/-]+/) != nil
        return isPlain ? word : "'" + word.replacing("'", with: #"'\''"#) + "'"
    }
}

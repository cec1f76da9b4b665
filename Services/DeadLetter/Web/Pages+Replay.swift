import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

extension Pages {
    /// Previews a replay, and asks for its pace and limits.
    func planReplay(_ context: RequestContext) async throws -> Response {
        let selection = try LetterSelection(forAction: context.query)
        let plan = try await api.plan(LetterQuestion(selection.untilNow))
        return context.page("Replay") {
            intro(
                "Replay", plan.letters, selection,
                "Messages keep their ids, so services deduplicate what already took effect."
            )
            tag("ul", ["class": "plan"]) {
                for share in plan.queues { tag("li") { "\(count(share.letters)) back to \(share.queue)" } }
                for (share, reason) in plan.unsendable {
                    tag("li", ["class": "bad"]) { "\(count(share.letters)) of \(share.queue) can't be sent: \(reason)" }
                }
            }
            if plan.letters > 0 {
                form(context, "/replay", selection) {
                    if plan.letters > 1 { pace }
                    reasonField()
                } buttons: {
                    button("Replay \(count(plan.letters))", .primary)
                }
            }
        }
    }

    private var pace: HTML {
        HTML {
            tag("fieldset") {
                tag("legend") { "Pace" }
                checkbox(
                    "Canary", "pace", "canary", isChecked: true, isRadioButton: true,
                    explanation:
                        "1, 2, 5, 20, 100, then 500 at a time, and each batch waits until all earlier letters have taken effect"
                )
                checkbox("All at once", "pace", "all", isRadioButton: true, explanation: "as fast as the rate allows")
            }
            tag("div", ["class": "row"]) {
                field("Max letters per second", "rate", nil, ["min": "1", "max": "100000"], type: "number")
                field(
                    "Max failures", "most_failures", "0", ["min": "0", "max": "1000000"], type: "number")
            }
        }
    }

    func beginReplay(_ context: RequestContext) async throws -> Response {
        func number(_ name: String) throws(CommandReply) -> Int? {
            guard let text = context.form[name]?.trimmed, !text.isEmpty else { return nil }
            guard let number = Int(text) else { throw .wrong(name, "must be a number") }
            return number
        }
        var request = try context.letterRequest(LetterSelection(forAction: context.form))
        request.pace = context.form["pace"].flatMap(LetterQuestion.Pace.init(rawValue:))
        request.rate = try number("rate")
        request.mostFailures = try number("most_failures")
        return show(try await api.replay(request.checked(), context.action))
    }

    func control(_ operation: LetterOperation, _ context: RequestContext) async throws -> Response {
        var request = context.letterRequest()
        request.replay = context.id
        return show(try await api.control(operation, request.checked(), context.action))
    }

    func replays(_ context: RequestContext) throws -> Response {
        let replays = try api.replays()
        return context.page("Replays") {
            tag("h1") { "Replays" }
            if replays.isEmpty { tag("p", ["class": "empty"]) { "No replays yet." } }
            tag("ul", ["class": "replays"]) {
                for replay in replays {
                    tag("li") {
                        link(count(replay.letters), Self.address(replay))
                        badge(replay.state.rawValue)
                        tag("p", ["class": "quiet"]) {
                            "\(NumberFormat.count(replay.succeeded)) took effect, \(NumberFormat.count(replay.failed)) failed again; "
                            time(replay.at)
                            if let by = replay.by { " by \(by)" }
                        }
                    }
                }
            }
        }
    }

    static func address(_ replay: ReplayReport) -> String { "/replays/\(replay.replay.percentEncoded)" }

    private func show(_ replay: ReplayReport) -> Response { .redirect(to: Self.address(replay)) }

    func replay(_ context: RequestContext) throws -> Response {
        let replay = try api.report(context.id)
        let isRunning = replay.state == .running
        return context.page("Replay", refresh: isRunning ? 2 : nil) {
            breadcrumbs("Replays", "/replays", replay.replay)
            tag("h1") {
                "Replay of \(count(replay.letters)) "
                badge(replay.state.rawValue)
            }
            tag("p", ["class": "quiet"]) {
                "Started "
                time(replay.at)
                if let by = replay.by { " by \(by)" }
                if let reason = replay.why { ": \(reason)" }
            }
            counters(replay)
            if replay.state == .stopped {
                alert(
                    "Stopped: \(replay.note ?? "stopped by an operator"). "
                        + "\(count(replay.letters - replay.position)) not sent.")
            }
            if replay.state == .finished, replay.failed == 0 {
                tag("p", ["class": "good"]) { "✔ All letters that were sent took effect." }
            }
            if replay.state != .finished {
                context.postForm(Self.address(replay) + (isRunning ? "/pause" : "/resume"), "actions") {
                    button(isRunning ? "Stop" : "Resume", isRunning ? .danger : .primary)
                }
            }
        }
    }

    /// The progress, which the script updates while the replay runs.
    private func counters(_ replay: ReplayReport) -> HTML {
        let counters = [
            ("Sent", "sent", replay.sent), ("Took effect", "succeeded", replay.succeeded),
            ("Failed again", "failed", replay.failed), ("Not sent yet", "left", replay.letters - replay.position),
        ]
        return tag(
            "section",
            [
                "class": "progress",
                "data-replay": replay.state == .running ? Self.address(replay) + "/progress" : nil,
            ]
        ) {
            tag("progress", ["max": "\(max(1, replay.letters))", "value": "\(replay.position)", "aria-label": "Sent"]) {
                ""
            }
            tag("dl", ["class": "figures"]) {
                for (label, name, value) in counters {
                    tag("div", ["class": name == "failed" && value > 0 ? "bad" : nil]) {
                        tag("dt") { label }
                        tag("dd", ["data-figure": name]) { NumberFormat.count(value) }
                    }
                }
            }
        }
    }

    /// The progress as JSON, for the script.
    func progress(_ context: RequestContext) throws -> Response {
        Response(type: "application/json", .bytes(JSON.encode(try api.report(context.id))))
    }
}

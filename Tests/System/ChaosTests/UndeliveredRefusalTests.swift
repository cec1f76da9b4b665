import CarameloChecking
import CarameloModel
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite("Chaos: refusals that have become dead letters")
struct UndeliveredRefusalTests {
    private func findings(reason: String = "not_found", wantsReply: Bool = true, hasFaults: Bool = true) -> [String] {
        var run = SampleRun()
        var entry = SampleRun.entry(.cancel, .cancel(wantsReply ? "none" : "d"), after: "d")
        entry.planned.wantsReply = wantsReply
        run.history.load.append(entry)
        run.history.mayLoseReplies = hasFaults
        var letter = Observations.DeadLetter(entry.planned.command.body)
        letter.code = reason
        run.observed.deadLetters.append(letter)
        return run.checked.findings.map(\.kind)
    }

    @Test("are allowed only if a fault may have kept the refusal from its reply_to")
    func allowed() {
        #expect(findings() == [])
        #expect(findings(hasFaults: false) == ["bystander"])
        #expect(findings(wantsReply: false) == ["bystander"])
        #expect(findings(reason: "retries_exhausted") == ["bystander"])
    }
}

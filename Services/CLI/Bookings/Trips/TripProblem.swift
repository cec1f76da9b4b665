import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// An error that a sale or a trip command detects locally, before it sends anything.
struct TripProblem: Error, Equatable {
    /// The problem in the form of a refusal. Its `detail` consists of whole sentences.
    let reply: CommandReply

    init(reply: CommandReply) { self.reply = reply }

    init(code: CommandReply.Code, message: String) { reply = .failed(code, message) }

    static func notFound(_ message: String) -> TripProblem { TripProblem(code: .notFound, message: message) }

    static func unknownFlight(_ id: String) -> TripProblem {
        TripProblem(code: .unknownFlight, message: "There is no flight \(id.shown): see `bookings flight list`.")
    }

    /// A problem for options that don't identify the bookings unambiguously.
    static func ambiguous(_ message: String) -> TripProblem { TripProblem(code: .invalidRequest, message: message) }

    var status: ExitCode {
        switch reply.code {
        case .invalidRequest: .validationFailure
        case .notFound, .wrongState: ExitCode(2)
        default: ExitCode(1)
        }
    }
}

extension Broker {
    /// Runs `work`, and turns a ``TripProblem`` into a message and an exit status.
    func reportingProblems(_ work: () async throws -> Void) async throws {
        do {
            try await work()
        } catch let problem as TripProblem {
            throw report(problem)
        }
    }

    /// Prints a problem, and returns its exit status.
    func report(_ problem: TripProblem) -> ExitCode {
        if json {
            Output.standard.line(JSON.encode(problem.reply))
        } else {
            Output.error.line(Output.error.styled("✘ ", .red) + (problem.reply.detail ?? "").printable)
        }
        return problem.status
    }
}

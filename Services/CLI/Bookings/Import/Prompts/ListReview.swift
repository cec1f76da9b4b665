import CarameloCommandLine

/// Determines how a list is read, before anything is sent. On a terminal it shows a preview and asks questions. In a
/// script it fails if a blocking question is unanswered.
struct ListReview {
    /// The confirmation prompt if no row can be sent. The user is still asked, because the cause may be a wrong column
    /// role, which can be changed at the prompt.
    static let nothingToSend = "No row can be sent. Continue, and only report the rows?"

    let file: ImportFile
    let rules: ListRules
    /// Returns the values that are ids of existing flights.
    var flights: (Set<String>) async throws(ImportFailure) -> Set<String> = { _ in [] }

    /// Infers the layout without asking, and prints notes about the result.
    /// - Throws: status 65 if there are blocking questions. The message lists the options that answer them.
    func inScript() async throws(ImportFailure) -> InferredList {
        let list = InferredList(try await ListProfile(file, rules, readsWholePipe: false), rules)
        let blocking = try await questions(about: list).filter(\.isBlocking)
        if !blocking.isEmpty { throw ImportFailure(blocking) }
        file.printNotes(list.notes)
        return list
    }

    /// Shows the inferred layout and asks questions, until the user confirms.
    /// - Parameter showEstimate: checks all rows, prints their count and total, and returns the confirmation prompt.
    /// - Throws: status 1 if the user declines.
    func onTerminal(showEstimate: (InferredList) async throws(ImportFailure) -> String) async throws(ImportFailure)
        -> InferredList
    {
        var rules = rules
        var dialogue = ListDialogue()
        while true {
            let list = try await askOpenQuestions(&rules, &dialogue)
            ListPreview.show(list, named: file.name)
            Output.error.line()
            let question = rules.options.dryRun ? nil : try await showEstimate(list)
            dialogue.showOptions()
            guard let question else { return list }
            if try dialogue.confirm(question, list.layouts, &rules) { return list }
        }
    }

    /// Asks one question at a time, and infers the layout again after each answer, until no question remains.
    private func askOpenQuestions(_ rules: inout ListRules, _ dialogue: inout ListDialogue) async throws(ImportFailure)
        -> InferredList
    {
        var profile: ListProfile?
        var isShown = !dialogue.settings.isEmpty
        while true {
            let current = if let profile { profile } else { try await ListProfile(file, rules, readsWholePipe: true) }
            profile = current
            let list = InferredList(current, rules)
            guard let question = try await questions(about: list).first else { return list }
            if question.choices.isEmpty { throw ImportFailure(question) }
            if !isShown { ListPreview.show(list, named: file.name) }
            isShown = true
            try dialogue.ask(question, &rules)
            // The file is profiled again if the sheet has changed, or if a field was missing: the answer may then
            // change which row is the header.
            let isSheet = dialogue.settings.last?.option == .sheet
            if isSheet || !list.layouts.allSatisfy(\.missing.isEmpty) { profile = nil }
        }
    }

    private func questions(about list: InferredList) async throws(ImportFailure) -> [Question] {
        list.questions(flights: try await flights(Set(list.layouts.flatMap(\.possibleFlights))))
    }
}

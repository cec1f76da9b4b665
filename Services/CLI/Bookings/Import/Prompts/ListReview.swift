import CarameloCommandLine

/// Settles how a list is read, before anything is sent. It shows and asks on a terminal, and stops a script.
struct ListReview {
    /// The last question if no row can be sent. A column may have the wrong role, and can still be changed.
    static let nothingToSend = "No row can be sent. Continue, and only report the rows?"

    let file: ImportFile
    let rules: ListRules
    /// Finds out which of some values are flights.
    var flights: (Set<String>) async -> Set<String> = { _ in [] }

    /// - Throws: status 65 with the options that settle what may decide.
    func inScript() async throws(ImportFailure) -> InferredList {
        let list = InferredList(try await ListProfile(file, rules, readsWholePipe: false), rules)
        let blocking = await questions(about: list).filter(\.isBlocking)
        if !blocking.isEmpty { throw ImportFailure(blocking) }
        file.printNotes(list.notes)
        return list
    }

    /// - Parameter rehearse: checks all rows, shows their count and sum, and returns the question whether to send
    ///   them.
    /// - Throws: status 1 if the person does not agree.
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

    /// Asks until nothing is open.
    private func askOpenQuestions(_ rules: inout ListRules, _ dialogue: inout ListDialogue) async throws(ImportFailure)
        -> InferredList
    {
        var profile: ListProfile?
        var isShown = !dialogue.settings.isEmpty
        while true {
            do {
                if profile == nil { profile = try await ListProfile(file, rules, readsWholePipe: true) }
            } catch {
                guard let question = error.questions.first else { throw error }
                try dialogue.ask(question, &rules)
            }
            guard let list = profile.map({ InferredList($0, rules) }) else { continue }
            guard let question = await questions(about: list).first else { return list }
            if question.choices.isEmpty { throw ImportFailure(question) }
            if !isShown { ListPreview.show(list, named: file.name) }
            isShown = true
            try dialogue.ask(question, &rules)
            // Other answers don't change what the file holds, but may change which row has the headings.
            let isSheet = dialogue.settings.last?.option == .sheet
            if isSheet || !list.layouts.allSatisfy(\.missing.isEmpty) { profile = nil }
        }
    }

    private func questions(about list: InferredList) async -> [Question] {
        list.questions(flights: await flights(Set(list.layouts.flatMap(\.possibleFlights))))
    }
}

import CarameloContract
import Testing

@testable import CarameloAssistant

@Suite("The sentences about flights") struct FlightSentenceTests {
    private let sample: Sample

    init() throws { sample = try Sample() }

    private func flight(_ id: String, _ status: String?, taken: Int = 9, at: String = "2026-12-01T14:30") -> String {
        """
        {"flight_id": "\(id)", "destination": "Cali", "departs_at": "\(at):00Z", "seats": 9, "seats_taken": \(taken),
         "total_price": 5000
         \(status.map { ", \"status\": \"\($0)\"" } ?? "")}
        """
    }

    private var list: String {
        let flights = [
            flight("F1", "departed"), flight("F2", "cancelled"), flight("F3", "scheduled"),
            flight("F4", "scheduled", taken: 2),
        ]
        return "\"flights\": [\(flights.joined(separator: ","))]"
    }

    @Test(
        "say that a flight is cancelled or has departed, without mentioning free seats",
        arguments: [("cancelled", "is cancelled", "está cancelado"), ("departed", "departed on", "ya salió")])
    func ended(status: String, english: String, spanish: String) throws {
        let inEnglish = try sample.answer("When does flight F1 leave?", flight("F1", status)).text
        let inSpanish = try sample.answer("¿Cuándo sale el vuelo F1?", flight("F1", status)).text
        #expect(inEnglish.contains(english) && !inEnglish.contains("full") && !inEnglish.contains("leaves"))
        #expect(inSpanish.contains(spanish) && !inSpanish.contains("lleno") && !inSpanish.contains("sale"))
    }

    @Test(
        "describe the seats of a scheduled flight, even if its status is missing or unknown",
        arguments: ["scheduled", nil, "boarding"])
    func coming(status: String?) throws {
        let text = try sample.answer("Is flight F1 full?", flight("F1", status)).text
        #expect(text.hasSuffix("at 14:30 (UTC); 9 of its 9 seats are taken: it is full."))
    }

    @Test("give the local departure time, which is also added to the fact")
    func local() throws {
        let reply = flight("F7", nil, at: "2027-01-01T02:00")
        let (text, facts) = try sample.answer("¿Cuándo sale el vuelo F7?", reply, offset: -5 * 3600)
        #expect(text.contains("sale el jueves, 31 de diciembre de 2026 a las 21:00 (UTC−5)"))
        #expect(try JSON.object(facts[0].json)["local_departure"]?.string == "2026-12-31 21:00 UTC−5")
        #expect(
            !KnownNumbers([Fact(query: facts[0].query, reply: facts[0].reply)], questions: []).containsAllNumbers(
                in: text))
    }

    @Test(
        "name the flights that are asked for",
        arguments: [
            ("When is the next flight to Cali?", ["F3"]), ("next flight with seats to Cali", ["F4"]),
            ("¿Hay vuelos a Cali?", ["F2", "F3", "F4"]), ("Which flights to Cali are full?", ["F3"]),
            ("flights to Cali on December 1", ["F1", "F2", "F3", "F4"]),
        ])
    func named(question: String, ids: [String]) throws {
        let text = try sample.answer(question, "{\(list)}", offset: -5 * 3600).text
        #expect(["F1", "F2", "F3", "F4"].filter { text.contains($0) } == ids, "\(text)")
    }

    @Test("count cancelled flights, and qualify the count if there are more pages")
    func counted() throws {
        let question = "¿Cuántos vuelos se cancelaron en noviembre?"
        #expect(try sample.answer(question, "{\(list)}").text == "Vuelos cancelados en noviembre de 2026: 1.")
        #expect(try sample.answer(question, "{\(list), \"next\": \"1 F4\"}").text.hasSuffix(": al menos 1."))
        #expect(try sample.answer(question, #"{"flights": []}"#).text.hasPrefix("No hay vuelos cancelados"))
    }
}

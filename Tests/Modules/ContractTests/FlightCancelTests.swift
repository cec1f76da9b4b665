import CarameloContract
import Testing

@Suite("flight.cancel") struct FlightCancelTests {
    @Test(
        "is a preview if either preview or dry_run is true",
        arguments: [
            (#""dry_run": true"#, true), (#""dry_run": true, "preview": false"#, true),
            (#""preview": true, "dry_run": false"#, true), (#""dry_run": false"#, false), (#""force": true"#, false),
        ])
    func preview(fields: String, isPreview: Bool) throws {
        let command = try FlightCancel.read(body(#"{"flight_id": "F1", \#(fields)}"#))
        #expect((command.preview == true) == isPreview)
        // Releases that know only `preview` must understand it when it is forwarded.
        #expect(json(command).contains(#""preview":true"#) == isPreview)
    }

    @Test("is refused if a flag is unreadable", arguments: ["preview", "dry_run", "force"])
    func unreadable(flag: String) {
        let text = #"{"flight_id": "F1", "\#(flag)": "yes"}"#
        #expect(problems { () throws(CommandError) in try FlightCancel.read(body(text)) } == [flag])
    }

    @Test("encodes force only if it is set")
    func force() throws {
        #expect(json(FlightCancel(flightID: "F1")) == #"{"flight_id":"F1"}"#)
        #expect(try FlightCancel.read(JSON.encode(FlightCancel(flightID: "F1", force: true))).force == true)
    }
}

import CarameloContract
import Testing

@testable import CarameloBookings

/// The same overnight flight, as different planners and spreadsheets write it.
@Suite struct TimetableFormTests: TimetableSuite {
    private func expectFlight(_ plan: TimetablePlan) {
        #expect(plan.problemLines + plan.warningLines == [])
        #expect(plan.entries.first?.terms?.departsAt == Timestamp("2099-03-15T22:30:00-05:00"))
        #expect(plan.entries.first?.terms?.arrivesAt == Timestamp("2099-03-16T06:00:00-05:00"))
    }

    @Test(arguments: [
        "Vuelo;Origen;Destino;Salida;Llegada;Sillas;Tarifa",
        "N.º de vuelo;Desde;Hacia;Fecha de salida;Fecha y hora de llegada;Número de asientos;Precio base (COP)",
        "Flight No.;From;To;STD;STA;Capacity;Base fare (COP)",
        "flightNumber;Departure airport;Arrival city;Departure (local time);Scheduled arrival;Total seats;Fare",
        "Vuelo;Origen;Destino\nflight_id;origin;destination;departs_at;arrives_at;seats;base_fare",
    ])
    func headings(header: String) async throws {
        let result = try await plan(header + "\nA;Bogotá;Cali;2099-03-15 22:30;2099-03-16 06:00;9;1'450.000")
        expectFlight(result)
        #expect(result.entries[0].terms?.baseFare == 145_000_000)
    }

    @Test(arguments: [
        ("date;departs_at;arrives_at", "2099-03-15;22:30;6:00"),
        ("Fecha;Sale;Llega", "domingo, 15 de marzo de 2099;10:30 p. m.;6 am"),
        ("Día;Hora salida;Hora llegada", "15/03/2099;22:30 h;00:00 UTC+13"),
        ("Date;Dep;Arr", "15MAR99;2230;0600+1"),
        ("Departure date;Departure time;Arrival date;Arrival time", "3/15/99;22:30;3/16/99;06:00"),
        ("departs_at;arrives_at", "15/03/99 22:30;16-Mar-99 06:00"),
        ("departs_at;arrives_at", "2099-03-15T22:30-05:00;2099-03-16T11:00Z"),
        ("departs_at;arrives_at", "2099-03-15 22:30;2099-03-16 06:00 +1"),
        ("departs_at;arrives_at", "2099-03-15 22:30 -5;2099-03-16 12:00 UTC+1"),
        ("Date;Departure (UTC);Arrival (UTC+1)", "2099-03-16;03:30;12:00"),
        ("DEPARTURE;ARRIVAL;TAKEN;FREE;PRICE;STATUS", "2099-03-15 22:30 UTC−5;06:00 +1;0;9;$208,000.00;sale closed"),
    ])
    func times(header: String, cells: String) async throws {
        expectFlight(try await plan("flight_id;destination;seats;\(header)\nA;Cali;9;\(cells)"))
    }

    @Test func dateAndTimeCells() async throws {
        let rows = [
            ["Vuelo", "Destino", "Sillas", "Fecha", "Salida", "Llegada"],
            ["A", "Cali", "9", "14=72759", "20=0.9375", "18=1.25"],
        ]
        expectFlight(try await plan(workbook(rows), []))
    }

    @Test func scaleInAHeading() async throws {
        #expect(try await plan("Vuelo;Tarifa (miles)\nsold;450,5").entries[0].terms?.baseFare == 45_050_000)
    }

    private let table = "\nflight_id;destination;seats;departs_at;arrives_at;base_fare\nA;Cali;9;"

    @Test(arguments: [
        "Vuelos desde Bogotá", "Local times (UTC-5)", "Exported 2098-01-05 09:15 UTC", "Euro Air", "Tarifas Bolívar",
        "Horario UTC–5 2099", "GMT-05:00 - Summer", "Distances in miles",
        "Tarifas en COP (1 USD = 4.000)", "Horas de salida y llegada (hora de Colombia)", "Flight times summer 2099",
    ])
    func harmlessTitle(title: String) async throws {
        expectFlight(try await plan(title + table + "2099-03-15 22:30;2099-03-16 06:00;450000"))
    }

    @Test(arguments: [
        ("Summer - all times UTC", "--time-zone UTC"), ("Horas GMT+1", "--time-zone UTC+1"),
        ("Zulu times", "--time-zone"),
        ("Times (Z)", "--time-zone UTC"), ("All times CET", "--time-zone"), ("Fares in USD", "USD"),
        ("Verano (€)", "€"),
        ("Cifras en miles", "thousands"),
    ])
    func titleWithAUnit(title: String, problem: String) async throws {
        let lines = try await plan(title + table + "2099-03-15 22:30;2099-03-16 06:00;120").problemLines
        #expect(lines.count == 1 && lines[0].contains(problem), "\(lines)")
    }

    @Test func anOptionOrOffsetsDetermineTheZone() async throws {
        expectFlight(try await plan("Times in UTC" + table + "2099-03-16 03:30;11:00;", "--time-zone", "UTC"))
        expectFlight(try await plan("Times in UTC" + table + "2099-03-16T03:30:00Z;2099-03-16 11:00 UTC;"))
    }

    @Test func otherSheets() async throws {
        let spanish = [["Vuelo", "Sillas"], ["sold", "9"]]
        let exported = [["flight_id", "seats"], ["sold", "9"]]
        #expect(try await plan(workbook(exported, spanish), [flight("sold")]).count(.unchanged) == 1)
        await #expect(throws: ImportFailure.self) { _ = try await plan(workbook(spanish, spanish), []) }
    }
}

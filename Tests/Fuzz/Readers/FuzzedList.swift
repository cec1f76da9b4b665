import ArgumentParser
import Dispatch

/// Fuzzes a dry run of `bookings import` on CSV or JSON, including the detection of the separator, the headings and the
/// values. The first byte of an input selects the options.
struct FuzzedList: FuzzedReader {
    private static let commands = [[], ["--groups"], ["--history"]].map { options in
        Result { try Import.parse(options + ["--dry-run", "--yes", "list"]) }
    }

    func samples() throws -> [[UInt8]] {
        let typed = """
            Fecha;Nombre;Fecha de nacimiento;Correo;Destino;Mascota;Teléfono;Total (COP);Descuento %;expires_at
            3/11/2025 2:30 p. m.;Ana Gómez;12 abr 1992;ana@example.com;Cali;sí;+57 300 1234567;$ 410.000,50;10;2099-02-01
            """
        let lists = try [".csv", ".json", ".jsonl"].flatMap(SampleFiles.lists) + [Array(typed.utf8)]
        return lists.flatMap { list in Self.commands.indices.map { [UInt8($0)] + list } }
    }

    func read(_ input: [UInt8]) throws {
        guard let first = input.first else { return }
        let command = try Self.commands[Int(first) % Self.commands.count].get()
        let file = try ImportFile(InputFile.path(with: Array(input.dropFirst())))
        file.writeNoteLine = { _ in }
        let finished = DispatchSemaphore(value: 0)
        Task {
            try? await Self.check(file, command)
            finished.signal()
        }
        finished.wait()
    }

    private static func check(_ file: ImportFile, _ command: Import) async throws {
        let validator = await ImportValidator(command, file, nil)
        var rows = try await validator.rows(of: validator.review(command.rules()), isLastPass: true)
        while try await rows.next() != nil {}
    }
}

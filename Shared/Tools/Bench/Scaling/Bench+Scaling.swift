import ArgumentParser

extension Bench {
    /// The CPU limit of each replica. The default leaves most of a two-core machine to the servers.
    var coresPerReplica: Double { cores ?? 0.03 }

    /// Rejects options that conflict with `--scaling`, and options that require it when it is absent.
    func validateScaling() throws {
        guard scaling else {
            guard cores == nil else { throw ValidationError("--cores requires --scaling.") }
            return
        }
        // The kernel's smallest quota is 1 ms per period.
        guard 0.01...64 ~= coresPerReplica else { throw ValidationError("--cores must be from 0.01 to 64.") }
        guard replicas > 1 else { throw ValidationError("--scaling compares one replica with --replicas 2 or more.") }
        if let kind = kinds?.list.first(where: { !$0.isFromShop || $0.holdsSeats }) {
            throw ValidationError("--scaling needs named publishers and sends no holds: leave \(kind) out of --kinds.")
        }
        let defaults = try Self.parse([])
        let others = [
            ("--against", against != nil), ("--all-kinds", allKinds), ("--flights", flights != nil),
            ("--mails", mails != nil), ("--rates", rates.perSecond != defaults.rates.perSecond),
            ("--rounds", rounds != defaults.rounds), ("--starts", starts != defaults.starts), ("--why", why),
        ]
        if let (name, _) = others.first(where: \.1) { throw ValidationError("--scaling does not take \(name).") }
    }
}

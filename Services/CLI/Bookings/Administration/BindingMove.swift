import ArgumentParser
import CarameloContract
import CarameloManagement
import Glibc

/// The part of `bookings broker setup` that gives a virtual host one form of the ``MovedBindings``.
struct BindingMove {
    enum Release: String, CaseIterable, ExpressibleByArgument {
        case former = "1.4"
        case current = "2.0"
    }

    private let release: Release
    /// Why the bindings of 1.4 stay.
    private(set) var warning: String?

    /// The marker comes first, so that services stop declaring the bindings before these are deleted.
    private static let current = ShippedDefinitions.all.filter {
        ($0.kind == .exchange && $0.fields.name == MovedBindings.marker) || formerQueue(of: $0) != nil
    }
    private static let former = current.compactMap { binding in
        formerQueue(of: binding).map { binding.setting("destination", to: $0) }
    }

    init(to release: Release) { self.release = release }

    /// Chooses the new bindings, unless a service of 1.4 may still need the former bindings.
    /// - Parameter waits: whether to wait until services of this release have replaced those of 1.4.
    init(for host: VirtualHost, waits: Bool) throws {
        let inventory = try host.inventory()
        let hasFormer = Self.former.contains { inventory[$0] != nil }
        var census = try hasFormer ? ServiceCensus(of: host) : .onlyCurrent
        while waits, census == .someOf1_4 || census == .noService {
            sleep(2)
            census = try ServiceCensus(of: host)
        }
        let consequence = "so cancellations without a name and booking.resend are not ordered yet"
        switch census {
        case .onlyCurrent: warning = nil
        case .noService:
            warning =
                "no service is connected, and those of 1.4 may start again, \(consequence); "
                + "repeat the setup when the services of 2.0 are running"
        case .someOf1_4:
            warning = "services of 1.4 are connected, \(consequence); repeat the setup after the upgrade"
        case .unknown:
            warning =
                "the broker does not show whether services of 1.4 are connected, \(consequence); "
                + "when none is left, repeat the setup with --bindings 2.0"
        }
        release = warning == nil ? .current : .former
    }

    /// The shipped definitions, with the chosen bindings.
    var definitions: [Definition] {
        guard release == .former else { return ShippedDefinitions.all }
        let omitted = Set(Self.current.map(\.title))
        return ShippedDefinitions.all.filter { !omitted.contains($0.title) } + Self.former
    }

    /// The broker's objects that belong to the other release.
    func obsolete(in inventory: Inventory) -> [Definition] {
        (release == .current ? Self.former : Self.current).compactMap { definition in
            inventory[definition].map { Definition(definition.kind, $0.json) }
        }
    }

    /// Call this method only when the chosen bindings exist, so that every command has a queue at all times.
    func deleteObsolete(in host: VirtualHost) throws {
        for object in obsolete(in: try host.inventory()) {
            let fields = object.fields
            let binding = [
                "bindings", host.name, "e", fields.source, "q", fields.destination, fields.text("properties_key"),
            ]
            try host.api.send("DELETE", object.kind == .binding ? binding : ["exchanges", host.name, fields.name])
        }
    }

    private static func formerQueue(of definition: Definition) -> String? {
        MovedBindings.formerQueue(of: definition.fields.routingKey, on: definition.fields.source)
    }
}

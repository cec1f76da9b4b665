import CarameloLocking

/// Limits the number of concurrent downloads, and so the memory that they use.
final class DownloadSlots: Sendable {
    /// A permit for one download. It is released with its last reference, even if the response is never sent.
    final class Slot: Sendable {
        private let slots: DownloadSlots

        fileprivate init(of slots: DownloadSlots) { self.slots = slots }

        deinit { slots.taken.withLock { $0 -= 1 } }
    }

    let limit: Int
    private let taken = Locked(0)

    init(limit: Int) { self.limit = limit }

    /// Acquires a slot; returns nil if all slots are in use.
    func take() -> Slot? {
        let isFree = taken.withLock { taken in
            guard taken < limit else { return false }
            taken += 1
            return true
        }
        return isFree ? Slot(of: self) : nil
    }
}

import CarameloLocking

/// Limits the number of concurrent downloads, and with it their memory.
final class DownloadSlots: Sendable {
    /// The right to run one download. It ends with the last reference, so also if the response is never sent.
    final class Slot: Sendable {
        private let slots: DownloadSlots

        fileprivate init(of slots: DownloadSlots) { self.slots = slots }

        deinit { slots.taken.withLock { $0 -= 1 } }
    }

    let limit: Int
    private let taken = Locked(0)

    init(limit: Int) { self.limit = limit }

    /// Nil if all slots are taken.
    func take() -> Slot? {
        let isFree = taken.withLock { taken in
            guard taken < limit else { return false }
            taken += 1
            return true
        }
        return isFree ? Slot(of: self) : nil
    }
}

/// Grades how slowly a replica works, from a delay that is measured once a second.
///
/// The grade determines the replica's consumer priority, so the broker prefers the fastest replicas. Replicas never
/// compare their delays: equally slow replicas have the same grade, and keep their order.
struct Slowness {
    /// The delay from which a replica or a server is reported as slow.
    static let reportedLimit = Duration.milliseconds(100)
    /// The delays from which the grades 1 to 4 begin.
    private static let limits = [reportedLimit / 4, reportedLimit, reportedLimit * 4, reportedLimit * 16]
    /// The grade that begins at ``reportedLimit``.
    static let slowGrade = grade(of: reportedLimit)
    static let maxGrade = limits.count
    /// The number of recent measurements. The grade rises if most of them are higher, and falls if all are lower.
    static let window = 5
    /// A replica that is slow again within `within` measurements of its recovery is probably slow only under load. It
    /// then keeps at least grade 1 for `penalty` measurements.
    private static let relapse = (within: 15, penalty: 120)

    /// Zero for a replica without a noticeable delay.
    private(set) var grade = 0
    /// The number of measurements so far.
    private(set) var count = 0
    private var recent: [Duration] = []
    private var lastRecovery: Int?
    private var penaltyEnd = 0

    /// The longest recent delay, while most of the recent delays reach ``reportedLimit``.
    var reportedDelay: Duration? { typicalDelay >= Self.reportedLimit ? recent.max() : nil }

    /// Whether the grade rests on enough measurements to be compared with the grades of other replicas.
    var isMeasured: Bool { recent.count == Self.window }

    private var typicalDelay: Duration { recent.sorted(by: >).dropFirst(Self.window / 2).first ?? .zero }

    /// Whether the replica is slow, or may be becoming slow.
    var isSuspect: Bool { grade > 0 || Self.grade(of: recent.last ?? .zero) > 0 }

    mutating func record(_ delay: Duration) {
        count += 1
        // A starved process measures rarely, so a second long delay in a row counts twice.
        let isLasting = min(delay, recent.last ?? .zero) >= .seconds(1)
        recent = (recent + repeatElement(delay, count: isLasting ? 2 : 1)).suffix(Self.window)
        let typical = Self.grade(of: typicalDelay)
        // Doubling the delay keeps a replica near a limit from alternating between two grades.
        let recovered = max(Self.grade(of: (recent.max() ?? .zero) * 2), count < penaltyEnd ? 1 : 0)
        if typical > grade {
            grade = typical
            if let lastRecovery, count - lastRecovery < Self.relapse.within {
                penaltyEnd = count + Self.relapse.penalty
            }
        } else if recovered < grade {
            grade = recovered
            if grade < Self.slowGrade { lastRecovery = count }
        }
    }

    private static func grade(of delay: Duration) -> Int { limits.count { delay >= $0 } }
}

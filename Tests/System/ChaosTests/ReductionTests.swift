import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

@Suite struct ReductionTests {
    @Test(
        "leaves the faults that a finding needs, in fewer runs than there are faults",
        arguments: [[], [.powerCut], [.kill, .redisWiped]] as [Set<Fault>])
    func reduces(cause: Set<Fault>) async {
        var runs = 0
        let needed = await Fault.reduce(Set(Fault.allCases)) { faults in
            runs += 1
            return faults.isSuperset(of: cause)
        }
        #expect(needed == cause && runs < Fault.allCases.count)
    }
}

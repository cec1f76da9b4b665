import CarameloCCrypto
import CarameloContract

extension BrokerResource {
    /// Whether this user has the tag `administrator`.
    package var isAdministrator: Bool { texts("tags").contains("administrator") }

    /// Whether this user has the given password; `nil` if the broker hides the hash or uses an unknown algorithm.
    ///
    /// RabbitMQ stores a salt of four bytes, followed by the digest of the salt and the password.
    package func hasPassword(_ password: String) -> Bool? {
        let algorithm = String(text("hashing_algorithm").trimmingPrefix("rabbit_password_hashing_"))
        guard let stored = [UInt8](text: nil, base64: json["password_hash"]?.string),
            let type = EVP_get_digestbyname(algorithm)
        else { return nil }
        let salted = Array(stored.prefix(4)) + Array(password.utf8)
        var digest = [UInt8](repeating: 0, count: Int(EVP_MAX_MD_SIZE))
        var size: UInt32 = 0
        guard EVP_Digest(salted, salted.count, &digest, &size, type, nil) == 1 else { return nil }
        return stored.dropFirst(4) == digest.prefix(Int(size))
    }
}

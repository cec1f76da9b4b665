/// The one limit for whatever a test waits for. It ends a hang; a slow machine stays far below it.
package let hangSeconds = 300.0

extension Duration {
    /// ``hangSeconds``
    package static let hang = Duration.seconds(hangSeconds)
}

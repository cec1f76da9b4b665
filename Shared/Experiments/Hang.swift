/// The timeout for everything that a test waits for. It only detects hangs: even a slow machine stays far below it.
package let hangSeconds = 300.0

extension Duration {
    /// ``hangSeconds`` as a duration.
    package static let hang = Duration.seconds(hangSeconds)
}

/// The durations that move ``MailProgress`` from one state to the next.
struct MailTimers {
    /// How long mails may fail or hang before a problem is reported.
    let gracePeriod = Duration.seconds(20)
    /// A server with a limit per minute throttles all mails for most of each minute, so throttling may last longer.
    let throttlingGracePeriod = Duration.seconds(120)
    /// How long a failure is remembered. Failures must expire, because the retry may go to another replica. This exceeds
    /// the longest retry delay.
    let failureLifetime = Duration.seconds(660)
    /// This covers the delay before the retry, and that retry's grace period.
    let lostConnectionLifetime = Duration.seconds(30)
    /// This covers the longest pause for a throttled address.
    let throttlingLifetime = Duration.seconds(70)
    /// The time from the latest failure to a trial. It doubles with each failed trial.
    let trialDelays = Duration.seconds(45)...Duration.seconds(360)
}

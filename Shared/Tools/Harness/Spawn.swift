import CarameloCGlibc
import Glibc

/// Starts a ``ChildProgram``. swift-subprocess can't: tests start and await programs from synchronous code, too.
enum Spawn {
    /// Starts an executable in a new process group. It inherits only the given files, and no signal settings.
    /// - Parameters:
    ///   - path: the executable.
    ///   - arguments: beginning with its name.
    ///   - environment: as `NAME=value`.
    ///   - files: open files of this process, by their numbers in the new one: 0 to 2.
    /// - Returns: the process id; `nil` if it can't be started.
    static func start(_ path: String, _ arguments: [String], environment: [String], files: [Int32: Int32]) -> pid_t? {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for (number, file) in files { posix_spawn_file_actions_adddup2(&actions, file, number) }
        // Not by close-on-exec flags, which would also apply to a process that another thread is starting.
        posix_spawn_file_actions_addclosefrom_np(&actions, 3)
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        // Otherwise the new process would ignore the signals that this one blocks.
        var signals = sigset_t()
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        posix_spawnattr_setflags(
            &attributes, Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK))
        var argv: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) } + [nil]
        var envp: [UnsafeMutablePointer<CChar>?] = environment.map { strdup($0) } + [nil]
        defer { for text in argv + envp { free(text) } }
        var pid = pid_t()
        let status = posix_spawn(&pid, path, &actions, &attributes, &argv, &envp)
        return status == 0 ? pid : nil
    }
}

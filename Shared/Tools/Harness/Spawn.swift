import CarameloCGlibc
import Glibc

/// Starts the process of a ``ChildProgram``. swift-subprocess is unsuitable, because tests also start and await
/// programs from synchronous code.
enum Spawn {
    /// Starts an executable in a new process group. It inherits only the given files, and no signal settings.
    /// - Parameters:
    ///   - path: the executable.
    ///   - arguments: the argument list, starting with the program's name.
    ///   - environment: the variables, each as `NAME=value`.
    ///   - files: maps the child's descriptors 0 to 2 to open descriptors of this process.
    /// - Returns: the process id; `nil` if it can't be started.
    static func start(_ path: String, _ arguments: [String], environment: [String], files: [Int32: Int32]) -> pid_t? {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for (number, file) in files { posix_spawn_file_actions_adddup2(&actions, file, number) }
        // Close all other descriptors in the child. Changing close-on-exec flags instead would also affect a process
        // that another thread is starting.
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

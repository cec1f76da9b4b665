import CarameloCGlibc

/// Limits the free memory that glibc keeps. Call this before any thread starts.
///
/// By default, glibc keeps up to eight heaps for each CPU, and each heap stays as large as the largest job that ever
/// used it. A service would then keep growing for hours, as large jobs run on different threads.
func limitFreeMemory() {
    mallopt(M_ARENA_MAX, 4)
    // `malloc_trim` trims only the top of the first heap. Without fixed thresholds, the unused top of each other heap
    // grows to 64 MiB.
    mallopt(M_TRIM_THRESHOLD, 1 << 20)
    mallopt(M_MMAP_THRESHOLD, 1 << 20)
}

extension BackgroundJob {
    /// Returns free memory to the operating system.
    static let memoryTrimming = BackgroundJob("memory trimming", every: .seconds(10)) { _ = malloc_trim(0) }
}

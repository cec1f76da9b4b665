import CarameloCGlibc

/// Limits the free memory that glibc keeps. Call this before any thread starts.
///
/// By default glibc keeps up to eight heaps for each CPU, each as large as the largest job that ever ran in it. A
/// service would grow for hours, whenever a large job runs on yet another thread.
func limitFreeMemory() {
    mallopt(M_ARENA_MAX, 4)
    // `malloc_trim` trims the top of the first heap only. Without fixed limits, the top of the others grows to 64 MiB.
    mallopt(M_TRIM_THRESHOLD, 1 << 20)
    mallopt(M_MMAP_THRESHOLD, 1 << 20)
}

extension BackgroundJob {
    /// Returns free memory to the operating system.
    static let memoryTrimming = BackgroundJob("memory trimming", every: .seconds(10)) { _ = malloc_trim(0) }
}

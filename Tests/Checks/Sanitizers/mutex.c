/* Tells the thread sanitizer about a contended Synchronization.Mutex.
 *
 * The sanitizer sees the uncontended path, whose atomic operations are inlined. The contended path is in Swift's
 * library, which is not instrumented, so each access under a contended lock would be reported as a race. The linker
 * calls these functions instead (--wrap). They add the lock's own ordering and suppress nothing.
 */
#include <sanitizer/tsan_interface.h>
#include <stdint.h>

#define METHOD __attribute__((swiftcall)) void
#define SELF __attribute__((swift_context)) void *mutex

METHOD real_lock(uint32_t thread, SELF) __asm__("__real_$s15Synchronization12_MutexHandleV9_lockSlowyys6UInt32VF");
METHOD lock(uint32_t thread, SELF) __asm__("__wrap_$s15Synchronization12_MutexHandleV9_lockSlowyys6UInt32VF");
METHOD real_unlock(SELF) __asm__("__real_$s15Synchronization12_MutexHandleV11_unlockSlowyyF");
METHOD unlock(SELF) __asm__("__wrap_$s15Synchronization12_MutexHandleV11_unlockSlowyyF");

METHOD lock(uint32_t thread, SELF) {
    real_lock(thread, mutex);
    __tsan_acquire(mutex);
}

METHOD unlock(SELF) {
    __tsan_release(mutex);
    real_unlock(mutex);
}

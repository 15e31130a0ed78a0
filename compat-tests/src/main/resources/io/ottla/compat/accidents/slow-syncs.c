// For LD_PRELOAD: a disk that takes a fixed time for each sync of the process, and does one after the other.
// The variable SLOW_WRITES names a symbolic link. While it exists, its target begins with the milliseconds.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

static const int64_t SECOND_NS = 1000000000;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int64_t busy_until_ns;

// Returns the end of the disk's next free turn, or 0 without the link. A thread that wakes late delays no other.
static int64_t reserve(void) {
    char order[16] = {0};
    if (readlink(getenv("SLOW_WRITES"), order, sizeof order - 1) < 0) {
        return 0;
    }
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    int64_t now_ns = now.tv_sec * SECOND_NS + now.tv_nsec;
    pthread_mutex_lock(&lock);
    int64_t end_ns = (busy_until_ns > now_ns ? busy_until_ns : now_ns) + atoll(order) * (SECOND_NS / 1000);
    busy_until_ns = end_ns;
    pthread_mutex_unlock(&lock);
    return end_ns;
}

static void await(int64_t end_ns) {
    struct timespec end = {end_ns / SECOND_NS, end_ns % SECOND_NS};
    while (end_ns > 0 && clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {
    }
}

// The real sync runs during the wait, so its time is not added.
#define IN_TURN(name, parameters, arguments) \
    int name parameters { \
        static int (*real) parameters; \
        if (!real) { \
            real = dlsym(RTLD_NEXT, #name); \
        } \
        int64_t end_ns = reserve(); \
        int result = real arguments; \
        await(end_ns); \
        return result; \
    }

IN_TURN(fsync, (int fd), (fd))
IN_TURN(fdatasync, (int fd), (fd))
IN_TURN(msync, (void *start, size_t size, int flags), (start, size, flags))

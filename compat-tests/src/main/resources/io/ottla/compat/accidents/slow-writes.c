// For LD_PRELOAD: delays the writes, syncs or reads of the files in one folder.
// The variable SLOW_WRITES names a symbolic link. While it exists, its target is "<milliseconds> <calls> <folder>".
// The calls are letters: w, s and r. A call returns early if the link is deleted.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

static const long SLICE_MS = 100;

static void delay(char call, int fd) {
    char order[PATH_MAX] = {0};
    if (readlink(getenv("SLOW_WRITES"), order, sizeof order - 1) < 0) {
        return;
    }
    char *space;
    long ms = strtol(order, &space, 10);
    const char *folder = strchr(space + 1, ' ') + 1;
    if (!memchr(space, call, folder - space)) {
        return;
    }
    char link[32];
    char file[PATH_MAX] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, file, sizeof file - 1) > 0 && strncmp(file, folder, strlen(folder)) == 0) {
        for (; ms > 0 && readlink(getenv("SLOW_WRITES"), link, sizeof link) > 0; ms -= SLICE_MS) {
            usleep((ms < SLICE_MS ? ms : SLICE_MS) * 1000);
        }
    }
}

#define DELAYED(call, result, name, parameters, arguments) \
    result name parameters { \
        static result (*real) parameters; \
        if (!real) { \
            real = dlsym(RTLD_NEXT, #name); \
        } \
        delay(call, fd); \
        return real arguments; \
    }

DELAYED('w', ssize_t, write, (int fd, const void *bytes, size_t size), (fd, bytes, size))
DELAYED('w', ssize_t, writev, (int fd, const struct iovec *parts, int count), (fd, parts, count))
DELAYED('w', ssize_t, pwrite, (int fd, const void *bytes, size_t size, off_t at), (fd, bytes, size, at))
DELAYED('w', ssize_t, pwrite64, (int fd, const void *bytes, size_t size, off64_t at), (fd, bytes, size, at))
DELAYED('s', int, fsync, (int fd), (fd))
DELAYED('s', int, fdatasync, (int fd), (fd))
DELAYED('r', ssize_t, pread, (int fd, void *bytes, size_t size, off_t at), (fd, bytes, size, at))
DELAYED('r', ssize_t, pread64, (int fd, void *bytes, size_t size, off64_t at), (fd, bytes, size, at))

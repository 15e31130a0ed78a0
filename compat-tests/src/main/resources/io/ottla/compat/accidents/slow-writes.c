// For LD_PRELOAD: delays each write and each sync of the files in one folder.
// The variable SLOW_WRITES names a symbolic link. While it exists, its target is "<milliseconds> <folder>".
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

static void delay(int fd) {
    char order[PATH_MAX] = {0};
    if (readlink(getenv("SLOW_WRITES"), order, sizeof order - 1) < 0) {
        return;
    }
    char *space;
    long ms = strtol(order, &space, 10);
    const char *folder = space + 1;
    char link[32];
    char file[PATH_MAX] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    if (readlink(link, file, sizeof file - 1) > 0 && strncmp(file, folder, strlen(folder)) == 0) {
        usleep(ms * 1000);
    }
}

#define DELAYED(result, name, parameters, arguments) \
    result name parameters { \
        static result (*real) parameters; \
        if (!real) { \
            real = dlsym(RTLD_NEXT, #name); \
        } \
        delay(fd); \
        return real arguments; \
    }

DELAYED(ssize_t, write, (int fd, const void *bytes, size_t size), (fd, bytes, size))
DELAYED(ssize_t, writev, (int fd, const struct iovec *parts, int count), (fd, parts, count))
DELAYED(ssize_t, pwrite, (int fd, const void *bytes, size_t size, off_t at), (fd, bytes, size, at))
DELAYED(ssize_t, pwrite64, (int fd, const void *bytes, size_t size, off64_t at), (fd, bytes, size, at))
DELAYED(int, fsync, (int fd), (fd))
DELAYED(int, fdatasync, (int fd), (fd))

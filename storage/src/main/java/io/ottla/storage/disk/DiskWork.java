package io.ottla.storage.disk;

import java.io.IOException;

/** Calls of a disk, to be repeated or run by another thread. */
@FunctionalInterface
interface DiskWork<T> {
    T run() throws IOException;
}

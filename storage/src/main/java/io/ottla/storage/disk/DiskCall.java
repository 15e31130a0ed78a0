package io.ottla.storage.disk;

import java.nio.file.Path;

/**
 * A call to a disk that has not returned yet. A call that is seen twice gives equal values.
 *
 * @param number tells the calls of one thread apart
 */
public record DiskCall(Path path, long threadId, long number) {}

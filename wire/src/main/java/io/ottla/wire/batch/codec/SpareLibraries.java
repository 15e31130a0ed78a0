package io.ottla.wire.batch.codec;

import java.io.IOException;
import java.util.Optional;

/** A service with copies of the codecs' libraries, for a broker inside an application that lacks them. */
public interface SpareLibraries {
    /**
     * Returns a class loader with a library, and with its own copy of each {@link Codec} of this package.
     *
     * @param artifact such as {@code zstd-jni}
     * @return empty if there is no copy of this library
     */
    Optional<ClassLoader> open(String artifact) throws IOException;
}

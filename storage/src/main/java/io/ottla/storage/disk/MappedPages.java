package io.ottla.storage.disk;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps a range of a file for a moment, for example to ask {@code mincore} about it. That needs no native access. */
final class MappedPages {
    private static final Logger LOG = LoggerFactory.getLogger(MappedPages.class);

    private MappedPages() {}

    interface Use {
        boolean of(MemorySegment mapping) throws Throwable;
    }

    static boolean lacks(Path file, long from, long to) {
        return with(file, from, to, mapping -> !mapping.isLoaded());
    }

    /** Maps a range for one use, and returns the result of that use. False after any failure. */
    static boolean with(Path file, long from, long to, Use use) {
        // The channel is read-only, since any other would lengthen a file that is shorter than the mapping.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                Arena arena = Arena.ofConfined()) {
            return use.of(channel.map(FileChannel.MapMode.READ_ONLY, from, to - from, arena));
        } catch (Throwable refused) {
            LOG.debug("Could not use a mapping of {}", file, refused);
            return false;
        }
    }
}

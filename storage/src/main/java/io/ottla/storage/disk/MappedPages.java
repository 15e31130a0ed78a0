package io.ottla.storage.disk;

import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks {@code mincore} about a mapping that is never touched, and is removed at once. That needs no native access. */
final class MappedPages {
    private static final Logger LOG = LoggerFactory.getLogger(MappedPages.class);
    private static final Optional<MappedPages> FOUND = find();

    private final Method newArena;
    private final Method map;
    private final Method isLoaded;

    private MappedPages() throws ReflectiveOperationException {
        newArena = Foreign.method("Arena", "ofConfined");
        map = FileChannel.class.getMethod(
                "map", FileChannel.MapMode.class, long.class, long.class, Foreign.type("Arena"));
        isLoaded = Foreign.method("MemorySegment", "isLoaded");
    }

    private static Optional<MappedPages> find() {
        try {
            return Optional.of(new MappedPages());
        } catch (ReflectiveOperationException | LinkageError missing) {
            LOG.debug("This Java cannot ask the page cache", missing);
            return Optional.empty();
        }
    }

    static boolean lacks(Path file, long from, long to) {
        return FOUND.isPresent() && FOUND.get().ask(file, from, to);
    }

    /** The channel is read-only, since any other would lengthen a file that is shorter than the mapping. */
    private boolean ask(Path file, long from, long to) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                AutoCloseable arena = (AutoCloseable) newArena.invoke(null)) {
            Object mapping = map.invoke(channel, FileChannel.MapMode.READ_ONLY, from, to - from, arena);
            return !(boolean) isLoaded.invoke(mapping);
        } catch (Exception refused) {
            LOG.debug("Could not ask the page cache about {}", file, refused);
            return false;
        }
    }
}

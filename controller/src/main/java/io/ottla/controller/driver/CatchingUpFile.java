package io.ottla.controller.driver;

import io.ottla.controller.raft.Forgotten;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code catching-up}, which exists while a controller may have {@link Forgotten} votes and records. Without
 * it, a half-copied log would look complete after a restart. It has one line, such as {@code 86} or {@code 86
 * accepted}.
 */
record CatchingUpFile(Disk disk, MetadataFolder folder) {
    private static final String ACCEPTED = " accepted";

    /** Reads the file. A damaged one still says that the controller has not caught up. */
    Optional<Forgotten> read() throws IOException {
        Optional<ByteBuffer> content = AtomicFile.read(disk, folder.catchingUp());
        if (content.isEmpty()) {
            return Optional.empty();
        }
        Matcher line = Pattern.compile("(\\d{1,18})(" + ACCEPTED + ")?\n")
                .matcher(StandardCharsets.US_ASCII.decode(content.get()));
        return Optional.of(
                line.matches()
                        ? new Forgotten(Long.parseLong(line.group(1)), line.group(2) != null)
                        : Forgotten.MAYBE_NEW);
    }

    void write(Forgotten forgotten) throws IOException {
        if (!disk.exists(folder.log())) {
            disk.createFolders(folder.log());
            disk.forceDirectory(folder.dataFolder());
        }
        String line = forgotten.reachedOffset() + (forgotten.isLossAccepted() ? ACCEPTED : "") + "\n";
        AtomicFile.replace(disk, folder.catchingUp(), StandardCharsets.US_ASCII.encode(line));
    }

    void delete() throws IOException {
        disk.delete(folder.catchingUp());
        disk.forceDirectory(folder.log());
    }
}

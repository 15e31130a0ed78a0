package io.ottla.storage.dirs;

import io.ottla.broker.text.json.Json;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.journal.JournalFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code .kafka_cleanshutdown}, which a broker writes to a data folder when it stops cleanly. It holds the
 * broker's epoch as JSON; older brokers left it empty.
 *
 * @param brokerEpoch the epoch; empty when the file has none
 */
public record CleanShutdownMarker(OptionalLong brokerEpoch) {
    public static final String FILE_NAME = JournalFolder.BARRIER;

    /** The text that Ottla and Kafka write. Each restart reads it, and so need not load a JSON parser. */
    private static final Pattern USUAL_TEXT = Pattern.compile("\\{\"version\":0,\"brokerEpoch\":(-?\\d{1,18})}");

    static void write(Disk disk, Path logDir, long brokerEpoch) throws IOException {
        String json = "{\"version\":0,\"brokerEpoch\":" + brokerEpoch + "}";
        AtomicFile.replace(disk, logDir.resolve(FILE_NAME), ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)));
    }

    static Optional<CleanShutdownMarker> read(Disk disk, Path logDir) throws IOException {
        if (disk.stat(logDir.resolve(FILE_NAME)).kind() == Disk.Kind.FOLDER) {
            // This is the barrier of a journal.
            return Optional.empty();
        }
        Optional<ByteBuffer> content = AtomicFile.read(disk, logDir.resolve(FILE_NAME));
        return content.map(bytes -> new CleanShutdownMarker(
                brokerEpochIn(StandardCharsets.UTF_8.decode(bytes).toString())));
    }

    /** Reads the marker and deletes it durably. If this broker is killed, the next start must not find it. */
    static Optional<CleanShutdownMarker> take(Disk disk, Path logDir) throws IOException {
        Optional<CleanShutdownMarker> marker = read(disk, logDir);
        if (marker.isPresent()) {
            disk.delete(logDir.resolve(FILE_NAME));
            disk.forceDirectory(logDir);
        }
        return marker;
    }

    private static OptionalLong brokerEpochIn(String json) {
        Matcher usual = USUAL_TEXT.matcher(json);
        if (usual.matches()) {
            return OptionalLong.of(Long.parseLong(usual.group(1)));
        }
        try {
            return Json.object(json).get("brokerEpoch") instanceof Long epoch
                    ? OptionalLong.of(epoch)
                    : OptionalLong.empty();
        } catch (Json.InvalidJsonException emptyOrDamaged) {
            return OptionalLong.empty();
        }
    }
}

package io.ottla.storage.dirs;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@value #FILE_NAME} in a data folder of a cluster's broker. It tells which run of the broker has used the
 * folder last, and which logs were not sound. Kafka ignores it.
 *
 * <pre>
 *   version 0 crc 2801364011
 *   &lt;previous run&gt; &lt;run&gt; running
 *   &lt;topic id&gt; 3 SHORT
 *   &lt;topic id&gt; 4 SURE 100 200       the offsets from 100 to 199 are damaged
 * </pre>
 *
 * <p>A run is named by its incarnation id. Unlike the broker epoch, this id is known before the registration. So the
 * ledger can be on disk by then, and a kill at any moment leaves a ledger that names the registered run.
 *
 * @param previousRun the run that was registered when {@code run} began
 * @param isClosed whether the run has flushed and closed all logs of the folder
 * @param logs the logs of all of the broker's folders, so that a log keeps its condition when it moves
 */
public record FolderLedger(Uuid previousRun, Uuid run, boolean isClosed, Map<Key, LogCondition> logs) {
    public static final String FILE_NAME = "ottla-ledger";

    private static final Logger LOG = LoggerFactory.getLogger(FolderLedger.class);
    private static final String CLOSED = "closed";

    /** Names a log. A later topic of the same name has another id. */
    public record Key(Uuid topicId, int partition) {}

    /** True if no other run has registered since this ledger was written. */
    public boolean knows(Uuid registeredRun) {
        return registeredRun.equals(run) || registeredRun.equals(previousRun);
    }

    /** True unless the folder is known to have no ledger. */
    public static boolean mayBeIn(Disk disk, LogDir dir) {
        try {
            return disk.exists(dir.path().resolve(FILE_NAME));
        } catch (IOException unknown) {
            return true;
        }
    }

    /** Reads a folder's ledger. A damaged or unreadable one is logged, and counts as missing. */
    public static Optional<FolderLedger> read(Disk disk, LogDir dir) {
        return read(disk, dir.path());
    }

    static Optional<FolderLedger> read(Disk disk, Path dir) {
        try {
            Optional<ByteBuffer> content = AtomicFile.read(disk, dir.resolve(FILE_NAME));
            if (content.isPresent()) {
                return Optional.of(
                        decode(SealedText.parse(content.get()).orElseThrow(() -> new IOException("it is damaged"))));
            }
        } catch (IOException unusable) {
            LOG.warn("Ignoring {} in {}: {}", FILE_NAME, dir, unusable.getMessage());
        }
        return Optional.empty();
    }

    private static FolderLedger decode(List<List<String>> lines) {
        Map<Key, LogCondition> logs = new LinkedHashMap<>();
        for (List<String> words : lines.subList(1, lines.size())) {
            List<OffsetRange> damage = new ArrayList<>();
            for (int i = 3; i < words.size(); i += 2) {
                damage.add(new OffsetRange(Long.parseLong(words.get(i)), Long.parseLong(words.get(i + 1))));
            }
            logs.put(
                    new Key(Uuid.parse(words.get(0)), Integer.parseInt(words.get(1))),
                    new LogCondition(LogTrust.valueOf(words.get(2)), List.copyOf(damage)));
        }
        List<String> head = lines.getFirst();
        return new FolderLedger(
                Uuid.parse(head.get(0)), Uuid.parse(head.get(1)), head.get(2).equals(CLOSED), logs);
    }

    /**
     * Replaces a folder's ledger durably.
     *
     * @throws StorageFailure when the disk refuses
     */
    public void write(Disk disk, LogDir dir) {
        dir.checkPresent();
        write(disk, dir.path());
    }

    void write(Disk disk, Path dir) {
        List<String> lines = new ArrayList<>();
        lines.add(previousRun + " " + run + " " + (isClosed ? CLOSED : "running"));
        logs.forEach((key, condition) -> {
            StringBuilder line = new StringBuilder(key.topicId() + " " + key.partition() + " " + condition.trust());
            for (OffsetRange range : condition.damage()) {
                line.append(' ').append(range.fromOffset()).append(' ').append(range.toOffset());
            }
            lines.add(line.toString());
        });
        try {
            AtomicFile.replace(disk, dir.resolve(FILE_NAME), SealedText.format(lines));
        } catch (IOException refused) {
            throw StorageFailure.of(dir, "writing " + FILE_NAME, refused);
        }
    }
}

package io.ottla.broker.data.logs;

import io.ottla.broker.data.logs.AbsentLogs.Replica;
import io.ottla.controller.decide.election.AbsentLog;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@value #NAME}, which each log directory has while a broker is away. Kafka and earlier releases ignore it. An
 * old copy does no harm, since each line names the absence for which it holds.
 *
 * <pre>
 *   version 0 crc 2801364011
 *   &lt;topic id&gt; &lt;partition&gt; &lt;broker id&gt; &lt;broker epoch&gt; &lt;departures&gt; &lt;end offset&gt; &lt;leader epoch&gt;
 * </pre>
 */
record AbsentLogsFile(LogDirs dirs) {
    static final String NAME = "absent-logs";

    private static final Logger LOG = LoggerFactory.getLogger(AbsentLogsFile.class);

    /** A damaged or unreadable file counts as missing. */
    Map<Replica, AbsentLog> read() {
        Map<Replica, AbsentLog> notes = new LinkedHashMap<>();
        for (LogDir dir : dirs.online()) {
            try {
                AtomicFile.read(dirs.disk(), dir.path().resolve(NAME))
                        .flatMap(SealedText::parse)
                        .ifPresent(lines -> lines.forEach(words -> notes.putIfAbsent(replicaIn(words), noteIn(words))));
            } catch (IOException unreadable) {
                LOG.warn("Ignoring {} in {}: {}", NAME, dir, unreadable.getMessage());
            }
        }
        return notes;
    }

    private static Replica replicaIn(List<String> words) {
        return new Replica(
                new PartitionId(Uuid.parse(words.get(0)), Integer.parseInt(words.get(1))),
                Integer.parseInt(words.get(2)));
    }

    private static AbsentLog noteIn(List<String> words) {
        OffsetAndEpoch end = new OffsetAndEpoch(Long.parseLong(words.get(5)), Integer.parseInt(words.get(6)));
        return new AbsentLog(Long.parseLong(words.get(3)), Integer.parseInt(words.get(4)), end);
    }

    /** Returns false if a disk has refused. */
    boolean write(Map<Replica, AbsentLog> notes) {
        List<String> lines = new ArrayList<>();
        notes.forEach((replica, note) -> lines.add(replica.partition().topicId() + " "
                + replica.partition().partition() + " " + replica.brokerId() + " " + note.brokerEpoch() + " "
                + note.departures() + " " + note.end().offset() + " "
                + note.end().epoch()));
        boolean isWritten = true;
        for (LogDir dir : dirs.online()) {
            try {
                if (lines.isEmpty()) {
                    dirs.disk().delete(dir.path().resolve(NAME));
                } else {
                    AtomicFile.replace(dirs.disk(), dir.path().resolve(NAME), SealedText.format(lines));
                }
            } catch (IOException refused) {
                LOG.debug("Could not write {} in {}: {}", NAME, dir, refused.getMessage());
                isWritten = false;
            }
        }
        return isWritten;
    }
}

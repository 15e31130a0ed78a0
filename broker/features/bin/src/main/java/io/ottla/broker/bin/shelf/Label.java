package io.ottla.broker.bin.shelf;

import io.ottla.broker.bin.field.Offsets;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.bin.field.PartitionFacts;
import io.ottla.broker.bin.field.TopicFacts;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.LogCheckpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The file that makes a folder whose name ends in {@code -delete} a part of the bin. It has all that an undelete needs. Kafka
 * and a broker without a bin delete the folder as any other.
 *
 * @param offsets from the log's start to its high watermark
 */
record Label(
        Origin origin,
        TopicFacts topic,
        PartitionFacts partition,
        Offsets offsets,
        long recoveryPoint,
        OptionalLong cleanedOffset,
        boolean isDamaged,
        long deletedMs) {
    /** A folder's files are deleted in the order of their names. So a half deleted folder has no label. */
    private static final String NAME = ".bin-label";

    /** Empty if the folder has no intact label, or has become the log of another topic since. */
    static Optional<Label> read(Disk disk, Path folder) throws IOException {
        Optional<String> line = AtomicFile.read(disk, pathIn(folder))
                .flatMap(SealedText::parse)
                .filter(lines -> lines.size() == 1)
                .map(lines -> String.join(" ", lines.getFirst()));
        if (line.isEmpty()) {
            return Optional.empty();
        }
        try {
            Label label = of(new JsonFields(Json.object(line.get())));
            return new StrayLog(disk, folder)
                    .topicId()
                    .filter(label.origin.topicId()::equals)
                    .map(_ -> label);
        } catch (Json.InvalidJsonException | IllegalArgumentException ofLaterRelease) {
            return Optional.empty();
        }
    }

    private static Label of(JsonFields json) {
        return new Label(
                Origin.of(json),
                TopicFacts.of(json.object("facts")),
                PartitionFacts.of(json.object("partition")),
                Offsets.of(json.object("offsets")),
                json.number("recoveryPoint"),
                json.has("cleanedOffset") ? OptionalLong.of(json.number("cleanedOffset")) : OptionalLong.empty(),
                json.get("isDamaged", Boolean.class),
                json.number("deletedMs"));
    }

    /** Does not force the file. */
    void write(Disk disk, Path folder) throws IOException {
        try (DiskFile file = disk.open(pathIn(folder), Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(0, content());
        }
    }

    /** A crash leaves this label or the former one. */
    void replace(Disk disk, Path folder) throws IOException {
        AtomicFile.replace(disk, pathIn(folder), content());
    }

    Label withRecoveryPoint(long offset) {
        return new Label(origin, topic, partition, offsets, offset, cleanedOffset, isDamaged, deletedMs);
    }

    private ByteBuffer content() {
        JsonObject json = origin.toJson()
                .put("facts", topic.toJson())
                .put("partition", partition.toJson())
                .put("offsets", offsets.toJson())
                .put("recoveryPoint", recoveryPoint)
                .putKnown("cleanedOffset", cleanedOffset.orElse(-1))
                .put("isDamaged", isDamaged)
                .put("deletedMs", deletedMs);
        return SealedText.format(List.of(json.toString()));
    }

    static Path pathIn(Path folder) {
        return folder.resolve(NAME);
    }

    LogCheckpoint checkpoint() {
        return new LogCheckpoint(offsets.first(), recoveryPoint, cleanedOffset);
    }
}

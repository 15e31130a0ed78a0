package io.ottla.broker.cli;

import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FileDisk;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file with batches that a follower or a recovery has cut off a log, or that an operator has given up. */
final class KeptFile {
    private static final Pattern NAME = Pattern.compile("\\d{20}\\.log\\.cut-.+");
    private static final int UNPACKED_BYTES_MAX = 128 << 20;

    private final Path path;

    /** Empty for a file of a recovery. */
    private final Optional<CutFile> facts;

    KeptFile(Path path) {
        this.path = path;
        this.facts = CutFile.parse(path.getFileName().toString());
    }

    static boolean hasName(Path path) {
        return NAME.matcher(String.valueOf(path.getFileName())).matches();
    }

    /** True if the replica is copying these records again. The file may turn out to be their last copy. */
    boolean isOfRepair() {
        return facts.filter(file -> file.reason() == CutFile.Reason.REPAIR).isPresent();
    }

    private Path folder() {
        return path.toAbsolutePath().normalize().getParent();
    }

    /** The folder's name, without the suffix that it gets when its replica is removed. */
    private String partitionName() {
        String name = String.valueOf(folder().getFileName());
        return PartitionFolder.parse(name)
                .filter(named -> named.state() != PartitionFolder.State.CURRENT)
                .map(named -> PartitionFolder.nameOf(named.partition()))
                .orElse(name);
    }

    /** Deletes the file's folder if it is an empty stray one, which a broker kept only for such files. */
    void deleteFolderIfUnused() throws IOException {
        boolean isStray = PartitionFolder.parse(String.valueOf(folder().getFileName()))
                .filter(named -> named.state() == PartitionFolder.State.STRAY)
                .isPresent();
        if (isStray && isEmpty(folder())) {
            Files.delete(folder());
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    /** One line about the file. */
    String describe() {
        return path + ": " + facts.map(KeptFile::describeCut).orElse("set aside by a start, after damage or a restore");
    }

    /** The facts of {@link #describe}, for programs. */
    JsonObject summary() {
        JsonObject json = new JsonObject()
                .put("path", path.toString())
                .put(
                        "reason",
                        facts.map(file -> file.reason().name().toLowerCase(Locale.ROOT))
                                .orElse("damage"));
        facts.ifPresent(file -> json.put("firstOffset", file.firstOffset())
                .put("lastOffset", file.endOffset() - 1)
                .put("committedOffsets", file.committedOffsets())
                .put("cutMs", file.cutMs()));
        return json;
    }

    private static String describeCut(CutFile file) {
        String why = switch (file.reason()) {
            case DIVERGED -> "since the leader lacked them; " + file.committedOffsets() + " known as committed";
            case REPAIR -> "to be copied from the leader again";
            case LOST -> "since they were damaged and given up";
            case REVERSED -> "when the topic became a mirror; kept until you delete it";
        };
        return "offsets " + file.firstOffset() + " to " + (file.endOffset() - 1) + ", truncated at "
                + Instant.ofEpochMilli(file.cutMs()) + " " + why;
    }

    /** Passes each readable record to {@code to}. Returns the number of bytes in damaged batches. */
    int read(Consumer<JsonObject> to) throws IOException {
        ByteBuffer bytes = map();
        int unreadable = 0;
        int position = 0;
        while (position < bytes.limit()) {
            boolean isIntact = isIntact(bytes, position);
            int size = isIntact ? sizeAt(bytes, position) : damagedBytesAt(bytes, position);
            if (!isIntact) {
                readRemains(bytes, position, size, to);
            }
            if (!isIntact || !readBatch(RecordBatch.at(bytes, position), to)) {
                unreadable += size;
            }
            position += size;
        }
        return unreadable;
    }

    /** A bad sector in a mapping would end the process. So a file that has one is mapped as a copy. */
    private ByteBuffer map() throws IOException {
        Disk disk = FileDisk.forThisSystem();
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            if (Sectors.isReadableFrom(file, 0)) {
                return map(path);
            }
            Path copy = Files.createTempFile("ottla-salvage", null);
            try {
                CutRecords.copy(
                        disk, copy, file.size(), (position, block) -> Sectors.readAround(file, position, block));
                return map(copy);
            } finally {
                disk.delete(copy);
            }
        }
    }

    private static ByteBuffer map(Path readable) throws IOException {
        try (FileChannel file = FileChannel.open(readable)) {
            return file.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(file.size(), Integer.MAX_VALUE));
        }
    }

    /** Other damaged bytes are skipped, since a flipped bit may be in any record. Given-up ones have no better copy. */
    private void readRemains(ByteBuffer bytes, int position, int size, Consumer<JsonObject> to) {
        ByteBuffer damaged = bytes.slice(position, size);
        Optional<CutFile> lost = facts.filter(file -> file.reason() == CutFile.Reason.LOST);
        if (lost.isEmpty() && !RecordRemains.hasUnreadableSector(damaged)) {
            return;
        }
        OptionalLong endOffset = position + size < bytes.limit()
                ? OptionalLong.of(RecordBatch.at(bytes, position + size).baseOffset())
                : facts.stream().mapToLong(CutFile::endOffset).findFirst();
        for (RecordRemains.Part part : RecordRemains.in(damaged, endOffset)) {
            readBatch(part, record -> "damaged", to);
        }
    }

    /** The size that the bytes at the position claim as a batch; 0 if they cannot be one. */
    private static int sizeAt(ByteBuffer bytes, int position) {
        try {
            BatchCursor cursor = new BatchCursor(bytes.duplicate().position(position));
            return cursor.advance() ? cursor.batch().sizeInBytes() : 0;
        } catch (MalformedMessage noBatch) {
            return 0;
        }
    }

    private static boolean isIntact(ByteBuffer bytes, int position) {
        return sizeAt(bytes, position) > 0 && LegacyBatch.isIntact(RecordBatch.at(bytes, position));
    }

    /** Trusts the length of a damaged batch if a good one follows it, since values may look like batches. */
    private static int damagedBytesAt(ByteBuffer bytes, int position) {
        int end = position + sizeAt(bytes, position);
        if (end < bytes.limit() && !isIntact(bytes, end)) {
            end = position + 1;
            while (end < bytes.limit() && !(hasMagic(bytes, end) && isIntact(bytes, end))) {
                end++;
            }
        }
        return end - position;
    }

    private static boolean hasMagic(ByteBuffer bytes, int position) {
        return bytes.limit() - position >= RecordBatch.HEADER_SIZE
                && RecordBatch.at(bytes, position).magic() == RecordBatch.MAGIC;
    }

    /** Returns false if the records cannot be unpacked. */
    private boolean readBatch(RecordBatch stored, Consumer<JsonObject> to) {
        return readBatch(new RecordRemains.Part(stored, true, true), this::stateOf, to);
    }

    private boolean readBatch(RecordRemains.Part part, Function<BatchRecord, String> state, Consumer<JsonObject> to) {
        try {
            RecordBatch batch = LegacyBatch.upgraded(part.batch(), UNPACKED_BYTES_MAX);
            try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
                while (records.hasNext()) {
                    BatchRecord record = records.next();
                    to.accept(withContent(placeOf(part, record).put("state", state.apply(record)), batch, record));
                }
            }
            return true;
        } catch (MalformedMessage unreadable) {
            return false;
        }
    }

    private String stateOf(BatchRecord record) {
        return facts.isPresent() && record.offset() < facts.get().highWatermark() ? "committed" : "unconfirmed";
    }

    private JsonObject placeOf(RecordRemains.Part part, BatchRecord record) {
        JsonObject json = new JsonObject().put("partition", partitionName());
        if (part.hasOffsets()) {
            json.put("offset", record.offset());
        }
        if (part.hasHeader()) {
            json.put("leaderEpoch", LegacyMessage.headerOf(part.batch()).partitionLeaderEpoch())
                    .put("timestamp", record.timestamp());
        }
        return json;
    }

    private static JsonObject withContent(JsonObject json, RecordBatch batch, BatchRecord record) {
        if (batch.isTransactional()) {
            json.put("transactionOf", batch.producerId());
        }
        if (batch.isControl()) {
            return json.put("marker", ControlType.of(record).name());
        }
        put(json, "key", record.key());
        put(json, "value", record.value());
        return json.put(
                "headers",
                record.headers(),
                header -> put(new JsonObject().put("key", header.key()), "value", header.value()));
    }

    /** Writes UTF-8 as text, and other bytes in Base64 under a longer name. */
    private static JsonObject put(JsonObject json, String name, ByteBuffer bytes) {
        if (bytes == null) {
            return json.putNull(name);
        }
        try {
            return json.put(
                    name,
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(bytes.duplicate())
                            .toString());
        } catch (CharacterCodingException binary) {
            ByteBuffer encoded = Base64.getEncoder().encode(bytes.duplicate());
            return json.put(
                    name + "Base64", StandardCharsets.US_ASCII.decode(encoded).toString());
        }
    }
}

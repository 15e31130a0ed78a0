package io.ottla.wire.batch;

import java.util.Optional;

/**
 * The requirements of a topic for batches from clients. Immutable.
 *
 * @param batchBytesMax {@code max.message.bytes}, the limit for the batch as stored
 * @param keysRequired each record must have a key, as on a compacted topic
 * @param packing the compression to store batches with; empty to keep the producer's
 */
public record BatchRules(
        int batchBytesMax,
        boolean keysRequired,
        Timestamps timestamps,
        Optional<Packing> packing,
        Unpacking unpacking) {

    /** Kafka's default for {@code max.decompressed.message.bytes}, which allows records of any size. */
    public static final int ANY_RECORD_BYTES = 2_147_483_639;

    /**
     * The default for {@code Unpacking.bytesMax}. No producer needs larger batches. Checking a batch of this size takes
     * a second or two.
     */
    public static final int DEFAULT_UNPACKED_BYTES_MAX = 512 * 1024 * 1024;

    /** Kafka's defaults for a topic, and Ottla's own limits for unpacking. */
    public static final BatchRules DEFAULTS =
            new BatchRules(1_048_588, false, Timestamps.DEFAULTS, Optional.empty(), Unpacking.DEFAULTS);

    /** A copy with another limit for the unpacked size. */
    public BatchRules unpackingAtMost(int bytes) {
        Unpacking limited = new Unpacking(bytes, unpacking.repackedBytesMax, unpacking.recordBytesMax, unpacking.when);
        return new BatchRules(batchBytesMax, keysRequired, timestamps, packing, limited);
    }

    /** A copy with another choice of the batches to unpack. */
    public BatchRules unpacking(Unpack when) {
        if (when == unpacking.when) {
            return this;
        }
        Unpacking changed =
                new Unpacking(unpacking.bytesMax, unpacking.repackedBytesMax, unpacking.recordBytesMax, when);
        return new BatchRules(batchBytesMax, keysRequired, timestamps, packing, changed);
    }

    /** Says when a compressed batch is unpacked, so that its records can be checked. */
    public enum Unpack {
        /** Only if another rule or a suspicious header demands it. */
        IF_NEEDED,
        /** Also if its blocks fit into memory, and the codec's library is there. An embedded broker may lack it. */
        IF_POSSIBLE,
        /** Each time. A batch is refused if the codec's library is missing. */
        ALWAYS
    }

    /**
     * The rules for timestamps.
     *
     * @param type {@code message.timestamp.type}
     * @param beforeMaxMs {@code message.timestamp.before.max.ms}: how far in the past a timestamp may be
     * @param afterMaxMs {@code message.timestamp.after.max.ms}: how far in the future a timestamp may be
     */
    public record Timestamps(TimestampType type, long beforeMaxMs, long afterMaxMs) {
        /** Kafka's defaults for a topic. */
        public static final Timestamps DEFAULTS = new Timestamps(TimestampType.CREATE_TIME, Long.MAX_VALUE, 3_600_000);
    }

    /** The compression for stored batches, from {@code compression.type} and the matching level setting. */
    public record Packing(Compression compression, int level) {}

    /**
     * The limits for compressed batches that have to be unpacked.
     *
     * @param bytesMax the largest unpacked size of a batch whose records are checked. Limits the time of the check
     * @param repackedBytesMax the largest unpacked size of a batch that is rebuilt. Limits the memory for this work
     * @param recordBytesMax {@code max.decompressed.message.bytes}: the largest record. A batch that could hold a
     *     larger one is unpacked to check its records. {@link #ANY_RECORD_BYTES} turns this check off
     */
    public record Unpacking(int bytesMax, int repackedBytesMax, int recordBytesMax, Unpack when) {
        /** Rebuilding a batch takes about this multiple of its unpacked size in memory. */
        public static final int REBUILD_FACTOR = 3;

        /** Kafka's default for a topic, and Ottla's own limits. */
        public static final Unpacking DEFAULTS = new Unpacking(
                DEFAULT_UNPACKED_BYTES_MAX, DEFAULT_UNPACKED_BYTES_MAX / 16, ANY_RECORD_BYTES, Unpack.ALWAYS);

        /** The largest block that a codec may unpack at once. Rebuilding a batch takes as much memory. */
        long blockBytesMax() {
            return (long) REBUILD_FACTOR * repackedBytesMax;
        }
    }
}

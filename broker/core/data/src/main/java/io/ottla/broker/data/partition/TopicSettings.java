package io.ottla.broker.data.partition;

import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.Moment;
import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.storage.log.CleanupPolicy;
import io.ottla.storage.log.FlushConfig;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.SegmentConfig;
import io.ottla.storage.log.TierConfig;
import io.ottla.storage.retention.Retention;
import io.ottla.wire.batch.BatchRules;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.TimestampType;
import java.util.Optional;
import java.util.Set;

/**
 * A topic's configuration in the form that its partitions use. Immutable.
 *
 * @param log the settings of the partitions' logs
 * @param batches the rules for batches that clients send
 * @param minInSyncReplicas {@code min.insync.replicas}
 * @param flushesForAcksAll {@code ottla.acks.all.flush.enable}
 * @param acceptsLoss {@code unclean.leader.election.enable}
 * @param isProtected {@code ottla.deletion.protection.enabled}
 * @param deliveryDelayMs {@code ottla.delivery.delay.ms}; 0 for a topic that delivers at once
 * @param throttledLeaders {@code leader.replication.throttled.replicas}: each is {@code partition:broker} or {@code *}
 * @param schemas empty for a topic that takes records without schemas
 * @param mirror empty for a topic that was never a mirror
 */
public record TopicSettings(
        LogConfig log,
        BatchRules batches,
        int minInSyncReplicas,
        boolean flushesForAcksAll,
        boolean acceptsLoss,
        boolean isProtected,
        long deliveryDelayMs,
        Set<String> throttledLeaders,
        Optional<SchemaRules> schemas,
        Optional<TopicMirror> mirror) {
    /** The reason why a broker {@linkplain ClusterView#canServe cannot serve} a replica, and the remedy. For its log. */
    public static final String WHY_TIERED_IS_OFFLINE =
            "its topic has remote.storage.enable=true, but tiered storage is off on this broker."
                    + " Give it remote.log.storage.system.enable=true and the cluster's rsm.config settings, and restart it";

    private static final int REPACKED_SHARE_OF_HEAP = 16;

    /**
     * The largest size that a batch may unpack to when the broker has to compress it again. Compressing needs about
     * three times as much memory, and several threads may do it at once. Without this limit, a batch of a few KB could
     * fill the heap.
     */
    public static final int REPACKED_BYTES_MAX =
            (int) Math.min(Integer.MAX_VALUE / 4, Runtime.getRuntime().maxMemory() / REPACKED_SHARE_OF_HEAP);

    /** @param values all configurations of a topic, by their topic-level names */
    public static TopicSettings of(ConfigValues values) {
        return new TopicSettings(
                log(values),
                batches(values),
                values.intValue("min.insync.replicas"),
                values.booleanValue(OttlaConfigKeys.ACKS_ALL_FLUSH),
                values.booleanValue("unclean.leader.election.enable"),
                values.booleanValue(OttlaConfigKeys.DELETION_PROTECTION),
                values.longValue(OttlaConfigKeys.DELIVERY_DELAY_MS),
                Set.copyOf(values.list("leader.replication.throttled.replicas")),
                OttlaConfigKeys.validates(values) ? Optional.of(SchemaRules.of(values)) : Optional.empty(),
                mirrorOf(values));
    }

    private static Optional<TopicMirror> mirrorOf(ConfigValues values) {
        return values.text(OttlaConfigKeys.MIRROR_SOURCE).isEmpty() ? Optional.empty() : TopicMirror.of(values);
    }

    TopicSettings withMinInSyncReplicas(int replicas) {
        return new TopicSettings(
                log,
                batches,
                replicas,
                flushesForAcksAll,
                acceptsLoss,
                isProtected,
                deliveryDelayMs,
                throttledLeaders,
                schemas,
                mirror);
    }

    /** True for a mirror before its promotion. */
    public boolean isReadOnly() {
        return mirror.isPresent() && !mirror.get().isPromoted();
    }

    /** True until {@code ottla backup restore} has finished the topic. */
    public boolean isBeingRestored() {
        return mirror.isPresent() && mirror.get().isUnfinishedRestore();
    }

    /** {@code remote.storage.enable}. */
    public boolean isTiered() {
        return log.tier().isEnabled();
    }

    private static LogConfig log(ConfigValues values) {
        Retention retention = retention(values);
        TierConfig tier = TierConfig.of(retention, values::get);
        CleanupPolicy cleanup = CleanupPolicy.of(values.list("cleanup.policy"));
        if (tier.isEnabled()) {
            // A new default of the brokers may ask for compaction, which would make the two tiers differ.
            cleanup = cleanup.deletes() ? CleanupPolicy.DELETE : CleanupPolicy.NONE;
        }
        return new LogConfig(
                new SegmentConfig(
                        segmentBytes(values),
                        values.longValue("segment.ms"),
                        values.longValue("segment.jitter.ms"),
                        values.intValue("segment.index.bytes"),
                        values.intValue("index.interval.bytes")),
                new FlushConfig(values.longValue("flush.messages"), values.longValue("flush.ms")),
                cleanup,
                retention,
                new CompactionConfig(
                        values.doubleValue("min.cleanable.dirty.ratio"),
                        values.longValue("min.compaction.lag.ms"),
                        values.longValue("max.compaction.lag.ms"),
                        values.longValue("delete.retention.ms")),
                stampsAppendTime(values),
                values.longValue("file.delete.delay.ms"),
                tier);
    }

    /** A restore may take or pause for longer than the retention, and its groups get their offsets only at its end. */
    private static Retention retention(ConfigValues values) {
        Optional<TopicMirror> mirror = mirrorOf(values);
        return mirror.isPresent() && mirror.get().isUnfinishedRestore()
                ? Retention.FOREVER
                : new Retention(retentionMs(values), values.longValue("retention.bytes"));
    }

    /** The retention of a delayed record begins when it is due, so that consumers have the whole time to read it. */
    private static long retentionMs(ConfigValues values) {
        long retentionMs = values.longValue("retention.ms");
        return retentionMs < 0
                ? retentionMs
                : Moment.later(retentionMs, values.longValue(OttlaConfigKeys.DELIVERY_DELAY_MS));
    }

    /** Kafka's tests set {@code internal.segment.bytes} to get smaller segments than {@code segment.bytes} allows. */
    private static int segmentBytes(ConfigValues values) {
        String smaller = "internal.segment.bytes";
        return values.intValue(values.get(smaller) == null ? "segment.bytes" : smaller);
    }

    private static BatchRules batches(ConfigValues values) {
        return new BatchRules(
                values.intValue("max.message.bytes"),
                values.list("cleanup.policy").contains("compact"),
                new BatchRules.Timestamps(
                        stampsAppendTime(values) ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                        values.longValue("message.timestamp.before.max.ms"),
                        values.longValue("message.timestamp.after.max.ms")),
                packing(values),
                new BatchRules.Unpacking(
                        BatchRules.DEFAULT_UNPACKED_BYTES_MAX,
                        REPACKED_BYTES_MAX,
                        values.intValue("max.decompressed.message.bytes"),
                        BatchRules.Unpack.ALWAYS));
    }

    private static boolean stampsAppendTime(ConfigValues values) {
        return values.text("message.timestamp.type").equals("LogAppendTime");
    }

    /**
     * The compression that the broker applies to batches; empty for {@code producer}, which keeps them as they arrive.
     */
    private static Optional<BatchRules.Packing> packing(ConfigValues values) {
        String type = values.text("compression.type");
        if (type.equals("uncompressed")) {
            return Optional.of(new BatchRules.Packing(Compression.NONE, Compression.NONE.defaultLevel()));
        }
        return Compression.forName(type)
                .map(compression -> new BatchRules.Packing(compression, level(compression, values)));
    }

    private static int level(Compression compression, ConfigValues values) {
        return switch (compression) {
            case GZIP -> values.intValue("compression.gzip.level");
            case LZ4 -> values.intValue("compression.lz4.level");
            case ZSTD -> values.intValue("compression.zstd.level");
            case NONE, SNAPPY -> compression.defaultLevel();
        };
    }
}

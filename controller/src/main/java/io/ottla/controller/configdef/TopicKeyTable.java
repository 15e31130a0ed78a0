package io.ottla.controller.configdef;

import static io.ottla.controller.configdef.TopicKeyTable.Travel.IF_SET;
import static io.ottla.controller.configdef.TopicKeyTable.Travel.STAYS;
import static io.ottla.controller.configdef.TopicKeyTable.Travel.WITH_DEFAULT;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells for each key of a topic whether it travels to another cluster, by each {@link Way}. */
public enum TopicKeyTable {
    /** The other cluster's defaults may delete or refuse more records. */
    RECORDS(WITH_DEFAULT, WITH_DEFAULT, WITH_DEFAULT, """
            cleanup.policy retention.ms retention.bytes delete.retention.ms min.compaction.lag.ms max.compaction.lag.ms
            max.message.bytes message.timestamp.type message.timestamp.before.max.ms message.timestamp.after.max.ms"""),
    /** A mirror's site has its own disks and power, while a restore replaces the cluster. */
    DURABILITY(IF_SET, WITH_DEFAULT, WITH_DEFAULT, "flush.messages flush.ms unclean.leader.election.enable"),
    IN_SYNC(STAYS, WITH_DEFAULT, WITH_DEFAULT, "min.insync.replicas"),
    LOCAL_RETENTION(STAYS, IF_SET, WITH_DEFAULT, "local.retention.ms local.retention.bytes"),
    TIERING(STAYS, IF_SET, IF_SET, """
            remote.storage.enable remote.log.copy.disable remote.log.delete.on.disable remote.copy.lag.ms
            remote.copy.lag.bytes"""),
    ORDINARY(IF_SET, IF_SET, IF_SET, """
            segment.bytes segment.ms segment.jitter.ms segment.index.bytes internal.segment.bytes index.interval.bytes
            preallocate file.delete.delay.ms min.cleanable.dirty.ratio max.decompressed.message.bytes compression.type
            compression.gzip.level compression.lz4.level compression.zstd.level errors.deadletterqueue.group.enable
            ottla.delivery.delay.ms ottla.deletion.protection.enabled ottla.key.schema.validation
            ottla.value.schema.validation ottla.acks.all.flush.enable ottla.bin.enable"""),
    /** Running moves and mirrors set these. */
    OF_TOOLS(STAYS, STAYS, STAYS, """
            leader.replication.throttled.replicas follower.replication.throttled.replicas ottla.mirror.source
            ottla.mirror.state ottla.mirror.stopped ottla.mirror.forks""");

    /** The columns. */
    public enum Way {
        MIRROR,
        BACKUP,
        BUCKET
    }

    enum Travel {
        WITH_DEFAULT,
        IF_SET,
        STAYS
    }

    @SuppressWarnings("ImmutableEnumChecker")
    private final Map<Way, Travel> travels;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<String> keys;

    TopicKeyTable(Travel byMirror, Travel byBackup, Travel byBucket, String keys) {
        this.travels = Map.of(Way.MIRROR, byMirror, Way.BACKUP, byBackup, Way.BUCKET, byBucket);
        this.keys = Set.of(keys.split("\\s"));
    }

    public boolean has(String key) {
        return keys.contains(key);
    }

    /** Tells if a topic takes its own value along. False for a key that Ottla lacks. */
    public static boolean travels(Way way, String key) {
        return Stream.of(values()).anyMatch(row -> row.has(key) && row.travels.get(way) != STAYS);
    }

    /** Returns the defaults that a topic takes along, if it sets these keys itself. */
    public static Map<String, String> carriedDefaults(Way way, Set<String> ownKeys, Map<String, String> defaults) {
        Map<String, String> carried = new TreeMap<>(defaults);
        carried.keySet()
                .removeIf(key -> ownKeys.contains(key)
                        || Stream.of(values()).noneMatch(row -> row.has(key) && row.travels.get(way) == WITH_DEFAULT));
        carried.entrySet()
                .removeIf(each -> isOfDurability(each.getKey()) && safety(each.getKey(), each.getValue()) == 0);
        if (ownKeys.contains(OttlaConfigKeys.DELIVERY_DELAY_MS)) {
            // A delay brings its own type of timestamps.
            carried.remove("message.timestamp.type", "CreateTime");
        }
        return carried;
    }

    /** Returns a topic's settings without the keys {@link #OF_TOOLS}. */
    public static Map<String, String> setByUsers(Map<String, String> own) {
        Map<String, String> kept = new TreeMap<>(own);
        kept.keySet().removeIf(OF_TOOLS::has);
        return kept;
    }

    public static boolean isOfDurability(String key) {
        return DURABILITY.has(key) || IN_SYNC.has(key);
    }

    /** Tells if a topic has to keep its former default, where {@code here} would hold. More durability does no harm. */
    public static boolean needs(String key, String former, String here) {
        return (isOfDurability(key) && here != null) ? safety(key, former) > safety(key, here) : !former.equals(here);
    }

    /** Ranks the values for durability. The least safe one has 0, as has any that Ottla cannot take. */
    private static long safety(String key, String value) {
        if (!value.matches("\\d{1,18}")) {
            return value.equals("false") ? 1 : 0;
        }
        return IN_SYNC.has(key) ? Long.parseLong(value) - 1 : Long.MAX_VALUE - Long.parseLong(value);
    }
}

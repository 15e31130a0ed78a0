package io.ottla.broker.observe.status.sign;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A fault that only a broker itself knows, or the early sign of one. It has facts, and a rule words them.
 *
 * @param partition empty for a sign of the whole broker
 * @param amount a count, unless the type says otherwise
 * @param detail empty, unless the type says otherwise
 */
public record Sign(Type type, Optional<TopicPartition> partition, long amount, String detail) {
    /** Their names travel between releases. */
    public enum Type {
        /** The amount is the id of the broker, which may be another one. The detail describes the work that waits. */
        DISK_HANGS,
        /** The detail is the data folder. */
        DISK_SLOW,
        /** The detail is the data folder, and the amount the milliseconds until it is full. */
        DISK_FILLS,
        REPLICA_DAMAGED,
        REPLICA_STALE,
        REPLICA_REPAIRING,
        REPLICA_FULL,
        REPLICA_SLOW,
        /** Counts the committed records that are kept in files. */
        RECORDS_CUT_OFF,
        /** The amount is the percentage of the budget for state that is used. */
        MEMORY,
        /** The detail is the reason for the doubt. */
        CLOCK,
        /** The amount is the id of the other broker. The detail has its address, and what to check. */
        UNREACHED,
        /** The detail is its first offset. */
        TRANSACTION_HANGS,
        TRANSACTION_ABORTED,
        /** Records of the partition are in neither tier. */
        TIER_GAP,
        /** The detail tells why the broker cannot use its store. */
        STORE_FAILS,
        /** The last upload or deletion of the partition has failed. */
        TIER_FAILS,
        /** A segment has waited for longer than {@link Signs#UPLOAD_WAIT_MAX}. */
        UPLOAD_WAITS,
        /** The detail names the listener. The amount is the milliseconds left, and negative after the end. */
        CERTIFICATE,
        /** The detail tells why the schema registry cannot use its topic. */
        SCHEMAS,
        /** The amount is a mirror's lag in milliseconds. The detail has its source, a blank, and the lag in records. */
        MIRROR_LAG,
        /** The detail is the reason. */
        MIRROR_STOPPED,
        /** Counts the problems with a mirror's topics, settings and offsets. The detail is the source. */
        MIRROR_INCOMPLETE,
        /** Counts the records of promoted topics that only the source has. The detail is the source. */
        MIRROR_LEFT_RECORDS,
        /** The cluster has mirrors of a source that the broker's settings lack. The detail is the source. */
        MIRROR_NO_SOURCE,
        /** A key holds up a share group. The detail is the offset of its first unfinished record, a blank, and the key. */
        KEY_HOLDS_UP
    }

    public static Sign ofBroker(Type type, long amount, String detail) {
        return new Sign(type, Optional.empty(), amount, detail);
    }

    public static Sign ofPartition(Type type, TopicPartition partition) {
        return new Sign(type, Optional.of(partition), 1, "");
    }

    /**
     * Returns the signs that a viewer may see. Those of partitions become one for each type, with the first partition
     * and the sum of the amounts. So the list stays short, and neither names nor counts hidden topics.
     *
     * @param readsTopic whether the viewer may read the records of a topic, and so their keys
     * @param seesCluster whether the viewer may describe the cluster
     */
    public static List<Sign> shown(
            List<Sign> all, Predicate<String> seesTopic, Predicate<String> readsTopic, boolean seesCluster) {
        List<Sign> shown = new ArrayList<>();
        Map<Type, Sign> ofPartitions = new EnumMap<>(Type.class);
        Map<String, Boolean> isSeen = new HashMap<>();
        for (Sign sign : all) {
            if (sign.partition.isPresent()) {
                if (isSeen.computeIfAbsent(sign.partition.get().topic(), seesTopic::test)) {
                    ofPartitions.merge(sign.type, sign, Sign::plus);
                }
            } else if (seesCluster) {
                shown.add(sign);
            } else if (sign.type == Type.STORE_FAILS) {
                // Readers of any tiered topic notice this. Only the reason names the store.
                shown.add(ofBroker(sign.type, sign.amount, ""));
            }
        }
        ofPartitions.computeIfPresent(
                Type.KEY_HOLDS_UP,
                (type, sign) -> readsTopic.test(sign.partition.orElseThrow().topic())
                        ? sign
                        : new Sign(
                                type, sign.partition, sign.amount, sign.detail.split(" ", 2)[0]));
        shown.addAll(ofPartitions.values());
        return shown;
    }

    private Sign plus(Sign other) {
        Sign first = partition.orElseThrow().compareTo(other.partition.orElseThrow()) <= 0 ? this : other;
        return new Sign(type, first.partition, amount + other.amount, first.detail);
    }
}

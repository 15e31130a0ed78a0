package io.ottla.broker.api.sign;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A fault that only a broker itself knows, or the early sign of one. It has facts, and a rule words them.
 *
 * @param partition empty for a sign of the whole broker
 * @param group empty, unless the sign is about a group's work in the partition
 * @param amount a count, unless the type says otherwise
 * @param detail empty, unless the type says otherwise
 */
public record Sign(Type type, Optional<TopicPartition> partition, Optional<String> group, long amount, String detail) {
    private static final Comparator<Sign> BY_SUBJECT = Comparator.comparing((Sign sign) -> sign.partition.orElseThrow())
            .thenComparing(sign -> sign.group.orElse(""));

    /** Their names travel between releases. */
    public enum Type {
        /** The amount is the id of the broker, which may be another one. The detail describes the work that waits. */
        DISK_HANGS,
        /** The detail is the data folder. */
        DISK_SLOW,
        /** The detail is the data folder, and the amount the milliseconds until it is full. */
        DISK_FILLS,
        /** The log has failed in a working data folder. The detail is the reason. */
        REPLICA_OFFLINE,
        /** The log cannot be opened or created, and stays offline until the next start. The detail is the reason. */
        REPLICA_UNOPENED,
        /** As {@link #REPLICA_UNOPENED}, but the broker only lacks room or files, and keeps trying. */
        REPLICA_OPENS_LATER,
        REPLICA_DAMAGED,
        REPLICA_STALE,
        REPLICA_REPAIRING,
        REPLICA_FULL,
        REPLICA_SLOW,
        /** Counts the truncated records that are kept in files. Some of them, or all, were committed. */
        RECORDS_CUT_OFF,
        /** Counts the partitions with files that a reversal has saved. */
        RECORDS_REVERSED,
        /** The amount is the percentage of the budget for state that is used. The detail is a {@link MemoryUse}. */
        MEMORY,
        /** Counts connections. The detail is the number of those from the busiest address, a blank, and that address. */
        SLOW_READERS,
        /** As {@link #SLOW_READERS}. */
        CONNECTIONS_FULL,
        /** Large requests wait for memory. The detail names the sender that holds most. */
        REQUESTS_WAIT,
        /** The detail is the reason for the doubt. */
        CLOCK,
        /** The detail describes a default for topics, and begins with its key. The amount is 1 if it is dynamic. */
        DEFAULT_DIFFERS,
        /** Counts the broker's dynamic keys that have no effect. The detail lists them, with commas between. */
        SETTINGS_IGNORED,
        /** The replica has no log, since file names ignore case and another topic has its folder. */
        NAME_CLASH,
        /** Counts the groups whose offsets lie in a partition of their topic that is no longer theirs. */
        OFFSETS_STRANDED,
        /** The amount is the id of the other broker. The detail has its address, and what to check. */
        UNREACHED,
        /** Explains an {@link #UNREACHED}: small messages pass. The amount is the id of the other broker. */
        LARGE_PACKETS_LOST,
        /** Explains an {@link #UNREACHED}: one of the two brokers is overloaded. The amount is the id of the other. */
        ANSWERS_LATE,
        /** Counts the responses that the network has lately corrupted. The detail is the id of the other broker. */
        RESPONSES_REFUSED,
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
        /** Counts the problems with the resources that the settings declare. The detail is the place of the first. */
        DECLARED_MISSING,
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
        /** Counts the topics that a restore from a backup has yet to finish. */
        RESTORE_UNFINISHED,
        /** A key holds up a share group. The detail is the offset of its first unfinished record, a blank, and the key. */
        KEY_HOLDS_UP,
        /** No fault: counts the bytes that consumers have lately read in other zones. See {@link CrossingReadsSign}. */
        READS_CROSS_ZONES,
        /** No fault, but {@link Work} in the background. */
        WORK,
        /** No fault: a disk's pace holds work back. The amount is the limit in bytes a second, and the detail the log directory. */
        WORK_PACED,
        /** A log on a single node is damaged. The detail has the offsets of the first damage. */
        LONE_LOG_DAMAGED,
        /** The dead letters of a group cannot be written. The detail is the reason. */
        LETTERS_WAIT,
        /** No fault: a quota has lately held back a consumer. The amount is a hash of its client id and host. */
        READER_THROTTLED,
        /** A record from the future keeps the oldest segment. The detail is its timestamp. */
        RETENTION_HELD
    }

    public Sign(Type type, Optional<TopicPartition> partition, long amount, String detail) {
        this(type, partition, Optional.empty(), amount, detail);
    }

    public static Sign ofBroker(Type type, long amount, String detail) {
        return new Sign(type, Optional.empty(), amount, detail);
    }

    public static Sign ofPartition(Type type, TopicPartition partition) {
        return new Sign(type, Optional.of(partition), 1, "");
    }

    /**
     * Returns the signs that a viewer may see. Those of partitions become one for each type, with the first partition
     * and the sum of the amounts. So the list stays short, and neither names nor counts hidden topics and groups.
     * Waiting dead letters have one sign for each group.
     */
    public static List<Sign> shown(List<Sign> all, Viewer viewer) {
        List<Sign> shown = new ArrayList<>();
        Map<Type, Sign> ofPartitions = new EnumMap<>(Type.class);
        Map<String, Sign> ofGroups = new TreeMap<>();
        List<Work> work = new ArrayList<>();
        Map<String, Boolean> isSeen = new HashMap<>();
        for (Sign sign : all) {
            if (sign.partition.isPresent()) {
                if (isSeen.computeIfAbsent(sign.partition.get().topic(), viewer.seesTopic()::test)
                        && sign.group.map(viewer.seesGroup()::test).orElse(true)) {
                    if (sign.type == Type.LETTERS_WAIT) {
                        ofGroups.merge(sign.group.orElseThrow(), sign, Sign::plus);
                    } else {
                        Work.in(sign).ifPresentOrElse(work::add, () -> ofPartitions.merge(sign.type, sign, Sign::plus));
                    }
                }
            } else if (viewer.seesCluster()) {
                shown.add(sign);
            } else if (sign.type == Type.STORE_FAILS) {
                // Readers of any tiered topic notice this. Only the reason names the store.
                shown.add(ofBroker(sign.type, sign.amount, ""));
            }
        }
        for (Sign sign : ofPartitions.values()) {
            boolean hidesKey = sign.type == Type.KEY_HOLDS_UP
                    && !viewer.readsTopic().test(sign.partition.orElseThrow().topic());
            shown.add(hidesKey ? sign.withoutKey() : sign);
        }
        // The reason quotes settings, and names another topic.
        ofGroups.values()
                .forEach(sign -> shown.add(
                        viewer.seesCluster()
                                ? sign
                                : new Sign(sign.type, sign.partition, sign.group, sign.amount, "")));
        Work.bounded(work).forEach(row -> shown.add(row.toSign()));
        return shown;
    }

    /** This sign without the key of a record, which is the only content of a topic that a sign may have. */
    public Sign withoutKey() {
        return type == Type.KEY_HOLDS_UP ? new Sign(type, partition, group, amount, detail.split(" ", 2)[0]) : this;
    }

    private Sign plus(Sign other) {
        Sign first = BY_SUBJECT.compare(this, other) <= 0 ? this : other;
        return new Sign(type, first.partition, first.group, amount + other.amount, first.detail);
    }
}

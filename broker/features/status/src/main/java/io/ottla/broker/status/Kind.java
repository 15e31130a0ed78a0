package io.ottla.broker.status;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kinds of findings, the most urgent first. Scripts rely on their names. */
public enum Kind {
    NO_CONTROLLER(Level.BAD, "docs/recovery.md#no-controller-is-active"),
    NO_LEADER(Level.BAD, "docs/recovery.md#a-partition-has-no-leader"),
    WRITES_REFUSED(Level.BAD, "docs/recovery.md#under-replicated-partitions"),
    DISK_HANGS(Level.BAD, "docs/recovery.md#a-disk-that-hangs"),
    FOLDER_OFFLINE(Level.BAD, "docs/recovery.md#a-log-directory-is-offline"),
    REPLICA_OFFLINE(Level.BAD, "docs/recovery.md#a-replica-is-offline"),
    NAME_CLASH(Level.BAD, "docs/recovery.md#two-topics-differ-only-in-case"),
    BROKER_DOWN(Level.BAD, "docs/recovery.md#under-replicated-partitions"),
    BROKER_SILENT(Level.BAD, "docs/recovery.md#a-broker-is-out-of-reach"),
    DISK_FULL(Level.BAD, "docs/recovery.md#a-full-disk"),
    REPLICA_DAMAGED(Level.BAD, "docs/recovery.md#damaged-records"),
    TRANSACTION_HANGS(Level.BAD, "docs/recovery.md#a-transaction-hangs"),
    RECORDS_MISSING(Level.BAD, "docs/tiered-storage.md#when-something-is-wrong"),
    MIRROR_STOPPED(Level.BAD, "docs/mirrors.md#a-partition-has-stopped"),
    CONNECTIONS_FULL(Level.BAD, "docs/recovery.md#too-many-connections"),
    MEMORY_SPENT(Level.BAD, "docs/limits.md#when-the-budget-is-spent"),
    CERTIFICATE_EXPIRED(Level.BAD, "docs/security.md#certificate-rotation"),

    CONTROLLER_AWAY(Level.WARNING, "docs/recovery.md#no-controller-is-active"),
    BROKER_UNREACHED(Level.WARNING, "docs/recovery.md#a-broker-is-out-of-reach"),
    RESPONSES_REFUSED(Level.WARNING, "docs/recovery.md#the-network-corrupts-replication"),
    CLOCK_WRONG(Level.WARNING, "docs/recovery.md#a-wrong-clock"),
    DEFAULT_DIFFERS(Level.WARNING, "docs/recovery.md#a-broker-has-other-defaults"),
    DISK_SLOW(Level.WARNING, "docs/recovery.md#a-slow-disk"),
    REPLICA_STALE(Level.WARNING, "docs/recovery.md#a-stale-replica"),
    REPLICA_REPAIRING(Level.WARNING, "docs/recovery.md#damaged-records"),
    UNDER_REPLICATED(Level.WARNING, "docs/recovery.md#under-replicated-partitions"),
    DISK_FILLS(Level.WARNING, "docs/recovery.md#a-full-disk"),
    RETENTION_HELD(Level.WARNING, "docs/recovery.md#a-record-holds-up-retention"),
    STORE_FAILS(Level.WARNING, "docs/tiered-storage.md#when-something-is-wrong"),
    UPLOADS_WAIT(Level.WARNING, "docs/tiered-storage.md#when-something-is-wrong"),
    BACKUP_OLD(Level.WARNING, "docs/recovery.md#the-backup-is-too-old"),
    BACKUP_GAPS(Level.WARNING, "docs/backups.md#gaps"),
    DECLARED_MISSING(Level.WARNING, "docs/provisioning.md#in-a-cluster"),
    SCHEMAS_UNUSABLE(Level.WARNING, "docs/recovery.md#the-schema-registry-refuses-changes"),
    MIRROR_SOURCE_MISSING(Level.WARNING, "docs/mirrors.md#start"),
    MIRROR_BEHIND(Level.WARNING, "docs/mirrors.md#watch-it"),
    MIRROR_INCOMPLETE(Level.WARNING, "docs/mirrors.md#watch-it"),
    RESTORE_UNFINISHED(Level.WARNING, "docs/backups.md#restore"),
    RECORDS_LEFT_AT_SOURCE(Level.WARNING, "docs/mirrors.md#after-the-promotion"),
    REQUESTS_WAIT(Level.WARNING, "docs/limits.md#costly-requests"),
    SLOW_READERS(Level.WARNING, "docs/recovery.md#slow-readers"),
    MEMORY_SHORT(Level.WARNING, "docs/limits.md#when-the-budget-is-spent"),
    RECORDS_TO_SALVAGE(Level.WARNING, "docs/mirrors.md#the-saved-records"),
    RECORDS_CUT_OFF(Level.WARNING, "docs/recovery.md#records-that-were-cut-off"),
    TRANSACTION_OPEN(Level.WARNING, "docs/recovery.md#a-transaction-hangs"),
    CERTIFICATE_EXPIRES(Level.WARNING, "docs/security.md#certificate-rotation"),
    KEY_HOLDS_UP(Level.WARNING, "docs/groups.md#a-key-holds-up-its-partition"),
    DEAD_LETTERS_WAIT(Level.WARNING, "docs/groups.md#dead-letters-are-stuck"),
    GROUP_STUCK(Level.WARNING, "docs/groups.md#consumer-groups"),
    GROUP_BEHIND(Level.WARNING, "docs/groups.md#consumer-groups"),
    GROUP_UNCOMMITTED(Level.WARNING, "docs/groups.md#consumer-groups"),
    REQUEST_FAILED(Level.WARNING, "docs/clients.md#the-broker-has-failed"),
    SINGLE_REPLICA(Level.WARNING, "docs/cluster.md#rebalance-partitions"),
    REPLICAS_SHARE_RACK(Level.WARNING, "docs/cluster.md#a-cluster-in-three-zones"),
    CONTROLLERS_SHARE_RACK(Level.WARNING, "docs/cluster.md#a-cluster-in-three-zones"),
    UNCLEAN_ELECTIONS(Level.WARNING, "docs/recovery.md#records-that-were-cut-off"),

    CLIENT_REFUSED(Level.NOTE, "docs/clients.md#causes"),
    RECORDS_MISSED(Level.NOTE, "docs/clients.md#a-group-has-missed-records"),
    TRANSACTION_ABORTED(Level.NOTE, "docs/recovery.md#a-transaction-hangs"),
    OFFSETS_STRANDED(Level.NOTE, "docs/recovery.md#the-topic-of-offsets-has-grown"),
    SETTING_IGNORED(Level.NOTE, "docs/configuration.md#changes-while-the-broker-runs"),
    MIRROR(Level.NOTE, "docs/mirrors.md#watch-it"),
    BACKUP_LIMITS(Level.NOTE, "docs/backups.md#gaps"),
    MOVES(Level.NOTE, "docs/cluster.md#rebalance-partitions"),
    MIN_INSYNC_LOW(Level.NOTE, "docs/cluster.md#replication-and-failover"),
    MIN_INSYNC_HIGH(Level.NOTE, "docs/cluster.md#replication-and-failover"),
    RACK_MISSING(Level.NOTE, "docs/cluster.md#a-cluster-in-three-zones"),
    READS_CROSS_ZONES(Level.NOTE, "docs/zones.md#what-status-advises"),
    LAG_UNKNOWN(Level.NOTE, "docs/groups.md#consumer-groups"),
    GROUP_LEFT_OVER(Level.NOTE, "docs/groups.md#consumer-groups"),

    // The obstacles to the stop of a node.
    NO_SPARE_CONTROLLER(Level.BAD, "docs/cluster.md#add-or-remove-a-controller"),
    NO_SPARE_REPLICA(Level.BAD, "docs/cluster.md#rebalance-partitions"),
    CONTROLLER_NEEDED(Level.BAD, "docs/status.md#may-a-node-stop"),
    REPLICA_NEEDED(Level.BAD, "docs/status.md#may-a-node-stop");

    private final Level level;
    private final String manual;

    Kind(Level level, String manual) {
        this.level = level;
        this.manual = manual;
    }

    public Level level() {
        return level;
    }

    /** The section of the manual that has the steps. */
    public String manual() {
        return manual;
    }

    /** The name in the output and in options, such as {@code no-leader}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Kind> withId(String id) {
        return Arrays.stream(values()).filter(kind -> kind.id().equals(id)).findFirst();
    }
}

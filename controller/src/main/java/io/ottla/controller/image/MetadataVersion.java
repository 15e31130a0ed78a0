package io.ottla.controller.image;

/**
 * A level of the feature {@code metadata.version}. It determines which records the metadata log may contain, and their
 * versions. A cluster keeps its level until an operator changes it. Immutable.
 *
 * @param level between {@link #LOWEST} and {@link #HIGHEST}
 */
public record MetadataVersion(short level) implements Comparable<MetadataVersion> {
    public static final String FEATURE = "metadata.version";

    /** 3.3-IV3, the lowest level that Kafka still reads. */
    public static final short LOWEST = 7;
    /** 4.4-IV2. */
    public static final short HIGHEST = 33;

    private static final int ZK_MIGRATION = 8;
    private static final int SCRAM = 11;
    private static final int NO_EPOCH_BUMP_ON_ISR_SHRINK = 12;
    private static final int TRANSACTIONS = 13;
    private static final int DELEGATION_TOKENS = 14;
    private static final int CONTROLLER_REGISTRATION = 15;
    private static final int DIRECTORY_ASSIGNMENT = 17;
    private static final int ELIGIBLE_LEADER_REPLICAS = 23;
    private static final int CORDONED_DIRECTORIES = 30;
    private static final int ACLS_OF_ADDRESS_RANGES = 32;
    private static final int CONTROLLER_UNREGISTRATION = 33;

    /** The levels that introduced new records, or new versions of records. */
    private static final int[] CHANGED_RECORDS = {
        7,
        ZK_MIGRATION,
        SCRAM,
        TRANSACTIONS,
        DELEGATION_TOKENS,
        CONTROLLER_REGISTRATION,
        DIRECTORY_ASSIGNMENT,
        ELIGIBLE_LEADER_REPLICAS,
        CORDONED_DIRECTORIES,
        ACLS_OF_ADDRESS_RANGES,
        CONTROLLER_UNREGISTRATION
    };

    public static final MetadataVersion LATEST = new MetadataVersion(HIGHEST);

    public MetadataVersion {
        if (level < LOWEST || level > HIGHEST) {
            throw new InvalidRecordException(
                    "metadata.version " + level + " is not supported, only " + LOWEST + " to " + HIGHEST);
        }
    }

    public boolean hasScram() {
        return level >= SCRAM;
    }

    /** Tells if the leader epoch rises when a replica leaves the in-sync replicas. */
    public boolean bumpsLeaderEpochOnIsrShrink() {
        return level < NO_EPOCH_BUMP_ON_ISR_SHRINK;
    }

    /** Tells if the log may contain transactions: records between a begin and an end record (KIP-868). */
    public boolean hasTransactions() {
        return level >= TRANSACTIONS;
    }

    public boolean hasDelegationTokens() {
        return level >= DELEGATION_TOKENS;
    }

    public boolean hasControllerRegistration() {
        return level >= CONTROLLER_REGISTRATION;
    }

    public boolean hasControllerUnregistration() {
        return level >= CONTROLLER_UNREGISTRATION;
    }

    /** Tells if the log records the data folder of each replica (KIP-858). */
    public boolean hasDirectoryAssignment() {
        return level >= DIRECTORY_ASSIGNMENT;
    }

    /** Tells if partitions have eligible leader replicas (KIP-966). */
    public boolean hasEligibleLeaderReplicas() {
        return level >= ELIGIBLE_LEADER_REPLICAS;
    }

    public boolean hasCordonedDirectories() {
        return level >= CORDONED_DIRECTORIES;
    }

    /**
     * Tells if a new ACL may name a range of addresses (KIP-1276). A stored range is in force at every level.
     *
     * @param level may be that of another cluster, and so unknown to this release
     */
    public static boolean allowsAclsOfAddressRanges(int level) {
        return level >= ACLS_OF_ADDRESS_RANGES;
    }

    public int registerBrokerRecordVersion() {
        if (hasCordonedDirectories()) {
            return 4;
        }
        if (hasDirectoryAssignment()) {
            return 3;
        }
        return level >= ZK_MIGRATION ? 2 : 1;
    }

    /** The version of both partition records and partition change records. */
    public int partitionRecordVersion() {
        if (hasEligibleLeaderReplicas()) {
            return 2;
        }
        return hasDirectoryAssignment() ? 1 : 0;
    }

    /** Tells if the log format differs between the two levels. */
    public static boolean recordsDiffer(MetadataVersion one, MetadataVersion other) {
        int low = Math.min(one.level, other.level);
        int high = Math.max(one.level, other.level);
        for (int changed : CHANGED_RECORDS) {
            if (changed > low && changed <= high) {
                return true;
            }
        }
        return false;
    }

    @Override
    public int compareTo(MetadataVersion other) {
        return Short.compare(level, other.level);
    }

    @Override
    public String toString() {
        return Short.toString(level);
    }
}

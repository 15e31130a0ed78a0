package io.ottla.broker.data.repair;

import io.ottla.controller.decide.Reassignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;

/**
 * The facts by which a replica decides to step aside or to return.
 *
 * @param self the replica's broker
 * @param partition the newest metadata that this broker has
 * @param minInSync {@code min.insync.replicas}
 * @param lacksRemote true if this broker cannot read the records in tiered storage. A copy of the log would not help
 */
record Situation(
        int self, PartitionRegistration partition, int minInSync, Damage damage, Room room, boolean lacksRemote) {
    enum Damage {
        NONE,
        /** Only a cut and a new copy can mend the log, and this broker could do that now. */
        REPAIRABLE,
        /** The log may have missed tombstones, and follows no further. This broker could copy it now. */
        STALE,
        /** The log keeps its damage for now: its repair waits, or takes long. */
        DEFERRED
    }

    enum Room {
        ENOUGH,
        /** The folder is full or too slow, but the replica has had nothing to write. */
        SHORT,
        /** The replica has just refused records. */
        REFUSING,
        /** The replica has records for a disk that takes seconds for each write. */
        CRAWLING
    }

    boolean leads() {
        return partition.leader() == self;
    }

    boolean isInSync() {
        return partition.isr().contains(self);
    }

    boolean isLost() {
        return partition.directoryOf(self).equals(DirectoryIds.LOST);
    }

    /** True if the controller has taken the replica out, so that no clean election can choose it. */
    boolean isOut() {
        return isLost() && !isInSync() && !partition.elr().contains(self);
    }

    /** The replica's place among the replicas, from 0. */
    int rank() {
        return partition.replicas().indexOf(self);
    }

    /** True if the partition takes writes without this replica. */
    boolean canBeSpared() {
        return othersInSync() >= Math.min(minInSync, partition.replicas().size());
    }

    /** A crawling replica counts even while it is out of sync. It would catch up, and then hold up producers again. */
    boolean blocksWrites() {
        return ((room == Room.REFUSING && isInSync()) || room == Room.CRAWLING) && canBeSpared();
    }

    /** True if another leader may have the records that this one cannot read. */
    boolean blocksReads() {
        return (damage != Damage.NONE || lacksRemote) && leads() && othersInSync() > 0;
    }

    /**
     * True if the log may be cut. Two other replicas must be in sync where there are two, whatever the topic demands.
     * So of three replicas only one is repaired at a time, and the other two can fill each other's gaps. A stale
     * replica cannot get in sync without the cut, so it waits for nobody but a leader.
     */
    boolean allowsRepair() {
        if (damage == Damage.STALE) {
            return partition.hasLeader() && !isInSync();
        }
        boolean isSpare = canBeSpared() && hasSoundOthers();
        return damage == Damage.REPAIRABLE && (isSpare || holdsUpMove());
    }

    /** True if two other replicas are in sync, or the only other one. */
    boolean hasSoundOthers() {
        return othersInSync() >= Math.min(2, partition.replicas().size() - 1);
    }

    Situation deferred() {
        return new Situation(self, partition, minInSync, Damage.DEFERRED, room, lacksRemote);
    }

    /** True if a reassignment waits for this replica alone. It is then repaired even if writes must pause for that. */
    private boolean holdsUpMove() {
        return othersInSync() > 0 && Reassignment.of(partition).waitsOnlyFor(self, partition.isr());
    }

    private int othersInSync() {
        return partition.hasLeader() ? partition.isr().without(self).size() : 0;
    }
}

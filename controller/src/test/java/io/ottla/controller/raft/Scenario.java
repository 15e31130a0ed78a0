package io.ottla.controller.raft;

/** Rare events in simulated quorums. A test fails if an event that it expects has never happened. */
public enum Scenario {
    /** The leader's last writes may be lost. Their offsets must not get other records in the same epoch. */
    A_LEADER_LOSES_POWER_AND_RESTARTS_AT_ONCE,
    /** The next leader's log may have no records of the dead leader's epoch. */
    A_LEADER_DIES_BEFORE_OTHERS_HAVE_ITS_RECORDS,
    /** The voter comes back under its old id, but remembers neither records nor votes. */
    A_VOTER_LOSES_ITS_DISK,
    /** Committed records may be gone. Those in the best of the remaining logs must stay. */
    MOST_VOTERS_LOSE_THEIR_DISKS,
    /** For a time, some voters may use the old set of voters, and some the new one. */
    A_LEADER_DIES_WHILE_VOTERS_CHANGE,
    A_SNAPSHOT_IS_DELETED_WHILE_IT_IS_FETCHED,
    /** The process ends, and its last write may be there in part. */
    A_DISK_IS_FULL,
    /** The old leader does not know yet that it was replaced. It must not confirm anything to clients. */
    A_LEADER_DECIDES_AFTER_IT_WAS_REPLACED
}

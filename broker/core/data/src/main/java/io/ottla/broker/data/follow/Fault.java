package io.ottla.broker.data.follow;

import io.ottla.wire.api.ErrorCode;

/** The reason why a follower cannot copy a partition now. It tries again after a pause. */
sealed interface Fault {
    /** The reason as a clause for the broker's log. */
    String why();

    /** The leader has answered with an error. */
    record Refused(ErrorCode error) implements Fault {
        @Override
        public String why() {
            return error.toString();
        }
    }

    /** No leader can have sent the response, so it was corrupted on its way. */
    record Impossible(String why) implements Fault {}

    /** A batch of the leader is damaged, or does not fit this log. */
    record BadBatch(String why) implements Fault {}

    /** The search in tiered storage has found no place to continue at. */
    record SearchFailed(String why) implements Fault {}

    /** The records that a cut would remove could not be saved. */
    record NotKept(Throwable failure) implements Fault {
        @Override
        public String why() {
            return "the records to truncate cannot be kept: " + failure.getMessage();
        }
    }

    /** The faults that have no details. */
    enum Plain implements Fault {
        NO_ROOM("this broker's log directory has too little room"),
        AT_GAP("the leader may have removed tombstones that it lacks, so it waits to be copied anew"),
        NO_FILES("this broker has too many open files"),
        NOT_WRITTEN("the disk has no room for its records"),
        DISK_REFUSED("the disk refused its records"),
        LOG_FAILED("its log failed"),
        CUT_FAILED("its log could not be truncated"),
        CUT_OUTDATED("its log or its leader changed during a truncation"),
        SHRINKING("it first deletes the segments that the leader has deleted"),
        SEARCH_OUTDATED("its log changed during the search in tiered storage"),
        NOT_TIERED("its records are in tiered storage, but this broker does not know the topic as tiered"),
        RESPONSE_OUTDATED("the response belongs to an earlier fetch"),
        NO_OFFSET("the leader did not tell where its log begins or ends"),
        END_REFUSED("the leader refuses a fetch at the end of this log");

        private final String why;

        Plain(String why) {
            this.why = why;
        }

        @Override
        public String why() {
            return why;
        }
    }
}

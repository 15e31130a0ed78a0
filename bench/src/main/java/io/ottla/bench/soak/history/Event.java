package io.ottla.bench.soak.history;

import java.util.List;

/**
 * A line of the history. An attempt is noted before it begins, and its result after it is known.
 *
 * <p>A log is a partition; a topic that is created again has new logs. Each record has an id that no other has, and a
 * client sends its ids in rising order. All readers use {@code read_committed}.
 */
public sealed interface Event {
    /** Stands for a missing key, transaction or source. */
    long NONE = -1;

    /** Records that a reader got from one log. A record with damaged bytes has the id {@link #NONE}. */
    sealed interface Records extends Event {
        String log();

        List<Long> offsets();

        List<Long> ids();
    }

    /** The planned time begins. {@code epochMs} is the time of day, by which events are found in the nodes' logs. */
    record Began(long seed, long durationMs, long epochMs) implements Event {}

    /** A log exists. It may delete records that are older than {@code retentionMs}. */
    record Created(String log, boolean isCompacted, long retentionMs) implements Event {}

    /** An application has to copy each record of one log to another, exactly once. */
    record Copying(String from, String to) implements Event {}

    /** @param source the id of the record that this one is a copy of */
    record Sent(String client, long id, String log, long key, boolean isTombstone, long transaction, long source)
            implements Event {}

    record Acked(long id, long offset) implements Event {}

    /** A producer reports an error. The record may be stored all the same, since an earlier try may have arrived. */
    record Failed(long id, String error) implements Event {}

    /** A commit begins. A transaction without this event can only be aborted. */
    record Committing(long transaction) implements Event {}

    record Committed(long transaction) implements Event {}

    /** A member is about to ask for its group's offset. Its next {@link Positioned} has the answer. */
    record Resuming(String client, String group, String log) implements Event {}

    record Positioned(String client, String log, long offset) implements Event {}

    /** The next records after the client's position. */
    record Read(String client, String log, List<Long> offsets, List<Long> ids) implements Records {}

    /** A client's position has moved on without records. {@code Long.MAX_VALUE} says that the log has no more. */
    record Reached(String client, String log, long offset) implements Event {}

    /** A broker has named the first offset of a log. */
    record Starts(String log, long offset) implements Event {}

    /** A commit of a group's offset is confirmed. */
    record OffsetStored(String group, String log, long offset) implements Event {}

    /** A commit of a group's offset may take effect at any later time, or never. */
    record OffsetInDoubt(String group, String log, long offset) implements Event {}

    /** All records of a compacted log, at least up to {@code end}. They were read quickly, and from one leader. */
    record Scanned(String log, long end, List<Long> offsets, List<Long> ids) implements Records {}

    /**
     * All records of a log, as a complete point of the backup has brought them back.
     *
     * @param agedMs the time for which deletions went on after the point: during its run, and since the restore began
     */
    record Restored(String log, long pointEpochMs, long agedMs, List<Long> offsets, List<Long> ids)
            implements Records {}

    /** A command of the backup has failed where no fault excuses it. */
    record BackupFailed(String reason) implements Event {}

    /** A member of a share group has got records. */
    record Delivered(String client, String group, String log, List<Long> offsets, List<Long> ids) implements Records {}

    /** A share group has {@code ottla.share.order=key}. */
    record KeepsOrder(String group) implements Event {}

    /** The registry has named this id for a schema, or this schema for an id; {@link #NONE} if it knows none. */
    record SchemaSeen(long id, long schema) implements Event {}

    record Accepting(String group, String log, List<Long> offsets) implements Event {}

    record Accepted(String client, String group, String log, List<Long> offsets) implements Event {}

    /** An application starts. It replaces its client after an error. */
    record Started(String application) implements Event {}

    record Progressed(String application) implements Event {}

    record Crashed(String client, String error) implements Event {}

    record Struck(String fault, long node) implements Event {}

    /** A remark for people, such as the name of a damaged file. */
    record Remark(String text) implements Event {}

    /** The machine cannot cause a fault. */
    record LeftOut(String fault, String reason) implements Event {}

    /** All faults have ended. The next ones wait for the cluster and for each application. */
    record Calm() implements Event {}

    /** A log of an aged cluster has more or fewer of its old records than at first. */
    record OldRecordsChanged(String log) implements Event {}

    /** A wait was in vain, and the run ends. */
    record GaveUp(String reason) implements Event {}

    /** A node's process has ended by itself. */
    record Died(long node) implements Event {}

    /** @param isJudged false if restarts disturb the series */
    record Sampled(long node, Gauge gauge, long value, boolean isJudged) implements Event {}

    /** @param isRequired true if a count of 0 fails the run */
    record Counted(String work, long count, boolean isRequired) implements Event {}

    /** The writers have ended, the groups have caught up, and each log was read to its end. */
    record Drained() implements Event {}
}

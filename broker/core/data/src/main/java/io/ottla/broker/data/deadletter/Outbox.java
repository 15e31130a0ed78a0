package io.ottla.broker.data.deadletter;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unwritten letters of one group and partition, in the order of their arrival. The group's limit of records in flight
 * bounds them. One batch is under way at a time, and each attempt reads the settings and the records anew. Owned by the
 * partition's shard.
 */
final class Outbox {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
    private static final int FIRST_PAUSE_MS = 20;
    private static final int LONGEST_PAUSE_MS = 2_000;

    /** Errors that last until a setting is changed. */
    private static final Set<ErrorCode> LASTING = EnumSet.of(
            ErrorCode.INVALID_TOPIC_EXCEPTION,
            ErrorCode.POLICY_VIOLATION,
            ErrorCode.MESSAGE_TOO_LARGE,
            ErrorCode.RECORD_LIST_TOO_LARGE,
            ErrorCode.INVALID_RECORD);

    private final Source source;
    private final Shard shard;
    private final ColdReadGate coldReads;
    private final Supplier<ClusterView> views;
    private final LetterSender sender;
    private final LineLimit lines;
    private final Runnable onEnd;
    private final Queue<Letter> letters = new ArrayDeque<>();
    private final Queue<Caller> callers = new ArrayDeque<>();
    private int pauseMs = FIRST_PAUSE_MS;

    /** The number of first letters that go one by one, since their batch was too large. */
    private int singleCount;

    /** True if the first letter was too large even alone, and so goes without a copy. */
    private boolean isFirstBare;

    /** The obstacle that the log has named since the last success; null if none. */
    private String loggedReason;

    /** The obstacle, once the pause between attempts is at its longest; null otherwise. */
    private volatile String lastingReason;

    record Source(String groupId, Partition partition, int leaderEpoch) {
        @Override
        public String toString() {
            return "group " + LogText.quoted(groupId) + " for " + partition;
        }
    }

    /** Waits for some consecutive letters. */
    private static final class Caller {
        private final DeadLetters.Done done;
        private int open;
        private int written;

        Caller(DeadLetters.Done done, int open) {
            this.done = done;
            this.open = open;
        }
    }

    /** @param onEnd called when no letter is left, or the leader epoch is over */
    Outbox(
            Source source,
            ShardWiring wiring,
            Supplier<ClusterView> views,
            LetterSender sender,
            LineLimit lines,
            Runnable onEnd) {
        this.source = source;
        this.shard = wiring.shard();
        this.coldReads = wiring.coldReads();
        this.views = views;
        this.sender = sender;
        this.lines = lines;
        this.onEnd = onEnd;
    }

    /** For any thread. */
    Optional<DeadLetters.Wait> lastingWait() {
        return Optional.ofNullable(lastingReason)
                .map(reason -> new DeadLetters.Wait(
                        source.groupId(), source.partition().name(), reason));
    }

    /** Starts to write, in a later message. */
    void begin() {
        later(this::attempt);
    }

    void add(List<DeadLetters.Range> records, DeadLetters.Done done) {
        int before = letters.size();
        for (DeadLetters.Range range : records) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                letters.add(new Letter(
                        source.groupId(), source.partition().name(), offset, range.deliveryCount(), range.cause()));
            }
        }
        callers.add(new Caller(done, letters.size() - before));
    }

    /** Continues on the shard, unless the leader epoch is over. Called from any thread. */
    private void later(ShardMessage step) {
        shard.sendEvenIfFull(turn -> {
            Partition partition = source.partition();
            if (partition.isOnline() && partition.checkLeader(source.leaderEpoch()) == ErrorCode.NONE) {
                step.deliver(turn);
            } else {
                onEnd.run();
            }
        });
    }

    private void attempt(ShardTurn turn) {
        if (letters.isEmpty()) {
            onEnd.run();
            callers.forEach(withoutLetters -> withoutLetters.done.done(0, turn));
            return;
        }
        switch (Destination.of(source.groupId(), source.partition().name(), views.get())) {
            case Destination.Nowhere nowhere -> dropAll(turn);
            case Destination.Forbidden forbidden -> retry(forbidden.reason(), turn);
            // After a success, the pause lets this broker learn of the topic.
            case Destination.Missing missing ->
                sender.create(
                        missing, error -> later(next -> retryAfter(error, "the creation of " + missing.topic(), next)));
            case Destination.Unprepared unprepared ->
                sender.prepare(
                        unprepared,
                        error -> later(next -> retryAfter(
                                error, "setting " + unprepared.configs() + " for " + unprepared.topic(), next)));
            case Destination.Found to ->
                new Composition(
                                coldReads,
                                singleCount > 0 ? List.of(letters.element()) : risingLetters(),
                                to.rules(),
                                isFirstBare ? Destination.Copy.NOTHING : to.copy(),
                                batch -> later(next -> send(to, batch, next)),
                                reason -> later(next -> retry(reason, next)))
                        .begin(source.partition(), turn);
        }
    }

    /** The first letters, as far as one pass over the log finds their records. */
    private List<Letter> risingLetters() {
        List<Letter> rising = new ArrayList<>();
        for (Letter letter : letters) {
            if (!rising.isEmpty() && letter.offset() <= rising.getLast().offset()) {
                break;
            }
            rising.add(letter);
        }
        return rising;
    }

    private void send(Destination.Found to, LetterBatch batch, ShardTurn turn) {
        switch (batch.admission()) {
            case Admission.Refused refused -> {
                if (canShrink(refused.error())) {
                    shrink(batch.count());
                } else {
                    retry("the settings of " + to.partition().topic() + " refuse them: " + refused.reason(), turn);
                }
            }
            case Admission.Admitted admitted ->
                sender.send(to, admitted.batch().bytes(), error -> later(next -> sent(to, batch.count(), error, next)));
        }
    }

    private void sent(Destination.Found to, int count, ErrorCode error, ShardTurn turn) {
        if (error == ErrorCode.NONE) {
            finish(count, true, turn);
        } else if (canShrink(error)) {
            shrink(count);
        } else {
            retryAfter(error, "the append to " + to.partition(), turn);
        }
    }

    /** A batch that seemed to fit may grow by compression, exceed a segment, or meet a leader with a lower limit. */
    private boolean canShrink(ErrorCode error) {
        return !isFirstBare && (error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE);
    }

    private void shrink(int count) {
        singleCount = Math.max(singleCount, count);
        isFirstBare = count == 1;
        begin();
    }

    private void retryAfter(ErrorCode error, String step, ShardTurn turn) {
        String reason = step + " failed with " + error;
        if (LASTING.contains(error)) {
            retry(reason + ". Check the topic's name and settings", turn);
        } else if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            retry(reason + ". Give the brokers' user WRITE on the topic, and CREATE if it is missing", turn);
        } else {
            retry(reason, turn);
        }
    }

    private void retry(String reason, ShardTurn turn) {
        // The copy may fit by the next attempt.
        isFirstBare = false;
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> begin());
        pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
        lastingReason = pauseMs == LONGEST_PAUSE_MS ? reason : null;
        if (pauseMs == LONGEST_PAUSE_MS && !reason.equals(loggedReason) && lines.admits(turn)) {
            loggedReason = reason;
            LOG.warn("The dead letters of {} wait, and are tried again: {}", source, LogText.printable(reason));
        }
    }

    private void dropAll(ShardTurn turn) {
        if (lines.admits(turn)) {
            LOG.warn(
                    "Dropped {} dead letters of {}, the first for offset {}: the group no longer has {} or {}",
                    letters.size(),
                    source,
                    letters.element().offset(),
                    Destination.TOPIC_NAME,
                    OttlaConfigKeys.DEAD_LETTERS);
        }
        finish(letters.size(), false, turn);
    }

    /** Removes the first letters, and tells the callers that have no others. */
    private void finish(int count, boolean areWritten, ShardTurn turn) {
        for (int i = 0; i < count; i++) {
            letters.remove();
        }
        singleCount = Math.max(0, singleCount - count);
        isFirstBare = false;
        pauseMs = FIRST_PAUSE_MS;
        loggedReason = null;
        lastingReason = null;
        begin();
        int left = count;
        while (left > 0) {
            Caller caller = callers.element();
            int own = Math.min(left, caller.open);
            left -= own;
            caller.open -= own;
            caller.written += areWritten ? own : 0;
            if (caller.open == 0) {
                callers.remove();
                caller.done.done(caller.written, turn);
            }
        }
    }
}

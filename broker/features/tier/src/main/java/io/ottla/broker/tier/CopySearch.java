package io.ottla.broker.tier;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.tier.ReplicaReads.Answer;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Asks the other replicas again and again for a record that their leader cannot read. Owned by the shard. */
final class CopySearch {
    private final PartitionTier tier;
    private final long offset;
    private Optional<Result> result = Optional.empty();
    private long dueMs = Long.MIN_VALUE;
    private int rounds;
    private boolean isAsking;

    /**
     * @param holder an in-sync replica that has delivered the record
     * @param doubtful the replicas that have not answered, or are out of sync. They may have records near this one
     */
    record Result(OptionalInt holder, List<Integer> doubtful) {}

    CopySearch(PartitionTier tier, long offset) {
        this.tier = tier;
        this.offset = offset;
    }

    long offset() {
        return offset;
    }

    /** That of the last round; empty during the first. */
    Optional<Result> result() {
        return result;
    }

    void step() {
        ClusterView view = tier.term.tiering().view();
        PartitionRegistration now = view.image()
                .topics()
                .partition(tier.term.name().topicId(), tier.term.name().partition());
        if (!isAsking && now != null && tier.turn.steadyMs() >= dueMs) {
            isAsking = true;
            ask(now.replicas().without(view.nodeId()).toList(), now, new ArrayList<>());
        }
    }

    private void ask(List<Integer> left, PartitionRegistration state, List<Integer> doubtful) {
        if (left.isEmpty() || tier.term.end().isDone()) {
            end(new Result(OptionalInt.empty(), List.copyOf(doubtful)));
            return;
        }
        int replica = left.getFirst();
        Consumer<Answer> answered = answer -> {
            if (answer == Answer.DELIVERED) {
                end(new Result(OptionalInt.of(replica), List.of()));
                return;
            }
            if (answer == Answer.UNKNOWN) {
                doubtful.add(replica);
            }
            ask(left.subList(1, left.size()), state, doubtful);
        };
        if (state.isr().contains(replica)) {
            tier.term.tiering().on(tier.shard).replicaReads().read(tier.partition, replica, offset, answered);
        } else {
            answered.accept(Answer.UNKNOWN);
        }
    }

    private void end(Result found) {
        Tiering tiering = tier.term.tiering();
        result = Optional.of(found);
        isAsking = false;
        dueMs = Moment.later(tier.turn.steadyMs(), tiering.settings().backoff().pauseMs(++rounds, tiering.random()));
    }
}

package io.ottla.broker.data.follow;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Asks a leader to confirm the log starts that its fetch responses have told, before the follower deletes records. A
 * fetch session tells a new log start only once, so the question is a ListOffsets request. One request at a time covers
 * all partitions that wait, and they go on fetching meanwhile. Owned by a shard.
 */
final class LogStartChecks {
    private static final int RETRY_MS = 500;

    private final int leader;
    private final Leaders leaders;
    private final BiConsumer<CopiedPartition, ShardTurn> whenConfirmed;
    private final Set<CopiedPartition> waiting = new LinkedHashSet<>();

    /** True from the first partition that waits until the last request has ended. */
    private boolean isBusy;

    LogStartChecks(int leader, Leaders leaders, BiConsumer<CopiedPartition, ShardTurn> whenConfirmed) {
        this.leader = leader;
        this.leaders = leaders;
        this.whenConfirmed = whenConfirmed;
    }

    void add(CopiedPartition replica, ShardTurn turn) {
        waiting.add(replica);
        if (!isBusy) {
            isBusy = true;
            turn.atEndOfBurst(end -> send());
        }
    }

    private void send() {
        Map<CopiedPartition, Long> toldStarts = new LinkedHashMap<>();
        Map<TopicPartition, Integer> leaderEpochs = new LinkedHashMap<>();
        for (CopiedPartition replica : waiting) {
            if (replica.hasUnconfirmedStart()) {
                toldStarts.put(replica, replica.leaderLogStart());
                leaderEpochs.put(
                        replica.partition().name(),
                        replica.partition().leadership().epoch());
            }
        }
        waiting.clear();
        isBusy = !toldStarts.isEmpty();
        if (isBusy) {
            leaders.logStarts(leader, leaderEpochs, (outcome, turn) -> ended(toldStarts, outcome, turn));
        }
    }

    private void ended(
            Map<CopiedPartition, Long> toldStarts, Outcome<Map<TopicPartition, Long>> outcome, ShardTurn turn) {
        Map<TopicPartition, Long> starts =
                outcome instanceof Outcome.Answered<Map<TopicPartition, Long>> answer ? answer.response() : Map.of();
        if (starts.size() < toldStarts.size()) {
            turn.timers().at(turn.nowMs() + RETRY_MS, nowMs -> send());
        } else {
            turn.atEndOfBurst(end -> send());
        }
        toldStarts.forEach((replica, toldStart) -> {
            Long start = starts.get(replica.partition().name());
            if (start == null) {
                waiting.add(replica);
            } else if (start < toldStart) {
                // A leader's log start never falls, so one of the two responses is wrong.
                replica.forgetLogStart(toldStart);
                leaders.refused(leader, replica.partition() + " starts at " + start + ", not at " + toldStart);
            } else {
                replica.confirmLogStart(toldStart);
                whenConfirmed.accept(replica, turn);
            }
        });
    }
}

package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.Backoff;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks the in-sync followers of a leader in trouble for their {@link Fitness}, again and again. Each follower first has to
 * read the offsets that the leader cannot, since it may have the same damage without knowing. Owned by the partition's shard.
 */
final class SuccessorSearch {
    private static final Backoff PAUSES = new Backoff(250, 4_000);
    private static final long VALID_MS = 6_000;
    private static final int RANGES_MAX = 8;

    private final Partition partition;
    private final RangeReads reads;
    private final ShardTurn turn;
    private final Map<Integer, Candidate> candidates = new HashMap<>();

    SuccessorSearch(Partition partition, RangeReads reads, ShardTurn turn) {
        this.partition = partition;
        this.reads = reads;
        this.turn = turn;
    }

    /** Asks those of the followers whose turn it is, and forgets all other replicas. */
    void ask(ReplicaList followers, int leaderEpoch) {
        candidates.values().removeIf(known -> !followers.contains(known.id) || known.leaderEpoch != leaderEpoch);
        for (int follower : followers.toList()) {
            candidates
                    .computeIfAbsent(follower, id -> new Candidate(id, leaderEpoch))
                    .askIfDue();
        }
    }

    /** The recent responses in this epoch, by broker. */
    Map<Integer, Fitness> responses(int leaderEpoch) {
        Map<Integer, Fitness> responses = new TreeMap<>();
        candidates.values().stream()
                .filter(known -> known.leaderEpoch == leaderEpoch && turn.steadyMs() - known.heardMs < VALID_MS)
                .forEach(known -> known.fitness.ifPresent(fitness -> responses.put(known.id, fitness)));
        return responses;
    }

    /** The first offsets of the ranges that the leader lacks. */
    private List<Long> lackedOffsets() {
        PartitionLog log = partition.log();
        return Stream.of(
                        log.repairs().due().stream(),
                        log.health().damage().stream(),
                        log.health().doubtedGaps().stream())
                .flatMap(ranges -> ranges)
                .map(OffsetRange::fromOffset)
                .distinct()
                .limit(RANGES_MAX)
                .toList();
    }

    private final class Candidate {
        private final int id;
        private final int leaderEpoch;
        private Optional<Fitness> fitness = Optional.empty();
        private long heardMs;
        private long dueMs = Long.MIN_VALUE;
        private int rounds;

        Candidate(int id, int leaderEpoch) {
            this.id = id;
            this.leaderEpoch = leaderEpoch;
        }

        void askIfDue() {
            if (turn.steadyMs() >= dueMs) {
                dueMs = Long.MAX_VALUE;
                List<Long> lacked = lackedOffsets();
                ask(lacked.isEmpty() ? List.of(partition.log().logEndOffset()) : lacked);
            }
        }

        /** The last response counts the damage that the earlier ones have found. */
        private void ask(List<Long> offsets) {
            reads.askFitness(partition, id, leaderEpoch, offsets.getFirst(), response -> {
                if (response.isPresent() && offsets.size() > 1) {
                    ask(offsets.subList(1, offsets.size()));
                    return;
                }
                fitness = response;
                heardMs = turn.steadyMs();
                dueMs = heardMs + PAUSES.pauseMs(++rounds);
            });
        }
    }
}

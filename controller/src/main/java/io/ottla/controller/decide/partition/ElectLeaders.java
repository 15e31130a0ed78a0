package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.Election;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Controller command: elects leaders for partitions (KIP-460). Each partition succeeds or fails by itself.
 *
 * @param wanted the partitions; empty for all that need an election
 */
public record ElectLeaders(Kind kind, Optional<List<Wanted>> wanted) implements Command<List<ElectLeaders.Outcome>> {

    /** Brokers repeat a client's request after this error, so the client just waits. */
    private static final ApiError REPORTS_DUE = new ApiError(
            ErrorCode.NOT_CONTROLLER,
            "Some replicas have not reported to the controller yet. Try again in a few seconds.");

    /** The time that a broker gets for its first reports. It includes the session of a dead leader. */
    private static final long REPORT_PATIENCE_MS = 15_000;

    /** The replicas that may become leader. */
    public enum Kind {
        /** The first replica in the partition's list, if it is in sync. */
        PREFERRED,
        /** The active replica with the best log, even if records are lost. Only for partitions without a leader. */
        UNCLEAN
    }

    /** Partitions of a topic. */
    public record Wanted(String topic, List<Integer> partitions) {}

    /** The results for one topic. */
    public record Outcome(String topic, List<Result> partitions) {}

    /** @param error why no leader was elected; empty for success */
    public record Result(int partition, Optional<ApiError> error) {}

    public ElectLeaders {
        wanted = wanted.map(List::copyOf);
    }

    @Override
    public Decision<List<Outcome>> decide(DecisionInput input) {
        PartitionUpdates updates = new PartitionUpdates(input);
        Ballots ballots = new Ballots(input, updates);
        List<Outcome> outcomes = new ArrayList<>();
        if (wanted.isPresent()) {
            for (Wanted one : wanted.get()) {
                outcomes.add(elect(one, input.image().topics().topic(one.topic()), ballots));
            }
        } else {
            input.image().topics().all().forEach(topic -> outcomes.add(electWhereNeeded(topic, ballots)));
        }
        boolean isEarly = outcomes.stream()
                .flatMap(outcome -> outcome.partitions().stream())
                .anyMatch(result -> result.error().equals(Optional.of(REPORTS_DUE)));
        return isEarly ? new Decision.Rejected<>(REPORTS_DUE) : Decision.of(updates.records(), outcomes);
    }

    @Override
    public boolean awaitsHandOvers() {
        return true;
    }

    @Override
    public List<Outcome> afterHandOvers(List<Outcome> planned, TopicsImage topics) {
        return planned.stream()
                .map(outcome -> new Outcome(
                        outcome.topic(),
                        outcome.partitions().stream()
                                .map(result -> confirmed(result, topics.partition(outcome.topic(), result.partition())))
                                .toList()))
                .toList();
    }

    /** @param partition null if its topic was deleted during the hand-over */
    private Result confirmed(Result planned, PartitionRegistration partition) {
        if (kind != Kind.PREFERRED
                || planned.error().isPresent()
                || (partition != null && partition.isLedByPreferred())) {
            return planned;
        }
        ErrorCode code =
                partition == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE;
        return new Result(planned.partition(), error(code, null));
    }

    private Outcome elect(Wanted one, TopicImage topic, Ballots ballots) {
        List<Result> results = new ArrayList<>();
        for (int partition : one.partitions()) {
            Optional<ApiError> error = topic == null
                    ? error(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic " + one.topic() + " does not exist.")
                    : elect(topic, partition, ballots);
            results.add(new Result(partition, error));
        }
        return new Outcome(one.topic(), results);
    }

    private Outcome electWhereNeeded(TopicImage topic, Ballots ballots) {
        List<Result> results = new ArrayList<>();
        topic.partitions().forEach((id, partition) -> {
            if (isNeeded(partition, ballots.input())) {
                results.add(new Result(id, elect(topic, id, ballots)));
            }
        });
        return new Outcome(topic.name(), results);
    }

    private Optional<ApiError> elect(TopicImage topic, int id, Ballots ballots) {
        PartitionRegistration partition = topic.partition(id);
        if (partition == null) {
            return error(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "The partition " + topic.name() + "-" + id + " does not exist.");
        }
        if (!isNeeded(partition, ballots.input())) {
            return error(ErrorCode.ELECTION_NOT_NEEDED, null);
        }
        return switch (kind) {
            case PREFERRED ->
                ballots.updates().elect(topic, id, Election.PREFERRED)
                        ? Optional.empty()
                        : error(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, null);
            case UNCLEAN -> electUncleanly(topic, id, ballots);
        };
    }

    private static Optional<ApiError> electUncleanly(TopicImage topic, int id, Ballots ballots) {
        if (mayHaveDeadLeader(topic.partition(id), ballots.input())) {
            return Optional.of(REPORTS_DUE);
        }
        Optional<Ballot> ballot = ballots.of(new PartitionId(topic.id(), id));
        ReplicaList candidates =
                Ballot.candidates(topic.partition(id), ballots.input().image().nodes());
        if (ballot.isEmpty() || candidates.isEmpty()) {
            return ballots.updates().elect(topic, id, Election.UNCLEAN)
                    ? Optional.empty()
                    : error(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, null);
        }
        if (ballot.get().logs().isEmpty() && areOverdue(candidates, ballots.input())) {
            return error(
                    ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    "The brokers " + candidates + " run, but have not reported their logs of this partition. Try again,"
                            + " and then look for errors in their output.");
        }
        Optional<Elected> winner = ballot.get().result(Election.UNCLEAN);
        winner.ifPresent(elected -> ballots.updates().install(topic, id, elected));
        return winner.isPresent() ? Optional.empty() : Optional.of(REPORTS_DUE);
    }

    private static boolean areOverdue(ReplicaList brokers, DecisionInput input) {
        return brokers.filter(id -> input.nowMs() - input.sessions().activeSinceMs(id) < REPORT_PATIENCE_MS)
                .isEmpty();
    }

    /** Tells if the leader lives on a session from an earlier controller. A heartbeat or a fence soon ends the doubt. */
    private static boolean mayHaveDeadLeader(PartitionRegistration partition, DecisionInput input) {
        BrokerRegistration leader = input.image().nodes().broker(partition.leader());
        return leader != null
                && input.sessions().isUnheard(leader.id())
                && input.sessions().isValid(leader.id(), leader.epoch(), input.nowMs());
    }

    private boolean isNeeded(PartitionRegistration partition, DecisionInput input) {
        return switch (kind) {
            case PREFERRED -> !partition.isLedByPreferred();
            case UNCLEAN -> !partition.hasLeader() || mayHaveDeadLeader(partition, input);
        };
    }

    private static Optional<ApiError> error(ErrorCode code, String message) {
        return Optional.of(new ApiError(code, message));
    }
}

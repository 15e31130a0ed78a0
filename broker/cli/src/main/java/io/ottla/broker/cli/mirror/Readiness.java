package io.ottla.broker.cli.mirror;

import io.ottla.broker.mirror.report.KeeperReport;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.text.Words;
import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a planned promotion loses nothing. A client cannot fence the source, so its ends must have stood still
 * for a while. A round of the keeper after that confirms them, copies the last offsets and settings, and takes stock. Pure.
 */
final class Readiness {
    /** An idle partition's end is confirmed about twice a second. */
    private static final long LAG_MAX_MS = 3_000;

    private final String source;
    private final boolean isWhole;
    private Map<TopicPartition, Long> ends = Map.of();
    private long quietSinceMs;
    private boolean isQuiet;

    /** @param isWhole true if topics that are new at the source must be waited for */
    Readiness(String source, boolean isWhole) {
        this.source = source;
        this.isWhole = isWhole;
    }

    /** True if the last survey has found all records here, so that only the last round is awaited. */
    boolean isQuiet() {
        return isQuiet;
    }

    /**
     * Returns what the promotion waits for; empty if it may go ahead.
     *
     * @param askedMs the time before the survey, and {@code nowMs} that after it
     * @throws LastingException when a partition has stopped
     */
    Optional<String> obstacle(Survey survey, Set<String> topics, long quietMs, long askedMs, long nowMs)
            throws LastingException {
        Map<TopicPartition, PartitionReport> reports = survey.partitions();
        Map<TopicPartition, Long> seen = new HashMap<>();
        Optional<String> first = Optional.empty();
        for (TopicPartition name : survey.partitionsOf(topics)) {
            PartitionReport report = reports.get(name);
            if (report != null && !report.stopped().isEmpty()) {
                throw new LastingException(name + " has " + report.trouble().orElseThrow()
                        + ". Delete the topic to copy it anew, or keep it as it is by 'promote " + source + " --topic "
                        + name.topic() + " --now'. Producers that have moved are held until then, or until --cancel");
            }
            first = first.or(() -> obstacleIn(report).map(why -> name + ": " + why));
            seen.put(name, report == null ? -1 : report.sourceEndOffset());
        }
        if (!seen.equals(ends)) {
            ends = seen;
            quietSinceMs = nowMs;
        }
        isQuiet = first.isEmpty() && askedMs - quietSinceMs >= quietMs;
        if (!isQuiet) {
            return first.or(() -> Optional.of("the source's ends must stand still for " + Words.span(quietMs)));
        }
        return obstacleIn(survey.keeper(source), topics, askedMs - quietSinceMs - quietMs);
    }

    static String adviceToKeep(String source, String topic) {
        return "To keep it as it is, run: ottla mirror promote " + source + " --topic " + topic + " --now";
    }

    private Optional<String> obstacleIn(PartitionReport report) {
        if (report == null) {
            return Optional.of(Survey.whyUnreported(source));
        }
        if (report.trouble().isPresent()) {
            return report.trouble()
                    .map(fault -> fault
                            + ". If the source is lost, promote with --now. If only this topic is, delete it here. "
                            + adviceToKeep(source, report.partition().topic()));
        }
        if (report.sourceEndOffset() != report.endOffset() || report.lagMs() > LAG_MAX_MS) {
            return Optional.of("it is behind the source; stop or move the producers there");
        }
        return report.openTransactions() > 0 ? Optional.of("a transaction is open at the source") : Optional.empty();
    }

    private Optional<String> obstacleIn(Optional<KeeperReport> keeper, Set<String> topics, long roundAgeMaxMs) {
        String problem = keeper.flatMap(report -> report.problems().stream().findFirst())
                .map(first -> " (" + first + ")")
                .orElse("");
        if (keeper.isEmpty() || keeper.get().roundAgeMs() < 0 || keeper.get().roundAgeMs() > roundAgeMaxMs) {
            return Optional.of("the groups' offsets are copied once more" + problem);
        }
        return keeper.get().unsettledTopics().stream()
                .filter(topic -> isWhole || topics.contains(topic))
                .findFirst()
                .map(topic -> topic + " is not yet like its source" + problem)
                .or(() -> keeper.get()
                        .stock()
                        .filter(stock -> !stock.isWithin(roundAgeMaxMs)
                                || !Set.copyOf(stock.topics()).containsAll(topics))
                        .map(outdated -> "the brokers take an inventory" + problem));
    }
}

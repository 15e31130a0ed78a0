package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.format.RunId;
import io.ottla.broker.cli.backup.job.Shown;
import io.ottla.broker.cli.backup.store.BackupStore;
import io.ottla.broker.cli.backup.store.DamageException;
import io.ottla.broker.mirror.transfer.LiveTopic;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.Names;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Notices a cluster that has none of the last point's topics. It is probably a new one with the old id, as containers
 * have. Each later point carries that gap, until the topics are restored or the operator accepts it.
 *
 * @param shown the cluster's topics
 */
record FormerTopics(BrokerCalls brokers, BackupStore store, Map<String, Uuid> shown) {
    /** @param base the state from which the run goes on */
    List<Gap> find(Outline base, Set<String> accepted) throws IOException, InterruptedException {
        boolean isBlank = base.topicIds().isEmpty();
        if (!isBlank && !isLost(base) && base.stock().formerPointsMs().isEmpty()) {
            return List.of();
        }
        // The base may be a checkpoint, or none at all.
        List<String> keys = store.keys(RunId.POINTS).reversed();
        Set<Long> timesMs = new TreeSet<>();
        for (String key : keys) {
            Optional<Outline> last = outline(key)
                    .filter(point ->
                            point.stock().isTaken() || !point.topicIds().isEmpty());
            if (last.isPresent()) {
                timesMs.addAll(last.get().stock().formerPointsMs());
                last.filter(this::isLost).ifPresent(point -> timesMs.add(point.timeMs()));
                break;
            }
        }
        List<Gap> gaps = new ArrayList<>();
        for (String key : keys.stream()
                .filter(each -> timesMs.contains(RunId.timeMsOf(each)))
                .toList()) {
            Set<Uuid> present = store.job().ask(() -> LiveTopic.idsWithOrigins(brokers, shown));
            outline(key)
                    .flatMap(point -> gapOf(point, present))
                    .filter(gap -> !gap.isAmong(accepted))
                    .ifPresent(gaps::add);
        }
        return Collections.unmodifiableList(gaps);
    }

    private boolean isLost(Outline point) {
        return point.topicIds().entrySet().stream().noneMatch(shown.entrySet()::contains);
    }

    private Optional<Gap> gapOf(Outline point, Set<Uuid> present) {
        List<String> lost = point.topicIds().keySet().stream()
                .filter(name -> !present.contains(point.topicIds().get(name)))
                .toList();
        // A single topic that was created again tells nothing about the cluster. A restore finds its namesake.
        if (lost.isEmpty() || (lost.size() == 1 && shown.containsKey(lost.getFirst()))) {
            return Optional.empty();
        }
        return Optional.of(Gap.Kind.FORMER_TOPICS.gap(
                Long.toString(point.timeMs()),
                List.of(),
                "the cluster has lost all saved topics at once, or is a new one with the same id. It lacks the former "
                        + Names.shown(lost),
                "Their last point is kept. Restore it by --to-datetime " + Shown.time(point.selectingMs()) + "."));
    }

    private Optional<Outline> outline(String key) throws IOException, InterruptedException {
        try {
            return store.outline(key);
        } catch (DamageException unreadable) {
            return Optional.empty();
        }
    }
}

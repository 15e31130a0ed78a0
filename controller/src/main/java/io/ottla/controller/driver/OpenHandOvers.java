package io.ottla.controller.driver;

import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.decide.partition.EndHandOvers;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Tells when a {@link HandOver} ends, and holds back the replies that wait for that. Without hand-overs, it sets no
 * timer. Owned by the controller's thread.
 */
final class OpenHandOvers {
    /** The wait for a silent leader. A leader that is ready pauses its appends a little longer. */
    private static final long PATIENCE_MAX_MS = 4_500;

    private final ReportedLogs logs;
    private final long patienceMs;

    /** The time of each request, or of the last report since. The oldest is first. */
    private final SequencedMap<PartitionId, Long> askedMs = new LinkedHashMap<>();

    private final Map<PendingCommand<?>, List<PartitionId>> waiting = new LinkedHashMap<>();

    /** @param sessionMs a stopping broker waits this long for all its hand-overs */
    OpenHandOvers(ReportedLogs logs, long sessionMs) {
        this.logs = logs;
        this.patienceMs = Math.min(PATIENCE_MAX_MS, sessionMs / 2);
    }

    /** Notes the requests of an earlier controller. */
    void takeOver(TopicsImage topics, long nowMs) {
        for (TopicPartition name : topics.index().handingOver().all()) {
            askedMs.put(new PartitionId(topics.topic(name.topic()).id(), name.partition()), nowMs);
        }
    }

    void changed(ImageDelta delta, long nowMs) {
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Changed changed) {
                note(changed.after(), changed.partitions(), nowMs);
            }
        }
    }

    private void note(TopicImage topic, Collection<Integer> partitions, long nowMs) {
        for (int partition : partitions) {
            if (topic.partition(partition).isHandingOver()) {
                askedMs.putIfAbsent(new PartitionId(topic.id(), partition), nowMs);
            } else if (!askedMs.isEmpty()) {
                askedMs.remove(new PartitionId(topic.id(), partition));
            }
        }
    }

    /** The command for up to {@code max} partitions whose leaders are ready, or have been silent for too long. */
    Optional<EndHandOvers> takeDue(ClusterImage image, int max, long nowMs) {
        List<PartitionId> due = new ArrayList<>();
        for (LogReport report : logs.takeOfHandOvers(max, image)) {
            if (report.isCatchingUp()) {
                askedMs.putLast(report.id(), nowMs);
            } else {
                askedMs.remove(report.id());
                due.add(report.id());
            }
        }
        while (due.size() < max && nowMs >= nextOverdueMs()) {
            due.add(askedMs.pollFirstEntry().getKey());
        }
        return due.isEmpty() ? Optional.empty() : Optional.of(new EndHandOvers(due));
    }

    long nextMs() {
        return logs.hasUnseen() ? 0 : nextOverdueMs();
    }

    private long nextOverdueMs() {
        return askedMs.isEmpty() ? Long.MAX_VALUE : askedMs.firstEntry().getValue() + patienceMs;
    }

    void clockWasSet(long byMs) {
        askedMs.replaceAll((_, atMs) -> atMs + byMs);
    }

    /** Keeps a decided command until the hand-overs of these partitions have ended. */
    void holdBack(PendingCommand<?> pending, List<PartitionId> partitions) {
        waiting.put(pending, partitions);
    }

    /** Takes the commands that wait no longer. */
    List<PendingCommand<?>> takeEnded(TopicsImage topics) {
        List<PendingCommand<?>> ended = new ArrayList<>();
        for (Iterator<PendingCommand<?>> all = waiting.keySet().iterator(); all.hasNext(); ) {
            PendingCommand<?> pending = all.next();
            if (waiting.get(pending).stream().noneMatch(id -> isOpen(id.in(topics)))) {
                pending.handedOver(topics);
                ended.add(pending);
                all.remove();
            }
        }
        return ended;
    }

    private static boolean isOpen(PartitionRegistration partition) {
        return partition != null && partition.isHandingOver();
    }

    /** Takes all waiting commands. */
    List<PendingCommand<?>> takeAll() {
        List<PendingCommand<?>> all = List.copyOf(waiting.keySet());
        waiting.clear();
        return all;
    }
}

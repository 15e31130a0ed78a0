package io.ottla.controller.decide.election;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicsImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * The reports that the active controller has got: at most one for each replica of a partition that needs them. They
 * are kept in memory only, and brokers repeat them to the next controller. Owned by the controller's thread. Commands
 * only read it.
 */
public final class ReportedLogs {
    private final Map<PartitionId, List<Entry>> entries = new LinkedHashMap<>();

    /** The partitions whose ballots are to be counted. */
    private final SequencedSet<PartitionId> due = new LinkedHashSet<>();

    /** The partitions with reports that {@link #takeOfHandOvers} has yet to see. */
    private final SequencedSet<PartitionId> unseen = new LinkedHashSet<>();

    private TopicsImage inherited = TopicsImage.EMPTY;

    /** A report, with its broker's epoch and the time of its arrival. */
    public record Entry(LogReport report, long brokerEpoch, long arrivedMs) {
        private boolean holdsIn(ClusterImage image) {
            BrokerRegistration broker = image.nodes().broker(report.log().replica());
            return broker != null && broker.epoch() == brokerEpoch && report.holdsIn(image.topics());
        }
    }

    /** The replica's report, unless the partition has changed or the broker has restarted since. */
    public Optional<Entry> of(PartitionId id, int replica, ClusterImage image) {
        return entries.getOrDefault(id, List.of()).stream()
                .filter(entry -> entry.report().log().replica() == replica && entry.holdsIn(image))
                .findFirst();
    }

    /** True if the replica's present report tells of a log that is sure and undamaged. */
    public boolean isWhole(PartitionId id, int replica, ClusterImage image) {
        return of(id, replica, image)
                .filter(entry -> entry.report().log().isWhole())
                .isPresent();
    }

    /** True if the present report of one of these replicas tells of damage. */
    public boolean showDamage(PartitionId id, ReplicaList replicas, ClusterImage image) {
        return replicas.toList().stream()
                .flatMap(replica -> of(id, replica, image).stream())
                .anyMatch(entry -> entry.report().log().isDamaged());
    }

    public boolean hasUnseen() {
        return !unseen.isEmpty();
    }

    /** Takes up to {@code max} new reports of leaders that were asked for a hand-over. */
    public List<LogReport> takeOfHandOvers(int max, ClusterImage image) {
        List<LogReport> taken = new ArrayList<>();
        while (taken.size() < max && hasUnseen()) {
            PartitionId id = unseen.removeFirst();
            PartitionRegistration partition = id.in(image.topics());
            if (partition != null && partition.isHandingOver()) {
                of(id, partition.leader(), image).ifPresent(entry -> taken.add(entry.report()));
            }
        }
        return taken;
    }

    /** The replicas that were in sync or eligible when this controller took over. */
    public ReplicaList completeAtTakeover(PartitionId id) {
        PartitionRegistration then = id.in(inherited);
        return then == null ? ReplicaList.EMPTY : then.isr().union(then.elr());
    }

    public void takeOver(TopicsImage topics) {
        inherited = topics;
    }

    /** Frees the memory behind {@link #completeAtTakeover}, which matters only until all brokers have been heard. */
    public void forgetTakeover() {
        inherited = TopicsImage.EMPTY;
    }

    public void add(List<LogReport> reports, long brokerEpoch, long nowMs) {
        for (LogReport report : reports) {
            List<Entry> known = entries.computeIfAbsent(report.id(), any -> new ArrayList<>(1));
            known.removeIf(
                    entry -> entry.report().log().replica() == report.log().replica());
            known.add(new Entry(report, brokerEpoch, nowMs));
            due.add(report.id());
            unseen.add(report.id());
        }
    }

    public int partitionCount() {
        return entries.size();
    }

    public boolean hasDue() {
        return !due.isEmpty();
    }

    public void makeAllDue() {
        due.addAll(entries.keySet());
    }

    /** Takes up to {@code max} of the due partitions. Forgets those without a report that still holds. */
    public List<PartitionId> takeDue(int max, ClusterImage image) {
        List<PartitionId> taken = new ArrayList<>();
        while (taken.size() < max && hasDue()) {
            PartitionId id = due.removeFirst();
            if (entries.get(id).stream().anyMatch(entry -> entry.holdsIn(image))) {
                taken.add(id);
            } else {
                entries.remove(id);
            }
        }
        return taken;
    }

    /** Moves the times of arrival with the clock, so that waits keep their length. */
    public void clockWasSet(long byMs) {
        for (List<Entry> known : entries.values()) {
            known.replaceAll(entry -> new Entry(entry.report(), entry.brokerEpoch(), entry.arrivedMs() + byMs));
        }
    }
}

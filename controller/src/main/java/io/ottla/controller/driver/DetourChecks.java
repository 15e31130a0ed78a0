package io.ottla.controller.driver;

import io.ottla.controller.decide.Detours;
import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.SortedPartitions;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells which partitions need a check for {@link Detours}. A link between two zones may stay broken for hours, and each
 * heartbeat repeats the report. So a sender's partitions are walked only after a change of a link, a broker or its
 * configuration. A partition or a topic that changes is checked alone. Each check waits until a heartbeat confirms the report. Owned
 * by the controller's thread.
 */
final class DetourChecks {
    private final BrokenLinks links;
    /** The brokers that cannot reach others, by their ids. */
    private final Map<Integer, Sender> senders = new TreeMap<>();
    /** The senders whose heartbeats have confirmed a check. They take turns. */
    private final SequencedSet<Integer> due = new LinkedHashSet<>();

    private static final class Sender {
        final SequencedSet<TopicPartition> changed = new LinkedHashSet<>();
        Set<Integer> unreached = Set.of();
        long lastingCount;
        boolean needsWalk;
        /** The last partition of the running walk. A walk never starts over, or it might never reach the end. */
        Optional<TopicPartition> walkedTo = Optional.empty();
    }

    DetourChecks(BrokenLinks links) {
        this.links = links;
    }

    /** Notes a heartbeat that {@link BrokenLinks} has taken. A first report begins no check, so that others can follow. */
    void reported(int brokerId, Set<Integer> unreached, long nowMs) {
        if (unreached.isEmpty()) {
            if (forget(brokerId)) {
                walkAll();
            }
            return;
        }
        Sender sender = senders.computeIfAbsent(brokerId, any -> new Sender());
        boolean isFirst = sender.unreached.isEmpty();
        long lastingCount = unreached.stream()
                .filter(id -> links.isLasting(brokerId, id, nowMs))
                .count();
        if (!unreached.equals(sender.unreached)) {
            walkAll();
        }
        sender.needsWalk |= lastingCount != sender.lastingCount;
        sender.unreached = unreached;
        sender.lastingCount = lastingCount;
        if (sender.needsWalk && !isFirst && sender.walkedTo.isEmpty()) {
            sender.needsWalk = false;
            sender.walkedTo = Optional.of(SortedPartitions.START);
            sender.changed.clear();
        }
        if (sender.walkedTo.isPresent() || !sender.changed.isEmpty()) {
            due.add(brokerId);
        }
    }

    private boolean forget(int brokerId) {
        due.remove(brokerId);
        return senders.remove(brokerId) != null;
    }

    private void walkAll() {
        senders.values().forEach(sender -> sender.needsWalk = true);
    }

    /** @param topics the topics after the change */
    void changed(ImageDelta delta, TopicsImage topics) {
        if (senders.isEmpty()) {
            return;
        }
        delta.brokers().forEach(this::forget);
        if (!delta.brokers().isEmpty() || delta.features()) {
            walkAll();
        }
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.BROKER) {
                walkAll();
            } else if (resource.type() == ConfigResource.Type.TOPIC && topics.topic(resource.name()) != null) {
                TopicImage topic = topics.topic(resource.name());
                changed(topic, topic.partitions().keySet());
            }
        }
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Created created) {
                changed(created.topic(), created.topic().partitions().keySet());
            } else if (change instanceof ImageDelta.Changed changed) {
                changed(changed.after(), changed.partitions());
            }
        }
    }

    private void changed(TopicImage topic, Collection<Integer> partitionIds) {
        for (int id : partitionIds) {
            int leader = topic.partition(id).leader();
            for (int replica : topic.partition(id).replicas().toList()) {
                Sender sender = senders.get(replica);
                if (sender != null && sender.unreached.contains(leader)) {
                    sender.changed.add(new TopicPartition(topic.name(), id));
                }
            }
        }
    }

    boolean isDue() {
        return !due.isEmpty();
    }

    /** The next check, of up to {@code max} partitions. Call it only while one {@linkplain #isDue is due}. */
    Detours take(TopicsImage topics, int max) {
        int brokerId = due.removeFirst();
        Sender sender = senders.get(brokerId);
        List<TopicPartition> names = new ArrayList<>();
        if (sender.walkedTo.isPresent()) {
            names.addAll(topics.index().on(brokerId).after(sender.walkedTo.get(), max));
            sender.walkedTo = names.size() < max ? Optional.empty() : Optional.of(names.getLast());
        } else {
            while (names.size() < max && !sender.changed.isEmpty()) {
                names.add(sender.changed.removeFirst());
            }
        }
        if (names.size() == max) {
            due.add(brokerId);
        }
        names.removeIf(name -> topics.partition(name.topic(), name.partition()) == null);
        return new Detours(brokerId, names);
    }
}

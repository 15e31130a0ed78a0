package io.ottla.broker.control.health;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.text.LogText;
import io.ottla.controller.ImageListener;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.controller.image.PartitionRegistration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs, at the active controller, which brokers leave the cluster and return, which partitions are left without a
 * leader, which get a leader that may lack records, and which features are missed. Called on the controller's thread.
 */
public final class ClusterEvents implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterEvents.class);
    private static final int NAMES_MAX = 50;
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    private final BooleanSupplier isActive;
    /** The brokers that have left: they have stopped, or the controller hears nothing from them. */
    private final Set<Integer> away = new HashSet<>();

    /** @param isActive tells if this node is the active controller */
    public ClusterEvents(BooleanSupplier isActive) {
        this.isActive = isActive;
    }

    /** A line for the log. */
    record Event(Level level, String text) {}

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        for (Event event : events(before, after, delta)) {
            if (event.level() == Level.WARN) {
                LOG.warn(event.text());
            } else {
                LOG.info(event.text());
            }
        }
    }

    /**
     * Returns the events to log, or none if this node is not the active controller. An inactive controller still notes
     * which brokers are away, because it may become active before they return.
     */
    List<Event> events(ClusterImage before, ClusterImage after, ImageDelta delta) {
        boolean reports = isActive.getAsBoolean();
        List<Event> events = new ArrayList<>();
        for (int id : delta.brokers()) {
            BrokerRegistration earlier = before.nodes().broker(id);
            BrokerRegistration now = after.nodes().broker(id);
            if (earlier == null || now == null) {
                continue;
            }
            if (hasLeft(earlier, now)) {
                away.add(id);
                if (reports) {
                    events.add(departure(now, after));
                }
            } else if (!now.fenced() && away.remove(id) && reports) {
                events.add(new Event(Level.INFO, "Broker " + id + " is back"));
            }
        }
        if (reports && delta.features()) {
            addTurnedOff(before, after, events);
        }
        if (reports && !after.features().hasDeadLetters()) {
            addWithoutDeadLetters(after, delta, events);
        }
        if (reports && !isOnlyBrokerDown(after) && !areAllStopping(after)) {
            // Internal topics come last, or their many partitions would crowd the users' topics out of a line.
            List<ChangedPartition> changed = delta.changedPartitions().stream()
                    .sorted(Comparator.comparing(partition -> InternalTopics.contains(partition.topic())))
                    .toList();
            addLeaderless(changed, after, events);
            addByLogs(changed, after, events);
            addUnclean(changed, events);
        }
        return events;
    }

    /** The features that were turned off for the sake of an older broker. */
    private static void addTurnedOff(ClusterImage before, ClusterImage after, List<Event> events) {
        before.features().levels().forEach((feature, level) -> {
            List<Integer> lacking = after.nodes().allBrokers().stream()
                    .filter(broker -> !broker.features().containsKey(feature))
                    .map(BrokerRegistration::id)
                    .toList();
            if (after.features().level(feature) == 0 && !lacking.isEmpty()) {
                events.add(new Event(
                        Level.WARN,
                        "Turned off " + feature + ", which the brokers " + lacking
                                + " lack. Upgrade them, and then run: kafka-features upgrade --feature " + feature + "="
                                + level));
            }
        });
    }

    /** The changed groups that name a dead-letter topic in vain. */
    private static void addWithoutDeadLetters(ClusterImage image, ImageDelta delta, List<Event> events) {
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.GROUP
                    && !image.configs()
                            .of(resource)
                            .getOrDefault(DEAD_LETTER_TOPIC, "")
                            .isEmpty()) {
                events.add(new Event(
                        Level.WARN,
                        "Group " + LogText.quoted(resource.name())
                                + " has a dead-letter topic, but dead letters are turned off."
                                + " Run: kafka-features upgrade --feature share.version=2"));
            }
        }
    }

    /** The stop of a cluster's only broker leaves all partitions without a leader. That is no reason for a warning. */
    private static boolean isOnlyBrokerDown(ClusterImage image) {
        Collection<BrokerRegistration> brokers = image.nodes().allBrokers();
        return brokers.size() == 1
                && !image.nodes().isActive(brokers.iterator().next().id());
    }

    /** True if the operator stops the whole cluster, and so expects partitions without a leader. */
    private static boolean areAllStopping(ClusterImage image) {
        return image.nodes().allBrokers().stream().allMatch(BrokerRegistration::inControlledShutdown);
    }

    /** Tells if the broker has left. A starting broker is also fenced at first, but has a new epoch. */
    private static boolean hasLeft(BrokerRegistration before, BrokerRegistration after) {
        return !before.fenced() && after.fenced() && before.epoch() == after.epoch();
    }

    private static Event departure(BrokerRegistration broker, ClusterImage image) {
        String replicas =
                ". Replicas on it: " + image.topics().index().on(broker.id()).size();
        return broker.inControlledShutdown()
                ? new Event(Level.INFO, "Broker " + broker.id() + " has stopped" + replicas)
                : new Event(
                        Level.WARN,
                        "Broker " + broker.id() + " is away" + replicas + ". Start it again, or look at its network");
    }

    private static void addLeaderless(List<ChangedPartition> changed, ClusterImage image, List<Event> events) {
        List<String> names = new ArrayList<>();
        Set<Integer> complete = new TreeSet<>();
        for (ChangedPartition partition : changed) {
            PartitionRegistration now = partition.after();
            if (partition.before().hasLeader() && !now.hasLeader()) {
                names.add(partition.name());
                complete.addAll(now.isr().toList());
                complete.addAll(now.elr().toList());
            }
        }
        complete.removeIf(id -> image.nodes().broker(id) == null);
        if (!names.isEmpty()) {
            // The controller learns of a lost disk only when its broker returns.
            String advice = complete.isEmpty()
                    ? ". No replica is known to be complete. Start all their brokers"
                    : ". The brokers " + complete + " had all committed records. Start all brokers of these"
                            + " partitions, also those with empty disks. If they run, look at their log directories";
            events.add(new Event(
                    Level.WARN,
                    "Partitions that can be neither read nor written: " + names.size() + ", such as " + names.getFirst()
                            + advice));
        }
    }

    private static void addByLogs(List<ChangedPartition> changed, ClusterImage image, List<Event> events) {
        List<ChangedPartition> elected = changed.stream()
                .filter(partition -> ClusterHealth.isByLogs(partition, image))
                .toList();
        if (!elected.isEmpty()) {
            ChangedPartition first = elected.getFirst();
            events.add(new Event(
                    Level.INFO,
                    "Partitions whose logs were compared to elect a leader: " + elected.size() + ", such as "
                            + first.name() + ", whose best log is on broker "
                            + first.after().leader()));
        }
    }

    /** Leaves out partitions with a single replica: after each crash, it returns by an unclean election. */
    private static void addUnclean(List<ChangedPartition> changed, List<Event> events) {
        List<String> names = changed.stream()
                .filter(partition -> partition.after().replicas().size() > 1 && ClusterHealth.isUnclean(partition))
                .map(ChangedPartition::name)
                .toList();
        if (!names.isEmpty()) {
            events.add(new Event(
                    Level.WARN,
                    "Partitions whose new leader may lack committed records (unclean election): " + names.size()
                            + (names.size() > NAMES_MAX ? ", such as " : ", namely ")
                            + String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)))));
        }
    }
}

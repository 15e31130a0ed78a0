package io.ottla.controller.driver;

import io.ottla.controller.decide.DeleteTopics;
import io.ottla.controller.decide.Reach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Takes a {@link WideCluster} through all events, and notes the controllers' work and the faults of each. */
final class WideEvents {
    static final String LINK_BREAKS = "a link between two zones breaks";

    final Map<String, Long> work = new LinkedHashMap<>();
    final List<String> faults = new ArrayList<>();

    private final WideCluster cluster;
    private final LightLeaders leaders;

    @FunctionalInterface
    private interface Event {
        void run() throws IOException;
    }

    /** @param untouched the number of further partitions, on brokers that never stop */
    WideEvents(int brokers, int partitions, int untouched, double recordMs) throws IOException {
        cluster = new WideCluster(brokers, recordMs);
        leaders = new LightLeaders(cluster);
        cluster.createTopics("untouched-", untouched, cluster.bystanders);
        cluster.runFor(1_000);
        note("topics are created", () -> cluster.createTopics("topic-", partitions, cluster.brokers));
    }

    WideEvents ofOneBroker() throws IOException {
        leaveAndReturn("a broker", cluster.brokers.subList(0, 1));
        note("a rolling restart reaches a broker", () -> restart(cluster.brokers.subList(0, 1)));
        return this;
    }

    WideEvents all() throws IOException {
        ofOneBroker();
        leaveAndReturn("a zone", cluster.zone(1));
        note("a rolling restart reaches a zone", () -> restart(cluster.zone(0)));
        note("the controller fails over", () -> {
            cluster.endController();
            cluster.resumeController();
            cluster.runFor(3_000);
        });
        note("the controller ends during the loss of a zone", () -> failOver(cluster.zone(2)));
        note("the zone returns to the new controller", () -> comeBack(cluster.zone(2)));
        note(LINK_BREAKS, () -> {
            breakLink();
            settle();
        });
        note("the link stays broken", () -> cluster.runFor(5_000));
        note("a topic is created across the broken link", () -> {
            cluster.createTopics("late-", 10, cluster.bystanders);
            settle();
        });
        note(
                "topics are deleted",
                () -> cluster.call(cluster.image().topics().byName().keySet().stream()
                        .filter(name -> name.startsWith("topic-"))
                        .limit(10_000)
                        .map(name -> new DeleteTopics(List.of(new DeleteTopics.ByName(name))))
                        .toList()));
        return this;
    }

    long turnRecordsMax() {
        return cluster.turnRecordsMax();
    }

    private void note(String name, Event event) throws IOException {
        long before = cluster.work();
        event.run();
        cluster.runFor(1_000);
        work.put(name, cluster.work() - before);
        cluster.faults.forEach(fault -> faults.add(name + ": " + fault));
        cluster.faults.clear();
    }

    private void leaveAndReturn(String name, List<LightBroker> some) throws IOException {
        note(name + " ends", () -> {
            some.forEach(LightBroker::end);
            cluster.runUntil(() -> cluster.areFenced(some));
            leaders.updateNotes();
        });
        note(name + " starts again", () -> comeBack(some));
        note(name + " is cut off", () -> {
            some.forEach(broker -> broker.state = LightBroker.State.CUT_OFF);
            cluster.runUntil(() -> cluster.areFenced(some));
            leaders.updateNotes();
        });
        note(name + " is reached again", () -> comeBack(some));
    }

    /** Includes a periodic election of the preferred leaders. */
    private void comeBack(List<LightBroker> some) throws IOException {
        some.forEach(LightBroker::comeBack);
        cluster.runUntil(() -> cluster.areActive(some));
        leaders.catchUp();
        cluster.runFor(6_000);
    }

    private void restart(List<LightBroker> some) throws IOException {
        some.forEach(broker -> broker.state = LightBroker.State.SHUTS_DOWN);
        cluster.runUntil(() -> some.stream().allMatch(broker -> broker.state == LightBroker.State.STOPPED));
        comeBack(some);
    }

    /** Ends the controller as soon as it has committed its first decisions about the zone. */
    private void failOver(List<LightBroker> zone) throws IOException {
        long before = cluster.leaderChanges;
        zone.forEach(LightBroker::end);
        cluster.runUntil(() -> cluster.leaderChanges > before);
        cluster.endController();
        cluster.runUntil(() -> cluster.areFenced(zone));
    }

    /** Waits until no partition has changed for a while. */
    private void settle() throws IOException {
        long before;
        do {
            before = cluster.changes;
            cluster.runFor(6_000);
        } while (cluster.changes > before);
    }

    private void breakLink() {
        List<LightBroker> all = new ArrayList<>(cluster.brokers);
        all.addAll(cluster.bystanders);
        for (LightBroker broker : all) {
            Map<Integer, Long> unreached = new TreeMap<>();
            all.stream()
                    .filter(other -> broker.zone() + other.zone() == 1)
                    .forEach(other -> unreached.put(other.id, other.epoch.orElseThrow()));
            broker.reach = new Reach(unreached, Set.of());
        }
    }
}

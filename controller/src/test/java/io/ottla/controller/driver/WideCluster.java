package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Three whole controllers and many {@link LightBroker}s in three zones, in virtual time. It notes as a fault each
 * election of a controller, each fence of a running broker, and each partition that needlessly passes to a lost broker.
 */
final class WideCluster {
    private static final int FIRST_BROKER = 102;
    private static final int TOPIC_PARTITIONS = 5;
    private static final long TICK_MS = 10;
    private static final long WAIT_MAX_MS = 120_000;

    /** The brokers that events may stop. */
    final List<LightBroker> brokers = new ArrayList<>();
    /** Three more brokers, one in each zone, which share no partition with the others and never stop. */
    final List<LightBroker> bystanders = new ArrayList<>();

    final Set<String> faults = new TreeSet<>();
    long leaderChanges;
    /** The number of changes of partitions. */
    long changes;

    private final List<SlowController> controllers = new ArrayList<>();
    private final Map<Integer, LightBroker> byId = new TreeMap<>();
    private final Random random = new Random(1);
    private final double recordMs;
    private SlowController active;
    private int epoch;
    private int unanswered;
    private long nowMs = 1_700_000_000_000L;

    /** @param recordMs the time that a controller needs for a record */
    WideCluster(int brokerCount, double recordMs) throws IOException {
        this.recordMs = recordMs;
        for (int id = 1; id <= SlowController.VOTERS; id++) {
            SlowController controller = new SlowController(id, this);
            controllers.add(controller);
            controller.loop.addListener((before, after, delta) -> {
                if (controller.isActive()) {
                    check(before, after, delta);
                }
            });
        }
        for (int index = 0; index < brokerCount + 3; index++) {
            LightBroker broker = new LightBroker(FIRST_BROKER + index, this);
            (index < brokerCount ? brokers : bystanders).add(broker);
            byId.put(broker.id, broker);
        }
        runUntil(() -> active != null && areActive(List.copyOf(byId.values())));
        faults.clear();
    }

    private void check(ClusterImage before, ClusterImage after, ImageDelta delta) {
        for (int id : delta.brokers()) {
            if (before.nodes().isActive(id)
                    && !after.nodes().isActive(id)
                    && byId.get(id).state == LightBroker.State.RUNS) {
                faults.add("a running broker is fenced");
            }
        }
        for (ImageDelta.ChangedPartition partition : delta.changedPartitions()) {
            changes++;
            if (partition.after().leader() != partition.before().leader()) {
                leaderChanges++;
                if (partition.after().hasLeader()
                        && byId.get(partition.after().leader()).isLost()
                        && !partition.before().isr().filter(this::runs).isEmpty()) {
                    faults.add("a lost broker gets a partition that a running broker could lead");
                }
            }
        }
    }

    private boolean runs(int brokerId) {
        return byId.get(brokerId).state == LightBroker.State.RUNS;
    }

    long nowMs() {
        return nowMs;
    }

    SlowController controller(int id) {
        return controllers.get(id - 1);
    }

    ClusterImage image() {
        return active.loop.image();
    }

    long work() {
        return controllers.stream().mapToLong(controller -> controller.work).sum();
    }

    long turnRecordsMax() {
        return controllers.stream()
                .mapToLong(controller -> controller.turnRecordsMax)
                .max()
                .orElseThrow();
    }

    List<LightBroker> zone(int zone) {
        return brokers.stream().filter(broker -> broker.zone() == zone).toList();
    }

    boolean areActive(List<LightBroker> some) {
        return some.stream().allMatch(broker -> image().nodes().isActive(broker.id));
    }

    boolean areFenced(List<LightBroker> some) {
        return some.stream()
                .allMatch(broker -> image().nodes().broker(broker.id).fenced());
    }

    /** Ends the active controller, and waits until the next one has published what the first has decided. */
    void endController() throws IOException {
        active.isUp = false;
        runUntil(() -> active.isUp && image().applied().epoch() == epoch);
    }

    /** Lets the ended controller go on, as after a long pause. */
    void resumeController() {
        controllers.forEach(controller -> controller.isUp = true);
    }

    <R> void submit(Command<R> command, Consumer<R> done, Runnable refused) {
        SlowController receiver = active;
        receiver.loop.submit(command, new CommandReply<>() {
            @Override
            public void done(R reply) {
                receiver.later(() -> done.accept(reply));
            }

            @Override
            public void refused(ApiError error) {
                receiver.later(refused);
            }
        });
    }

    /** Submits all commands at once, and waits for their responses. */
    void call(List<? extends Command<?>> commands) throws IOException {
        unanswered = commands.size();
        for (Command<?> command : commands) {
            submit(command, reply -> unanswered--, () -> {
                unanswered--;
                faults.add("a command is refused");
            });
        }
        runUntil(() -> unanswered == 0);
    }

    /** Creates small topics whose replicas ignore the zones, so that some partitions lie in a single zone. */
    void createTopics(String prefix, int partitions, List<LightBroker> on) throws IOException {
        List<CreateTopics> commands = new ArrayList<>();
        for (int topic = 0; topic < partitions / TOPIC_PARTITIONS; topic++) {
            List<CreateTopics.Assignment> assignments = new ArrayList<>();
            for (int id = 0; id < TOPIC_PARTITIONS; id++) {
                assignments.add(new CreateTopics.Assignment(
                        id,
                        random.ints(0, on.size())
                                .distinct()
                                .limit(3)
                                .mapToObj(at -> on.get(at).id)
                                .toList()));
            }
            commands.add(new CreateTopics(
                    List.of(new CreateTopics.NewTopic(prefix + topic, -1, (short) -1, assignments, Map.of())), false));
        }
        // The controller's queue has a limit.
        for (int from = 0; from < commands.size(); from += 10_000) {
            call(commands.subList(from, Math.min(commands.size(), from + 10_000)));
        }
    }

    void runFor(long durationMs) throws IOException {
        long endMs = nowMs + durationMs;
        runUntil(() -> nowMs >= endMs);
    }

    void runUntil(BooleanSupplier condition) throws IOException {
        for (long endMs = nowMs + WAIT_MAX_MS; !condition.getAsBoolean(); nowMs += TICK_MS) {
            assertThat(nowMs)
                    .as("the time of a wait, with the faults %s", faults)
                    .isLessThan(endMs);
            for (SlowController controller : controllers) {
                controller.run(recordMs);
                if (controller.isActive() && controller.loop.quorum().leaderEpoch() > epoch) {
                    follow(controller);
                }
            }
            if (active != null) {
                byId.values().forEach(LightBroker::run);
            }
        }
    }

    private void follow(SlowController elected) {
        if (active != null && active.isUp) {
            faults.add("a running controller is replaced");
        }
        active = elected;
        epoch = elected.loop.quorum().leaderEpoch();
        byId.values().forEach(LightBroker::controllerChanged);
    }
}

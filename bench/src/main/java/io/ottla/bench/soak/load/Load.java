package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.HttpsPort;
import io.ottla.bench.soak.cluster.SecondSite;
import io.ottla.bench.soak.history.Event;
import io.ottla.bench.soak.history.Event.Drained;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** The running applications. For use by one thread. */
public final class Load implements AutoCloseable {
    private static final String LAST_CLIENT = "last";

    private final Stage stage;
    private final List<Application> applications;

    /** Creates the topics, and starts the applications. */
    public Load(
            Stage stage, List<HttpsPort> registries, List<HttpsPort> restProxies, SecondSite secondSite, long seed) {
        this.stage = stage;
        applications = Workloads.on(stage, registries, restProxies, secondSite);
        SplittableRandom random = new SplittableRandom(seed);
        applications.forEach(application -> application.start(stage, random.split()));
    }

    /** The names of the applications without progress since a time of {@link System#nanoTime}. */
    public List<String> idleSince(long nanos) {
        return applications.stream()
                .filter(application -> !application.hasProgressedSince(nanos))
                .map(Application::name)
                .toList();
    }

    /**
     * Ends the writers, lets the groups catch up, reads all logs to their ends, and lets the workloads finish.
     *
     * @throws IllegalStateException if a step takes minutes
     */
    public void drain() {
        end(application -> !(application.workload() instanceof Follower));
        Map<TopicPartition, Long> last = writeLastRecords();
        for (Application application : applications) {
            if (application.workload() instanceof Follower follower) {
                stage.insist("the group of " + application.name() + " to catch up", () -> hasPassed(follower, last));
            }
        }
        end(application -> true);
        new Auditor(stage).sweepFinally(LAST_CLIENT);
        stage.note(new Drained());
        applications.forEach(application -> application.workload().finish());
    }

    private void end(Predicate<Application> which) {
        List<Application> ending = applications.stream().filter(which).toList();
        ending.forEach(Application::end);
        ending.forEach(application -> stage.insist(application.name() + " to end", application::hasEnded));
    }

    /** A group that has passed these records is done. The end of a log is no such sign, since it may be a marker. */
    private Map<TopicPartition, Long> writeLastRecords() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try (Sender sender = new Sender(stage, LAST_CLIENT, Map.of())) {
            for (TopicPartition log : Topic.WRITTEN) {
                stage.insist("the last record of " + log, () -> {
                    offsets.put(log, sender.send(log).get());
                    return true;
                });
            }
        }
        return offsets;
    }

    private static boolean hasPassed(Follower follower, Map<TopicPartition, Long> last)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, Long> offsets = follower.offsets();
        return follower.sources().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(log -> offsets.getOrDefault(log, Event.NONE) > last.get(log));
    }

    @Override
    public void close() {
        applications.forEach(Application::abandon);
        stage.noteCounts();
    }
}

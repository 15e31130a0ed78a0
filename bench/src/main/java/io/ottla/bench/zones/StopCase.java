package io.ottla.bench.zones;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * Compares how long writes pause when a broker with many partitions stops cleanly, and when it is killed. Both times,
 * each partition has a record that is not flushed yet. The timed producer writes only to a few topics, so that its own
 * metadata stays small.
 */
record StopCase(Brokers brokers, Topics topics, NumberedWrites writes, Steps steps) {
    private static final Duration STEADY = Duration.ofSeconds(5);

    /** The other brokers go on flushing for a while after the process has ended. */
    private static final Duration AFTERMATH = Duration.ofSeconds(15);

    void run(int recordsPerSecond) throws IOException, ExecutionException, InterruptedException {
        steps.createTopics();
        steps.run("write to the timed partitions", writes::writeToAll);
        writes.begin(recordsPerSecond);
        // The active controller stays, so no step needs an election.
        int id = topics.quorum().leaderId() == 3 ? 2 : 3;
        Duration atStop = longestPauseAt("stop a broker cleanly", () -> brokers.stop(List.of(id)));
        steps.run("start it, until it leads again", () -> {
            brokers.start(List.of(id));
            topics.awaitInSync();
            topics.electPreferredLeaders();
        });
        Duration atKill = longestPauseAt("kill it", () -> brokers.kill(id));
        steps.readBack();
        steps.goal(
                "writes pause no longer at a stop than at a kill",
                atStop.compareTo(atKill) <= 0,
                atStop.toMillis() + " ms at the stop, " + atKill.toMillis() + " ms at the kill");
    }

    private Duration longestPauseAt(String name, Steps.Step departure)
            throws IOException, ExecutionException, InterruptedException {
        steps.run("write to each other partition", () -> {
            try (var everywhere = new NumberedWrites(brokers.connection(), topics.unsampled())) {
                everywhere.writeToAll();
            }
            topics.awaitInSync();
        });
        steps.run("only write", () -> Thread.sleep(STEADY));
        Duration during = steps.run(name + ", until its process has ended", departure);
        Duration after = steps.run("go on writing", () -> Thread.sleep(AFTERMATH));
        return Collections.max(List.of(during, after));
    }
}

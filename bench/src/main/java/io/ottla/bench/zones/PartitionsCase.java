package io.ottla.bench.zones;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Takes many partitions through the kill and the restart of a broker, and deletes them. */
record PartitionsCase(Brokers brokers, Topics topics, NumberedWrites writes, Steps steps) {
    private static final Duration STEADY = Duration.ofSeconds(20);

    void run(int recordsPerSecond) throws IOException, ExecutionException, InterruptedException {
        steps.setUp(recordsPerSecond);
        steps.run("only write", () -> Thread.sleep(STEADY));
        // The active controller stays, so no step needs an election.
        int id = topics.quorum().leaderId() == 3 ? 2 : 3;
        steps.run("kill a broker, until all partitions have leaders", () -> {
            brokers.kill(id);
            awaitLeadersWithout(id);
        });
        steps.run("start it, until it is in sync", () -> bringBack(id));
        steps.run("stop it cleanly", () -> {
            brokers.stop(List.of(id));
            awaitLeadersWithout(id);
        });
        steps.run("start it again, until it is in sync", () -> bringBack(id));
        steps.readBack();
        steps.run("delete the topics, until the brokers have dropped them", () -> {
            topics.delete();
            brokers.awaitLogs(0);
        });
    }

    private void awaitLeadersWithout(int id) throws InterruptedException {
        topics.awaitAll(
                "leaders and in-sync replicas without broker " + id,
                one -> one.leader() != null && one.isr().stream().noneMatch(node -> node.id() == id));
    }

    private void bringBack(int id) throws InterruptedException {
        brokers.start(List.of(id));
        topics.awaitInSync();
    }
}

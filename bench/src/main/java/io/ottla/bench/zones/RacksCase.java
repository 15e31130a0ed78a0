package io.ottla.bench.zones;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartitionInfo;

/** Brings a cluster without racks into three zones, restarts it and shrinks it, by the commands of docs/cluster.md. */
record RacksCase(Brokers brokers, Topics topics, NumberedWrites writes, Steps steps) {
    private static final List<String> RACKS = List.of("a", "b", "c");

    void run(int recordsPerSecond) throws IOException, ExecutionException, InterruptedException {
        steps.setUp(recordsPerSecond);
        steps.run("set the racks in a rolling restart", this::setRacks);
        checkWarning("before the balance");
        steps.run("`balance --apply`", () -> brokers.run("balance --apply --throttle 50MB"));
        checkSpread("after the balance");
        checkWarning("after the balance");
        steps.run("restart zone by zone", this::restartZones);
        List<Integer> leaving =
                RACKS.stream().map(rack -> brokersIn(rack).getLast()).toList();
        String ids = leaving.stream().map(String::valueOf).collect(Collectors.joining(","));
        steps.run("`drain " + ids + " --apply`", () -> brokers.run("drain " + ids + " --apply --throttle 50MB"));
        steps.run("stop and unregister these brokers", () -> remove(leaving));
        checkSpread("after the drain");
        steps.readBack();
    }

    private void setRacks() throws IOException, InterruptedException {
        for (int id : brokers.ids()) {
            brokers.run("status --may-stop " + id + " --wait");
            brokers.stop(List.of(id));
            brokers.setRack(id, rackOf(id));
            brokers.start(List.of(id));
        }
        topics.awaitInSync();
    }

    private void restartZones() throws IOException, InterruptedException {
        for (String rack : RACKS) {
            brokers.run("status --may-stop-rack " + rack + " --wait");
            brokers.stop(brokersIn(rack));
            brokers.start(brokersIn(rack));
        }
        topics.awaitInSync();
    }

    private void remove(List<Integer> ids) throws ExecutionException, InterruptedException {
        brokers.stop(ids);
        for (int id : ids) {
            topics.unregister(id);
        }
        topics.awaitInSync();
    }

    private void checkSpread(String when) throws ExecutionException, InterruptedException {
        long crowded = topics.countOthers(this::spansAllRacks);
        steps.goal("each partition spans three zones " + when, crowded == 0, crowded + " do not");
    }

    private void checkWarning(String when) throws IOException, ExecutionException, InterruptedException {
        long crowded = topics.countOthers(this::spansAllRacks);
        boolean warns = brokers.ask("status").text().contains("replicas-share-rack");
        steps.goal(
                "status tells if replicas share a rack " + when,
                warns == (crowded > 0),
                "they do in " + crowded + " partitions");
    }

    private boolean spansAllRacks(TopicPartitionInfo partition) {
        return partition.replicas().stream()
                .map(node -> rackOf(node.id()))
                .sorted()
                .toList()
                .equals(RACKS);
    }

    /** Each zone has a controller. The other brokers lie there in blocks, since neighbours tend to share partitions. */
    private String rackOf(int id) {
        int zones = RACKS.size();
        return RACKS.get(
                id <= zones ? id - 1 : (id - 1 - zones) * zones / (brokers.ids().size() - zones));
    }

    private List<Integer> brokersIn(String rack) {
        return brokers.ids().stream().filter(id -> rackOf(id).equals(rack)).toList();
    }
}

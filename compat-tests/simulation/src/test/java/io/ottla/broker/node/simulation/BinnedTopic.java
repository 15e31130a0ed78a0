package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.bin.undelete.Bins;
import io.ottla.broker.bin.undelete.Entry;
import io.ottla.broker.bin.undelete.Plan;
import io.ottla.broker.bin.undelete.Undelete;
import io.ottla.broker.bin.undelete.Wish;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.RecordDeletions;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.log.BinnedSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A cluster with a topic that has transactions and two groups, and a model of what that topic holds. */
final class BinnedTopic implements AutoCloseable {
    static final String NAME = "binned";
    static final int PARTITIONS = 2;
    static final Map<String, String> SETTINGS = Map.of("internal.segment.bytes", "1500", "max.message.bytes", "1400");
    private static final List<String> GROUPS = List.of("billing", "shipping");

    final SimulatedCluster cluster;
    private final RandomGenerator random;
    private final boolean raisesEpoch;
    private final List<SortedMap<Long, String>> committed = List.of(new TreeMap<>(), new TreeMap<>());
    private final Map<String, Map<Integer, Long>> offsets = new TreeMap<>();
    private int written;

    interface Script<R> {
        R run(BinClient client) throws IOException, InterruptedException;
    }

    /** A transaction with a record in each partition. */
    record Open(BinClient.Producer producer, List<Long> offsets, String value) {}

    BinnedTopic(ClusterPlan plan, RandomGenerator random) {
        this.random = random;
        raisesEpoch = random.nextBoolean();
        cluster = new SimulatedCluster(plan, random);
        cluster.start();
        create("__consumer_offsets", 1, Map.of("cleanup.policy", "compact"));
        create("__transaction_state", 1, Map.of("cleanup.policy", "compact"));
        create(NAME, PARTITIONS, SETTINGS);
    }

    /** Three nodes with Ottla's defaults. */
    BinnedTopic(long seed, String settings) {
        this(new ClusterPlan(Pace.HURRIED, 3, 2, Set.of(), _ -> settings), new SplittableRandom(seed));
    }

    void create(String name, int partitions, Map<String, String> settings) {
        cluster.runUntil(name + " exists", 60_000, () -> {
            cluster.operator()
                    .createTopic(name, partitions, Math.min(3, cluster.plan().nodes()), settings);
            cluster.run(20);
            return topic(name) != null;
        });
    }

    TopicImage topic(String name) {
        return cluster.metadata().image().topics().topic(name);
    }

    void delete(String name) {
        cluster.runUntil("the topic is deleted", 60_000, () -> {
            cluster.operator().deleteTopic(name);
            cluster.run(500);
            return topic(name) == null;
        });
    }

    /** Starts a script, which runs while the cluster's time passes. Its result or its exception goes into the list. */
    <R> SimulatedCommand begin(Script<R> script, List<Object> result) {
        SimulatedCommand started = new SimulatedCommand(cluster, (command, out) -> {
            try {
                result.add(script.run(new BinClient(command, raisesEpoch)));
            } catch (IOException | AssertionError failure) {
                result.add(failure);
            }
        });
        started.hurry();
        started.knowAllBrokers();
        return started;
    }

    @SuppressWarnings("unchecked")
    <R> R run(Script<R> script) {
        List<Object> result = new ArrayList<>();
        SimulatedCommand command = begin(script, result);
        cluster.runUntil("the script ends", 200_000, command::isOver);
        if (result.getFirst() instanceof Throwable failure) {
            throw new AssertionError(failure.getMessage(), failure);
        }
        return (R) result.getFirst();
    }

    /** Writes plain records and transactions, of which some abort. Then the groups commit. */
    void fill(int rounds) {
        for (int round = 0; round < rounds; round++) {
            if (random.nextInt(4) == 0) {
                end(beginTransaction(), random.nextBoolean());
            } else {
                int partition = random.nextInt(PARTITIONS);
                String value = nextValue();
                committed
                        .get(partition)
                        .put(run(client -> client.write(NAME, partition, value, Optional.empty())), value);
            }
        }
        for (String group : GROUPS) {
            for (int partition = 0; partition < PARTITIONS; partition++) {
                int index = partition;
                long offset = committed.get(index).isEmpty()
                        ? 0
                        : random.nextLong(committed.get(index).lastKey() + 1);
                run(client -> {
                    client.commit(group, NAME, index, offset);
                    return offset;
                });
                offsets.computeIfAbsent(group, _ -> new TreeMap<>()).put(index, offset);
            }
        }
    }

    private String nextValue() {
        return written++ + "-".repeat(200);
    }

    Open beginTransaction() {
        String value = nextValue();
        return run(client -> {
            var producer = client.startProducer("producer-" + written);
            List<Long> places = new ArrayList<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                places.add(client.write(NAME, partition, value, Optional.of(producer)));
            }
            return new Open(producer, places, value);
        });
    }

    /** Begins a transaction that commits an offset of the first group in partition 0. Returns the step that ends it. */
    Runnable beginOffsetCommit(long offset, boolean commits) {
        BinClient.Producer producer = run(client -> {
            var started = client.startProducer("consumer-" + written++);
            client.commitIn(started, GROUPS.getFirst(), NAME, offset);
            return started;
        });
        return () -> {
            run(client -> {
                client.end(producer, commits);
                return true;
            });
            if (commits) {
                offsets.get(GROUPS.getFirst()).put(0, offset);
            }
        };
    }

    void end(Open open, boolean commits) {
        run(client -> {
            client.end(open.producer(), commits);
            return true;
        });
        for (int partition = 0; commits && partition < PARTITIONS; partition++) {
            committed.get(partition).put(open.offsets().get(partition), open.value());
        }
    }

    long offset(int partition, long timestamp) {
        return offset(NAME, partition, timestamp);
    }

    long offset(String name, int partition, long timestamp) {
        return run(client -> client.offset(name, partition, timestamp));
    }

    Script<Boolean> deletionBefore(String name, int partition, long offset) {
        return client -> client.insist(() -> {
            LedPartition log = client.led(name, partition);
            var replies = RecordDeletions.before(
                    client.command(), LedPartition.byLeader(List.of(log)), Map.of(log.partition(), offset), 500);
            replies.get(log.partition()).orThrow(Reply::reason);
            return true;
        });
    }

    /** Takes records out of the model, since nothing may bring them back. */
    void forgetBefore(int partition, long offset) {
        committed.get(partition).headMap(offset).clear();
    }

    List<Entry> entries() {
        return run(client ->
                client.insist(() -> Bins.of(client.command()).required().entries()));
    }

    Undelete undeleteOf(BinClient client) {
        return new Undelete(client.command(), client.command(), random, 20_000);
    }

    Plan plan() {
        return run(client -> undeleteOf(client).plan(Wish.of(NAME)));
    }

    /** Returns the new topic's name. Refuses to lose records. */
    Script<String> undeletion() {
        return client -> {
            Plan plan = undeleteOf(client).plan(Wish.of(NAME));
            if (!plan.remarks().losses().isEmpty()) {
                throw new IOException(plan.remarks().losses().toString());
            }
            assertThat(undeleteOf(client).run(plan)).as("the notes").isEmpty();
            return plan.name();
        };
    }

    /**
     * Checks that a topic has all committed records before these offsets, and no others, and that the groups are where they were.
     *
     * @param ends by partition
     */
    void check(String name, List<Long> ends) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            int index = partition;
            SortedMap<Long, String> found = run(client -> client.readCommitted(name, index));
            assertThat(found.keySet())
                    .as("the offsets in %s-%d", name, index)
                    .isEqualTo(committed.get(index).headMap(ends.get(index)).keySet());
            assertThat(found).isEqualTo(committed.get(index).headMap(ends.get(index)));
        }
        for (String group : GROUPS) {
            Map<Integer, Long> expected = new TreeMap<>(offsets.get(group));
            expected.replaceAll((partition, offset) -> Math.min(offset, ends.get(partition)));
            Map<Integer, Long> found = run(client -> client.committed(group, name));
            assertThat(found).as("the offsets of " + group).isEqualTo(expected);
        }
        assertThat(cluster.metadata().image().configs().ofTopic(name)).containsAllEntriesOf(SETTINGS);
    }

    void checkWhole(String name) {
        check(name, List.of(Long.MAX_VALUE, Long.MAX_VALUE));
    }

    /** Starts all nodes, and waits until each replica of the topic, if there is one, is in sync. */
    void heal(String name) {
        cluster.runUntil("all nodes serve, in sync", 120_000, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return cluster.running().stream()
                                    .filter(SimulatedProcess::isServing)
                                    .count()
                            == cluster.plan().nodes()
                    && (topic(name) == null
                            || topic(name).partitions().values().stream()
                                    .allMatch(each ->
                                            each.isr().size() == each.replicas().size()));
        });
    }

    /** The files on all nodes that have records of the topic, and belong to no open log. */
    List<Path> binnedFiles() {
        List<Path> found = new ArrayList<>();
        try {
            for (SimulatedHost host : cluster.hosts()) {
                for (Path dir : cluster.plan().logDirs()) {
                    for (String folder : host.disk().bare().list(dir)) {
                        for (String file : folder.startsWith(NAME)
                                ? host.disk().bare().list(dir.resolve(folder))
                                : List.<String>of()) {
                            if (BinnedSegment.parse(file)
                                            .filter(binned -> !binned.isTrace())
                                            .isPresent()
                                    || (folder.endsWith("-delete") && file.endsWith(".log"))) {
                                found.add(dir.resolve(folder).resolve(file));
                            }
                        }
                    }
                }
            }
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
        return found;
    }

    @Override
    public void close() {
        cluster.close();
    }
}

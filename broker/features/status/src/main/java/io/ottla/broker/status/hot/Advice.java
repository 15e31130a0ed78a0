package io.ottla.broker.status.hot;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Says what helps against the causes that were seen. */
final class Advice {
    /** A key with this share of its partition counts as the cause. */
    private static final double LARGE_KEY = 0.25;

    private static final double LARGE_CLIENT = 0.5;

    /** A partition is hot by its bytes if its records are this many times as large as those of the topic. */
    private static final double LARGE_RECORDS = 1.2;

    /** Among fewer records, any key has a large share. */
    private static final int RECORDS_MIN = 10;

    private static final String COMPOUND_KEY = "A compound key spreads a large key, which more partitions cannot: add a"
            + " field, as in customer+order. Records keep their order within each new key.";
    private static final String SALTING = "Salting spreads it without such a field: append a random number, such as 0"
            + " to 7, to this key alone. Its records lose their order, and consumers merge the parts.";
    private static final String NO_KEY =
            "With no key, producers spread records evenly. Choose this if you need neither order nor compaction.";
    private static final String COMPACTED = "The topic is compacted, so each new key keeps a value of its own. If only"
            + " the latest value matters, send it less often.";
    private static final String EMPTY_KEY =
            "An empty key is hashed like any other. If the producer means no key, let it send null.";
    private static final String KEYLESS = "Records without a key gather in one partition. Check if the producer names"
            + " the partition. If the hot partition changes from run to run, it only fills one batch after the other.";
    private static final String MANY_KEYS = "Many keys share a hot partition. Check if the producer names the partition"
            + " or has its own partitioner. Otherwise more partitions help, but they move keys to other partitions.";
    private static final String ONE_PARTITION =
            "The topic has one partition. If its broker or its consumer cannot keep up, add partitions first.";

    private Advice() {}

    static List<String> of(List<HotReport.Partition> partitions, int partitionCount, boolean isCompacted) {
        if (partitionCount == 1) {
            List<String> forKey = forLargeKey(partitions.getFirst(), isCompacted);
            return forKey.isEmpty()
                    ? forKey
                    : Stream.concat(Stream.of(ONE_PARTITION), forKey.stream()).toList();
        }
        List<HotReport.Partition> hot =
                partitions.stream().filter(HotReport.Partition::isHot).toList();
        return Stream.concat(
                        hot.stream().flatMap(partition -> forKeys(partition, isCompacted).stream()),
                        hot.stream().flatMap(Advice::forClients))
                .distinct()
                .toList();
    }

    private static List<String> forKeys(HotReport.Partition partition, boolean isCompacted) {
        return largeKey(partition)
                .map(key -> key.equals(SampledKey.NONE_TEXT) ? List.of(KEYLESS) : forLargeKey(partition, isCompacted))
                .orElse(partition.sampledRecords() < RECORDS_MIN ? List.of() : List.of(MANY_KEYS));
    }

    private static List<String> forLargeKey(HotReport.Partition partition, boolean isCompacted) {
        String key = largeKey(partition).orElse(SampledKey.NONE_TEXT);
        if (key.equals(SampledKey.NONE_TEXT)) {
            return List.of();
        }
        if (isCompacted) {
            return List.of(COMPOUND_KEY, COMPACTED);
        }
        return key.equals(SampledKey.EMPTY_TEXT) ? List.of(EMPTY_KEY) : List.of(COMPOUND_KEY, SALTING, NO_KEY);
    }

    private static Optional<String> largeKey(HotReport.Partition partition) {
        return partition.keys().stream()
                .findFirst()
                .filter(key -> partition.sampledRecords() >= RECORDS_MIN
                        && key.ofPartition().larger() >= LARGE_KEY)
                .map(HotReport.Key::text);
    }

    private static Stream<String> forClients(HotReport.Partition partition) {
        boolean hasLargeRecords = partition.ofTopic().bytes()
                > LARGE_RECORDS * partition.ofTopic().records();
        ToDoubleFunction<Share> measure = hasLargeRecords ? Share::bytes : Share::records;
        return partition.clients().stream()
                .filter(client -> measure.applyAsDouble(client.ofPartition()) > LARGE_CLIENT)
                .map(client ->
                        "A quota protects the other clients, but spreads nothing: set producer_byte_rate for the client \""
                                + client.clientId() + "\" of the user \"" + client.user()
                                + "\", with 'ottla configs'.");
    }
}

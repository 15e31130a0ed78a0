package io.ottla.tools.write;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.encode.Doubts;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Finds the partitions that have a tombstone's key besides the key's home, which is the partition by its hash.
 * Compaction works within a partition, so the key would keep its value there. The topic is read once, at the first
 * tombstone.
 */
final class Tombstones {
    private final ToIntFunction<byte[]> homes;
    private final Consumer<String> warnings;
    private final KeyFilter atHome = new KeyFilter();
    private final KeyFilter strays = new KeyFilter();
    private final boolean isSearched;
    private long withStrays;
    private long unknown;

    /** @param homes returns a key's home, or -1 if that is unknown */
    Tombstones(
            TopicKeys topic,
            int partitionCount,
            ToIntFunction<byte[]> homes,
            Doubts doubts,
            Consumer<String> warnings) {
        this.homes = homes;
        this.warnings = warnings;
        isSearched = topic.forEach((key, partition) ->
                (partition == homes.applyAsInt(key) ? atHome : strays).add(Partitioner.fingerprintOf(key), partition));
        if (!isSearched && partitionCount > 1) {
            doubts.raise("a key may keep its value in another partition, since the topic cannot be searched ("
                    + topic.problem() + "). With --no-lookup, a tombstone goes only to the partition of its hash");
        }
    }

    List<Integer> furtherPartitionsOf(byte[] key, int partitionCount) {
        long hash = Partitioner.fingerprintOf(key);
        int home = homes.applyAsInt(key);
        List<Integer> further = IntStream.range(0, partitionCount)
                .filter(partition -> partition != home && strays.mayHave(hash, partition))
                .boxed()
                .toList();
        withStrays += further.isEmpty() ? 0 : 1;
        unknown += isSearched && further.isEmpty() && !atHome.mayHave(hash, home) ? 1 : 0;
        return further;
    }

    /** @param expectsKeys true if each key is meant to be in the topic. An unknown key is then probably mistyped */
    void report(boolean expectsKeys) {
        if (withStrays > 0) {
            warnings.accept("keys with records outside the partition of their hash, which get a tombstone there too: "
                    + withStrays);
        }
        if (expectsKeys && unknown > 0) {
            warnings.accept("keys that the topic does not have, so that their tombstones delete nothing: " + unknown);
        }
    }
}

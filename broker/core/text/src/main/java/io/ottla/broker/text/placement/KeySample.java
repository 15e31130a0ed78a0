package io.ottla.broker.text.placement;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Some keys of a topic with their partitions, which show the topic's {@link Partitioner}. A topic does not store that
 * choice, since each producer makes its own.
 */
public final class KeySample {
    /** A partitioner is proven if keys in random partitions would fit as well less often than this. */
    private static final double CHANCE_MAX = 1e-4;

    /** A partitioner that alone fits all keys is likely if that would happen by chance less often than this. */
    private static final double LIKELY_CHANCE_MAX = 1e-2;

    /** The highest number of partitions that {@link #partitionerOfAnyCount} tries. */
    private static final int TRIED_COUNT_MAX = 256;

    // The bounds of the search for spreads.
    private static final int SPREADS_MAX = 8;
    private static final int JUDGED_KEYS_MAX = 2_000;

    /** The way in which keys were placed for a time: by a partitioner, in a topic of this many partitions. */
    public record Spread(Partitioner partitioner, int partitionCount) {
        public int partitionOf(byte[] key) {
            return partitioner.partitionOf(key, partitionCount);
        }
    }

    private record Placed(Map<Partitioner, Integer> hashes, int partition) {}

    /**
     * How well a partitioner explains the sample.
     *
     * @param strays the number of keys that are in another partition than the partitioner gives them
     */
    public record Fit(Partitioner partitioner, int keys, int strays, boolean isProven) {
        /** Tells a writer that uses this partitioner what to expect. Empty if all keys are where Java puts them. */
        public Optional<String> remark() {
            if (strays > 0) {
                return Optional.of(strays + " of " + keys + " sampled keys of the topic are in other partitions than "
                        + partitioner.title() + " gives them, as after partitions were added, or with another"
                        + " partitioner. So a key's old and new records may be in different partitions");
            }
            return partitioner == Partitioner.MURMUR2
                    ? Optional.empty()
                    : Optional.of("keys go by " + partitioner.title() + ", like those that the topic has");
        }
    }

    private final Set<Placed> placed = new HashSet<>();
    private final Map<Map<Partitioner, Integer>, Set<Integer>> partitions = new HashMap<>();

    /** Ignores a null or empty key, which librdkafka sends to any partition. */
    public void add(byte[] key, int partition) {
        if (key != null && key.length > 0) {
            Map<Partitioner, Integer> hashes = hashesOf(key);
            placed.add(new Placed(hashes, partition));
            partitions.computeIfAbsent(hashes, _ -> new HashSet<>()).add(partition);
        }
    }

    private static Map<Partitioner, Integer> hashesOf(byte[] key) {
        Map<Partitioner, Integer> hashes = new EnumMap<>(Partitioner.class);
        for (Partitioner partitioner : Partitioner.values()) {
            hashes.put(partitioner, partitioner.hashOf(key));
        }
        return hashes;
    }

    /** Empty unless the sample has the key in exactly one partition. */
    public Optional<Integer> partitionOf(byte[] key) {
        Set<Integer> found = partitions.isEmpty() ? Set.of() : partitions.getOrDefault(hashesOf(key), Set.of());
        return found.size() == 1 ? found.stream().findAny() : Optional.empty();
    }

    /**
     * Returns the partitioner for new keys. Empty if the keys speak against the usual one, but are too few or too mixed
     * to show another.
     */
    public Optional<Partitioner> likelyPartitioner(int partitionCount, Partitioner usual) {
        Fit best = bestFit(partitionCount);
        if (best.isProven()) {
            return Optional.of(best.partitioner());
        }
        List<Partitioner> fitting = Stream.of(Partitioner.values())
                .filter(partitioner -> explainsAll(partitioner, partitionCount))
                .toList();
        if (fitting.contains(usual) || (fitting.isEmpty() && explainsAsGrown(usual, partitionCount))) {
            return Optional.of(usual);
        }
        return fitting.size() == 1 && Math.pow(partitionCount, -placed.size()) < LIKELY_CHANCE_MAX
                ? Optional.of(fitting.getFirst())
                : Optional.empty();
    }

    /** Tells if the partitioner explains all keys of a topic that once had fewer partitions. */
    private boolean explainsAsGrown(Partitioner partitioner, int partitionCount) {
        return IntStream.range(1, partitionCount)
                .anyMatch(former -> placed.stream()
                        .allMatch(key ->
                                isInPlace(key, partitioner, former) || isInPlace(key, partitioner, partitionCount)));
    }

    /** Returns the fit of the partitioner that explains most keys, if that is proven, and otherwise of murmur2. */
    public Fit bestFit(int partitionCount) {
        Fit best = fitOf(Partitioner.MURMUR2, partitionCount);
        for (Partitioner partitioner : Partitioner.values()) {
            Fit fit = fitOf(partitioner, partitionCount);
            best = fit.isProven() && fit.strays() < best.strays() ? fit : best;
        }
        return best;
    }

    /** Returns the first partitioner that explains all keys. For few keys, that may be chance. */
    public Optional<Partitioner> partitionerOfAll(int partitionCount) {
        return Stream.of(Partitioner.values())
                .filter(partitioner -> explainsAll(partitioner, partitionCount))
                .findFirst();
    }

    /** Returns the partitioner that is proven by the keys, for a topic with an unknown number of partitions. */
    public Optional<Partitioner> partitionerOfAnyCount() {
        for (int count = 2; count <= TRIED_COUNT_MAX; count++) {
            for (Partitioner partitioner : Partitioner.values()) {
                if (placed.size() * Math.log(count) > -Math.log(CHANCE_MAX / Partitioner.values().length)
                        && explainsAll(partitioner, count)) {
                    return Optional.of(partitioner);
                }
            }
        }
        return partitionerOfMost();
    }

    /** For a topic that has grown, where no number of partitions explains all keys. Many tries need a stronger proof. */
    private Optional<Partitioner> partitionerOfMost() {
        Optional<Partitioner> best = Optional.empty();
        double highest = -Math.log(CHANCE_MAX / (TRIED_COUNT_MAX * Partitioner.values().length));
        for (int count = 2; count <= TRIED_COUNT_MAX; count++) {
            for (Partitioner partitioner : Partitioner.values()) {
                double surprise =
                        surpriseOf(placed.size() - fitOf(partitioner, count).strays(), placed.size(), count);
                if (surprise > highest) {
                    highest = surprise;
                    best = Optional.of(partitioner);
                }
            }
        }
        return best;
    }

    /**
     * Returns proven spreads that together explain all keys, as for a topic that has grown, or that has two kinds of
     * producers. There are none if a key stays unexplained.
     */
    public List<Spread> spreads(int partitionCount) {
        List<Spread> spreads = new ArrayList<>();
        List<Placed> rest = new ArrayList<>(placed);
        while (spreads.size() < SPREADS_MAX) {
            Optional<Spread> best = bestSpread(rest.subList(0, Math.min(rest.size(), JUDGED_KEYS_MAX)), partitionCount);
            if (best.isEmpty()) {
                break;
            }
            spreads.add(best.get());
            rest.removeIf(
                    key -> isInPlace(key, best.get().partitioner(), best.get().partitionCount()));
        }
        if (spreads.isEmpty() || rest.stream().anyMatch(key -> key.partition() > 0)) {
            return List.of();
        }
        if (!rest.isEmpty()) {
            // The keys of a time with one partition show no hash.
            spreads.add(new Spread(spreads.getFirst().partitioner(), 1));
        }
        return List.copyOf(spreads);
    }

    private static Optional<Spread> bestSpread(List<Placed> keys, int countMax) {
        Optional<Spread> best = Optional.empty();
        double highest = -Math.log(CHANCE_MAX / ((double) countMax * Partitioner.values().length));
        for (int count = countMax; count >= 2; count--) {
            for (Partitioner partitioner : Partitioner.values()) {
                int possible = 0;
                int fitting = 0;
                for (Placed key : keys) {
                    possible += key.partition() < count ? 1 : 0;
                    fitting += isInPlace(key, partitioner, count) ? 1 : 0;
                }
                double surprise = surpriseOf(fitting, possible, count);
                if (surprise > highest) {
                    highest = surprise;
                    best = Optional.of(new Spread(partitioner, count));
                }
            }
        }
        return best;
    }

    private boolean explainsAll(Partitioner partitioner, int partitionCount) {
        return placed.stream().allMatch(key -> isInPlace(key, partitioner, partitionCount));
    }

    public Fit fitOf(Partitioner partitioner, int partitionCount) {
        int fitting = (int) placed.stream()
                .filter(key -> isInPlace(key, partitioner, partitionCount))
                .count();
        boolean isProven = surpriseOf(fitting, placed.size(), partitionCount) > -Math.log(CHANCE_MAX);
        return new Fit(partitioner, placed.size(), placed.size() - fitting, isProven);
    }

    private static boolean isInPlace(Placed key, Partitioner partitioner, int partitionCount) {
        return partitioner.partitionOfHash(key.hashes().get(partitioner), partitionCount) == key.partition();
    }

    /** By Chernoff's bound, the chance of such a fit is at most e to the power of minus the result. */
    private static double surpriseOf(int fitting, int keys, int partitionCount) {
        int strays = keys - fitting;
        double expected = (double) keys / partitionCount;
        if (fitting <= expected) {
            return 0;
        }
        return fitting * Math.log(fitting / expected)
                + (strays == 0 ? 0 : strays * Math.log(strays / (keys - expected)));
    }
}

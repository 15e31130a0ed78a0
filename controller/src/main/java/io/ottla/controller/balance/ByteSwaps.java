package io.ottla.controller.balance;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Exchanges large replicas for small ones, in one pass over the brokers. A replica that is passed over for a taker is not
 * offered to it again, so the pass does not look at all replicas for each swap.
 */
final class ByteSwaps {
    private static final long GAIN_BYTES_MIN = 100_000_000;

    /** Views of {@link BrokerDraft#smallestFirst}, which each search narrows from its end. */
    private final Map<Way, NavigableSet<PartitionDraft>> offered = new HashMap<>();

    private record Way(BrokerDraft giver, BrokerDraft taker) {
        boolean isOpenTo(PartitionDraft partition) {
            return partition.mayMoveWithTraffic(giver, taker);
        }
    }

    /** Exchanges the taker's smallest replica for the one that narrows the gap most. Returns false if none does. */
    boolean swap(BrokerDraft from, BrokerDraft to) {
        Way there = new Way(from, to);
        Way back = new Way(to, from);
        Optional<PartitionDraft> small = offeredOn(there).isEmpty() ? Optional.empty() : smallest(back);
        if (small.isEmpty()) {
            return false;
        }
        long gap = from.bytes() - to.bytes();
        long idealBytes = small.get().bytes() + gap / 2;
        ToLongFunction<PartitionDraft> gapAfter =
                each -> Math.abs(gap - 2 * (each.bytes() - small.get().bytes()));
        // These are few, since each has over half of a gap that is a good part of the giver's bytes.
        Stream<PartitionDraft> larger = from.smallestFirst().reversed().stream()
                .takeWhile(each -> each.bytes() > idealBytes)
                .filter(there::isOpenTo);
        Optional<PartitionDraft> large = Stream.concat(largest(there, idealBytes).stream(), larger)
                .filter(each -> gapAfter.applyAsLong(each) <= gap - GAIN_BYTES_MIN)
                .min(Comparator.comparingLong(gapAfter));
        large.ifPresent(partition -> {
            partition.move(from, to);
            small.get().move(/* from= */ to, /* to= */ from);
        });
        return large.isPresent();
    }

    private Optional<PartitionDraft> smallest(Way way) {
        NavigableSet<PartitionDraft> rest = from(offeredOn(way), way::isOpenTo);
        offered.put(way, rest);
        return rest.stream().findFirst();
    }

    private Optional<PartitionDraft> largest(Way way, long bytesMax) {
        NavigableSet<PartitionDraft> rest =
                from(offeredOn(way).reversed(), each -> each.bytes() <= bytesMax && way.isOpenTo(each));
        offered.put(way, rest.reversed());
        return rest.stream().findFirst();
    }

    /** Returns the view that begins with the first wanted replica. */
    private static NavigableSet<PartitionDraft> from(
            NavigableSet<PartitionDraft> replicas, Predicate<PartitionDraft> isWanted) {
        return replicas.stream()
                .filter(isWanted)
                .findFirst()
                .map(first -> replicas.tailSet(first, true))
                .orElse(Collections.emptyNavigableSet());
    }

    private NavigableSet<PartitionDraft> offeredOn(Way way) {
        return offered.computeIfAbsent(
                way,
                unused -> way.giver().mayGiveToRackOf(way.taker())
                        ? way.giver().smallestFirst()
                        : Collections.emptyNavigableSet());
    }
}

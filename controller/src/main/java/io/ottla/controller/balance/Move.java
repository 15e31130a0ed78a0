package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.stream.Stream;

/**
 * A change of a partition's replicas, or only of its leader. The first broker of {@code to} leads afterwards.
 *
 * @param bytes the size of one replica
 */
public record Move(TopicPartition partition, List<Integer> from, List<Integer> to, long bytes) {
    /** The brokers that have to copy the partition. */
    public List<Integer> added() {
        return to.stream().filter(id -> !from.contains(id)).toList();
    }

    /** The brokers that have the partition during the move. */
    public List<Integer> involved() {
        return Stream.concat(from.stream(), added().stream()).toList();
    }

    public static long bytesToCopy(List<Move> moves) {
        return moves.stream()
                .mapToLong(move -> move.bytes * move.added().size())
                .sum();
    }

    public static int replicasToCopy(List<Move> moves) {
        return moves.stream().mapToInt(move -> move.added().size()).sum();
    }
}

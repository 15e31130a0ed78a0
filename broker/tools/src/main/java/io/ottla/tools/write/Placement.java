package io.ottla.tools.write;

import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Options;
import io.ottla.tools.encode.Draft;
import java.util.Optional;

/**
 * Chooses the partition of each record, so that the records of a key stay together and in order. The first of these
 * applies, unless an option says otherwise:
 *
 * <ol>
 *   <li>A record that was read from a topic with as many partitions keeps its partition. That is right whichever
 *       partitioner the applications use. A line that names a partition but no offset gets that partition too.
 *   <li>A record with a key goes by the key's hash, as with Java's producer.
 *   <li>Records without a key stay with those of their former partition.
 * </ol>
 */
final class Placement {
    private final Optional<Integer> chosen;
    private final boolean keeps;
    private final boolean goesByKey;

    Placement(Options options) {
        options.refuseTogether("--partition", "--keep-partition", "--repartition");
        chosen = options.value("--partition", "\\d{1,9}", "the number of a partition")
                .map(Integer::valueOf);
        keeps = options.has("--keep-partition");
        // The former partitions say nothing about a new key.
        goesByKey = options.has("--repartition") || options.has("--key");
    }

    /** Empty if the producer chooses. */
    Optional<Integer> partitionOf(Optional<Draft.Place> place, boolean hasKey, int count) {
        Optional<Integer> partition = chosen.or(() -> place.flatMap(named -> partitionOf(named, hasKey, count)));
        if (partition.orElse(0) >= count) {
            throw new FailedException("the topic has no partition " + partition.orElseThrow() + ", but only "
                    + (count == 1 ? "0" : "0 to " + (count - 1)));
        }
        return partition;
    }

    private Optional<Integer> partitionOf(Draft.Place place, boolean hasKey, int count) {
        boolean fits = place.offset().isEmpty() || place.partitionCount().orElse(0) == count;
        if (keeps || (fits && !goesByKey)) {
            return Optional.of(place.partition());
        }
        return hasKey ? Optional.empty() : Optional.of(place.partition() % count);
    }
}

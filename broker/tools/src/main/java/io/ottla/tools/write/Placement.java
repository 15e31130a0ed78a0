package io.ottla.tools.write;

import io.ottla.placement.KeyOrder;
import io.ottla.placement.KeySample;
import io.ottla.placement.Partitioner;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.command.Options;
import io.ottla.tools.command.WrongUseException;
import io.ottla.tools.encode.Draft;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Chooses the partition of each record, so that the records of a key stay together and in order. The first of these
 * applies, unless an option says otherwise:
 *
 * <ol>
 *   <li>A record that was read from a topic with as many partitions keeps its partition. That is right whichever
 *       partitioner the applications use. A line that names a partition but no offset gets that partition too.
 *   <li>A record with a key goes by the key's hash; see {@link PartitionerChoice}.
 *   <li>Records without a key stay with those of their former partition.
 * </ol>
 */
final class Placement {
    /** The number of partitions of a topic that does not exist, in a dry run. */
    static final int ANY_COUNT = Integer.MAX_VALUE;

    // The bounds of the sample that shows if the kept partitions fit the keys.
    private static final int KEPT_KEYS_MIN = 10;
    private static final int KEPT_KEYS_MAX = 200;

    private enum Warning {
        MOVED,
        LATE,
        ELSEWHERE
    }

    private final Optional<Integer> chosen;
    private final Optional<Partitioner> named;
    private final boolean keeps;
    private final boolean goesByKey;
    private final boolean hasOneKey;
    private final boolean deletesKeys;
    private final Consumer<String> warnings;
    private final KeySample kept = new KeySample();
    private final PartitionerChoice choice;
    private final Set<Warning> told = new HashSet<>();
    private Optional<TopicKeys> topic = Optional.empty();
    private boolean isLeftToProducer;
    private Partitioner partitioner;
    private KeySample.Fit topicFit;
    private Tombstones tombstones;
    private KeyOrder order;
    private int keptKeys;
    private int keptCount;

    Placement(Options options, Consumer<String> warnings) {
        options.refuseTogether("--partition", "--keep-partition", "--repartition");
        options.refuseTogether("--partition", "--keep-partition", "--partitioner");
        this.warnings = warnings;
        choice = new PartitionerChoice(warnings);
        chosen = options.value("--partition", "\\d{1,9}", "the number of a partition")
                .map(Integer::valueOf);
        named = options.value("--partitioner")
                .map(name -> Partitioner.named(name)
                        .orElseThrow(() -> new WrongUseException(
                                "--partitioner takes murmur2, crc32 or fnv1a, and not '" + name + "'")));
        keeps = options.has("--keep-partition");
        hasOneKey = options.has("--key");
        deletesKeys = options.has("--tombstones");
        // The former partitions say nothing about a new key.
        goesByKey = options.has("--repartition") || hasOneKey || named.isPresent();
    }

    void lookInto(TopicKeys keys) {
        topic = Optional.of(keys);
    }

    /** For a producer whose settings name a partitioner. */
    void leaveKeysToProducer() {
        isLeftToProducer = named.isEmpty();
    }

    /** Takes the first records of a copy, before any is placed. */
    void preview(List<Draft> drafts) {
        if (!goesByKey) {
            choice.preview(drafts);
        }
    }

    /** Empty if the producer chooses, which it does by murmur2. */
    Optional<Integer> partitionOf(Draft draft, byte[] key, int count) {
        Optional<Integer> fixed = fixedPartitionOf(draft, count);
        if (fixed.orElse(0) >= count) {
            throw new FailedException("the topic has no partition " + fixed.orElseThrow() + ", but only "
                    + (count == 1 ? "0" : "0 to " + (count - 1)));
        }
        if (fixed.isPresent() || count == ANY_COUNT) {
            if (key != null && chosen.isEmpty() && !keeps) {
                fixed.ifPresent(partition -> checkKept(draft, key, partition, count));
            }
            checkOrder(draft, key, fixed.orElse(-1));
            return fixed;
        }
        if (key == null) {
            Optional<Integer> partition = draft.place().map(place -> place.partition() % count);
            partition.ifPresent(found -> checkMove(draft.place().orElseThrow(), found, count));
            return partition;
        }
        int home = homeOf(key, count);
        draft.place().ifPresent(place -> checkMove(place, home, count));
        checkOrder(draft, key, home);
        return home < 0 || (named.isEmpty() && partitioner == Partitioner.MURMUR2)
                ? Optional.empty()
                : Optional.of(home);
    }

    /** Returns the partitions that need a tombstone too, besides that of {@link #partitionOf}. */
    List<Integer> furtherPartitionsOf(Draft tombstone, byte[] key, int count) {
        if (topic.isEmpty()
                || (count == 1 && !deletesKeys)
                || fixedPartitionOf(tombstone, count).isPresent()) {
            return List.of();
        }
        if (tombstones == null) {
            tombstones = new Tombstones(topic.get(), count, each -> homeOf(each, count), warnings);
        }
        return tombstones.furtherPartitionsOf(key, count);
    }

    /** Tells what all records together have shown. */
    void report() {
        if (tombstones != null) {
            tombstones.report(deletesKeys);
        }
        if (keptKeys > 0 && kept.partitionerOfAll(keptCount).isEmpty()) {
            KeySample.Fit fit = kept.bestFit(keptCount);
            if (!fit.isProven() && fit.keys() >= KEPT_KEYS_MIN) {
                warnOnce(
                        Warning.ELSEWHERE,
                        () -> "records have kept the partitions of their lines, but no hash gives their keys those"
                                + " partitions. If the keys were changed, --repartition places the records anew");
            }
        }
    }

    private Optional<Integer> fixedPartitionOf(Draft draft, int count) {
        return chosen.or(() -> draft.place()
                .filter(place -> keeps
                        || (!goesByKey
                                && (place.offset().isEmpty()
                                        || place.partitionCount().orElse(0) == count)))
                .map(Draft.Place::partition));
    }

    /** Returns the partition by the key's hash; -1 if only the producer knows it. */
    private int homeOf(byte[] key, int count) {
        if (partitioner == null) {
            partitioner = named.orElseGet(
                    () -> count == 1 || isLeftToProducer ? Partitioner.MURMUR2 : choice.choose(topic, count));
        }
        return isLeftToProducer ? -1 : partitioner.partitionOf(key, count);
    }

    private void checkKept(Draft draft, byte[] key, int partition, int count) {
        if (keptKeys < KEPT_KEYS_MAX
                && draft.place().flatMap(Draft.Place::offset).isPresent()) {
            kept.add(key, partition);
            keptKeys++;
            keptCount = count;
        }
        if (topicFit == null) {
            topicFit = topic.filter(keys -> count > 1)
                    .flatMap(TopicKeys::sample)
                    .orElseGet(KeySample::new)
                    .bestFit(count);
        }
        if (topicFit.isProven()
                && topicFit.strays() == 0
                && topicFit.partitioner().partitionOf(key, count) != partition) {
            warnOnce(
                    Warning.ELSEWHERE,
                    () ->
                            "records keep the partitions of their lines, but the topic's own keys are placed otherwise, by "
                                    + topicFit.partitioner().title() + "; --repartition places the records like those");
        }
    }

    private void checkMove(Draft.Place place, int partition, int count) {
        if (partition != place.partition() && !goesByKey) {
            warnOnce(
                    Warning.MOVED,
                    () -> "records get other partitions than they had, since "
                            + place.partitionCount()
                                    .map(source -> "their source has " + source + " and the topic has " + count)
                                    .orElse("the lines do not tell that their source has " + count + " too")
                            + "; --keep-partition keeps the partitions");
        }
    }

    /** @param target the record's new partition. The order of a key's records matters only within a partition */
    private void checkOrder(Draft draft, byte[] key, int target) {
        if (key == null
                || hasOneKey
                || draft.place().flatMap(Draft.Place::offset).isEmpty()) {
            return;
        }
        if (order == null) {
            order = new KeyOrder();
        }
        Draft.Place place = draft.place().orElseThrow();
        long offset = place.offset().orElseThrow();
        boolean isTombstone = draft.value() instanceof Draft.Bytes value && value.bytes() == null;
        long timestampMs = draft.timestampMs().orElse(0L);
        if (order.isLate(
                Partitioner.fingerprintOf(key) + target, place.partition(), offset, timestampMs, isTombstone)) {
            warnOnce(
                    Warning.LATE,
                    () -> "a key may end with an old value, since its record at offset " + offset + " of partition "
                            + place.partition() + " follows one that may be newer; sort the lines by timestamp and"
                            + " offset, or keep partitions apart by --keep-partition");
        }
    }

    private void warnOnce(Warning warning, Supplier<String> text) {
        if (told.add(warning)) {
            warnings.accept(text.get());
        }
    }
}

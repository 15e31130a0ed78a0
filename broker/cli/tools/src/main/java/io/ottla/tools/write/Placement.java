package io.ottla.tools.write;

import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.WrongUseException;
import io.ottla.broker.text.placement.KeySample;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.command.AddedOptions;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.OrderCheck;
import java.util.Arrays;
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
 *       partitioner the applications use.
 *       The exceptions are a key with other bytes than it had, and a key that the topic's own keys put elsewhere. A line
 *       that names a partition but no offset always gets that partition.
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
        KEPT
    }

    private final Optional<Integer> chosen;
    private final Optional<Partitioner> named;
    private final boolean keeps;
    private final boolean goesByKey;
    private final boolean hasOneKey;
    private final boolean deletesKeys;
    private final Consumer<String> warnings;
    private final Doubts doubts;
    private final OrderCheck order;
    private final KeySample kept = new KeySample();
    private final PartitionerChoice choice;
    private final Set<Warning> told = new HashSet<>();
    private Optional<TopicKeys> topic = Optional.empty();
    private boolean isLeftToProducer;
    private Tombstones tombstones;
    private int keptKeys;
    private int keptCount;

    Placement(Arguments options, Doubts doubts, Consumer<String> warnings) {
        options.refuseTogether(WriteOptions.PARTITION, AddedOptions.KEEP_PARTITION, WriteOptions.REPARTITION);
        options.refuseTogether(WriteOptions.PARTITION, AddedOptions.KEEP_PARTITION, WriteOptions.PARTITIONER);
        this.warnings = warnings;
        this.doubts = doubts;
        order = new OrderCheck(doubts);
        choice = new PartitionerChoice(doubts, warnings);
        chosen = options.matching(WriteOptions.PARTITION, "\\d{1,9}", "the number of a partition")
                .map(Integer::valueOf);
        named = options.value(WriteOptions.PARTITIONER)
                .map(name -> Partitioner.named(name)
                        .orElseThrow(() -> new WrongUseException(
                                "--partitioner takes murmur2, crc32 or fnv1a, and not '" + name + "'")));
        keeps = options.has(AddedOptions.KEEP_PARTITION);
        hasOneKey = options.has(WriteOptions.KEY);
        deletesKeys = options.has(WriteOptions.TOMBSTONES);
        // The former partitions say nothing about a new key.
        goesByKey = options.has(WriteOptions.REPARTITION) || hasOneKey || named.isPresent();
    }

    void lookInto(TopicKeys keys) {
        topic = Optional.of(keys);
        choice.lookInto(keys);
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
        if (key != null && count > 1 && chosen.isEmpty() && named.isEmpty() && !keeps && !isLeftToProducer) {
            choice.look(count);
        }
        Optional<Integer> fixed = fixedPartitionOf(draft, key, count);
        if (fixed.orElse(0) >= count) {
            throw new FailedException("the topic has no partition " + fixed.orElseThrow() + ", but only "
                    + (count == 1 ? "0" : "0 to " + (count - 1)));
        }
        if (fixed.isPresent() || count == ANY_COUNT) {
            if (key != null && chosen.isEmpty() && !keeps) {
                fixed.ifPresent(partition -> noteKept(draft, key, partition, count));
            }
            checkOrder(draft, key, fixed.orElse(-1));
            return fixed;
        }
        if (key == null) {
            Optional<Integer> partition = draft.place().map(place -> place.partition() % count);
            partition.ifPresent(found -> checkMove(draft.place().orElseThrow(), found, count));
            return partition;
        }
        // A tombstone needs no home, since it also goes to each partition that has its key.
        int home = homeOf(key, count, !draft.isTombstone());
        draft.place().ifPresent(place -> checkMove(place, home, count));
        checkOrder(draft, key, home);
        return home < 0 || (named.isEmpty() && home == Partitioner.MURMUR2.partitionOf(key, count))
                ? Optional.empty()
                : Optional.of(home);
    }

    /** Returns the partitions that need a tombstone too, besides that of {@link #partitionOf}. */
    List<Integer> furtherPartitionsOf(Draft tombstone, byte[] key, int count) {
        if (topic.isEmpty()
                || (count == 1 && !deletesKeys)
                || fixedPartitionOf(tombstone, key, count).isPresent()) {
            return List.of();
        }
        if (tombstones == null) {
            tombstones = new Tombstones(topic.get(), count, each -> homeOf(each, count, false), doubts, warnings);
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
                        Warning.KEPT,
                        () -> "records have kept the partitions of their lines, but no hash gives their keys those"
                                + " partitions. If the keys were changed, --repartition places the records anew");
            }
        }
    }

    private Optional<Integer> fixedPartitionOf(Draft draft, byte[] key, int count) {
        return chosen.or(() -> draft.place()
                .filter(place -> keeps || (!goesByKey && (!draft.isCopy() || mayStay(draft, key, count))))
                .map(Draft.Place::partition));
    }

    private boolean mayStay(Draft copy, byte[] key, int count) {
        Draft.Place place = copy.place().orElseThrow();
        if (place.partitionCount().orElse(0) != count) {
            return false;
        }
        if (key == null || count == 1) {
            return true;
        }
        boolean isChanged = place.hadOtherKeyThan(key)
                || copy.key()
                        .knownBytes()
                        .filter(read -> !Arrays.equals(read, key))
                        .isPresent();
        return !isChanged
                && (isLeftToProducer
                        || choice.certainHomeOf(key, count).orElse(place.partition()) == place.partition());
    }

    /** Returns the partition by the key's hash; -1 if only the producer knows it, or if it is unknown and not needed. */
    private int homeOf(byte[] key, int count, boolean isNeeded) {
        if (isLeftToProducer) {
            return -1;
        }
        if (named.isPresent() || count == 1) {
            return named.orElse(Partitioner.MURMUR2).partitionOf(key, count);
        }
        return isNeeded
                ? choice.homeOf(key, count)
                : choice.likelyHomeOf(key, count).orElse(-1);
    }

    /** Without a key's checksum, as in a file of the console, only many keys together hint at an edit. */
    private void noteKept(Draft draft, byte[] key, int partition, int count) {
        if (keptKeys < KEPT_KEYS_MAX
                && draft.isCopy()
                && draft.place().flatMap(Draft.Place::keyChecksum).isEmpty()) {
            kept.add(key, partition);
            keptKeys++;
            keptCount = count;
        }
    }

    private void checkMove(Draft.Place place, int partition, int count) {
        if (partition != place.partition() && !goesByKey) {
            warnOnce(
                    Warning.MOVED,
                    () -> "records get other partitions than they had, since " + causeOfMove(place, count)
                            + "; --keep-partition keeps the partitions");
        }
    }

    private static String causeOfMove(Draft.Place place, int count) {
        return place.partitionCount()
                .map(source -> source == count
                        ? "their keys have other bytes now, or the topic's own keys are placed otherwise"
                        : "their source has " + source + " and the topic has " + count)
                .orElse("the lines do not tell that their source has " + count + " too");
    }

    private void checkOrder(Draft draft, byte[] key, int target) {
        if (!hasOneKey) {
            order.check(draft, key, target);
        }
    }

    private void warnOnce(Warning warning, Supplier<String> text) {
        if (told.add(warning)) {
            warnings.accept(text.get());
        }
    }
}

package io.ottla.tools.write;

import io.ottla.broker.text.placement.KeySample;
import io.ottla.broker.text.placement.Partitioner;
import io.ottla.tools.encode.Doubts;
import io.ottla.tools.encode.Draft;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the partition in which the topic's applications have a key. The first of these applies:
 *
 * <ol>
 *   <li>the partitioner that is proven by the topic's keys;
 *   <li>the partition that has the key already;
 *   <li>the partitioner of the first copied records, or else that of Java's producer, if it fits the topic's keys;
 *   <li>the only partitioner that fits the topic's few keys.
 * </ol>
 */
final class PartitionerChoice {
    private static final String REMEDY = ". --partitioner murmur2, crc32 or fnv1a chooses the hash";

    private final Doubts doubts;
    private final Consumer<String> notes;
    private final KeySample copied = new KeySample();
    private Optional<Integer> sourceCount = Optional.empty();
    private Optional<TopicKeys> topic = Optional.empty();
    private KeySample sample;
    private KeySample.Fit fit;
    private Partitioner usual;
    private Optional<Partitioner> likely;
    private boolean isTold;

    PartitionerChoice(Doubts doubts, Consumer<String> notes) {
        this.doubts = doubts;
        this.notes = notes;
    }

    void lookInto(TopicKeys keys) {
        topic = Optional.of(keys);
    }

    void preview(List<Draft> drafts) {
        // A line without an offset names the partition that the user wants, which shows no hash.
        drafts.stream().filter(Draft::isCopy).forEach(draft -> {
            Draft.Place place = draft.place().orElseThrow();
            sourceCount = place.partitionCount().filter(count -> count > 0);
            draft.key()
                    .knownBytes()
                    .filter(key -> !place.hadOtherKeyThan(key))
                    .ifPresent(key -> copied.add(key, place.partition()));
        });
    }

    /** Returns the key's partition if the topic's own keys leave no other choice. */
    Optional<Integer> certainHomeOf(byte[] key, int count) {
        look(count);
        if (!fit.isProven()) {
            return sample.partitionOf(key);
        }
        return fit.strays() == 0 ? Optional.of(fit.partitioner().partitionOf(key, count)) : Optional.empty();
    }

    /** Empty if the topic's keys leave the partition open. */
    Optional<Integer> likelyHomeOf(byte[] key, int count) {
        look(count);
        if (!isTold) {
            isTold = true;
            likely.flatMap(chosen -> remarkOn(chosen, count)).ifPresent(remark -> notes.accept(remark + REMEDY));
        }
        return (fit.isProven() ? Optional.<Integer>empty() : sample.partitionOf(key))
                .or(() -> likely.map(chosen -> chosen.partitionOf(key, count)));
    }

    /** Like {@link #likelyHomeOf}, but raises a doubt in place of a guess. */
    int homeOf(byte[] key, int count) {
        return likelyHomeOf(key, count).orElseGet(() -> {
            doubts.raise(
                    this,
                    () -> "the key's partition is unknown, since the topic's own keys "
                            + topic.filter(keys -> keys.sample().isEmpty())
                                    .map(keys -> "cannot be looked up (" + keys.problem() + ")")
                                    .orElse("do not fit " + usual.title() + ", and prove no other hash")
                            + REMEDY);
            return usual.partitionOf(key, count);
        });
    }

    /** Reads the topic's keys, once. Call this before the first key is sent, which would be among them. */
    void look(int count) {
        if (sample == null) {
            Optional<KeySample> read =
                    topic.isEmpty() ? Optional.of(new KeySample()) : topic.get().sample();
            sample = read.orElseGet(KeySample::new);
            fit = sample.bestFit(count);
            usual = ofSource(count).orElse(Partitioner.MURMUR2);
            likely = read.flatMap(keys -> keys.likelyPartitioner(count, usual));
        }
    }

    private Optional<String> remarkOn(Partitioner chosen, int count) {
        KeySample.Fit ofChosen = sample.fitOf(chosen, count);
        if (ofChosen.keys() > 0) {
            return ofChosen.remark();
        }
        return chosen == Partitioner.MURMUR2
                ? Optional.empty()
                : Optional.of("keys go by " + chosen.title() + ", as in the topic that they were read from");
    }

    /** The lines of kcat do not tell the number of partitions. Most copies have as many as their source. */
    private Optional<Partitioner> ofSource(int partitionCount) {
        if (sourceCount.isEmpty()) {
            return copied.partitionerOfAll(partitionCount).or(copied::partitionerOfAnyCount);
        }
        KeySample.Fit best = copied.bestFit(sourceCount.get());
        return best.isProven() ? Optional.of(best.partitioner()) : copied.partitionerOfAll(sourceCount.get());
    }
}

package io.ottla.tools.write;

import io.ottla.placement.KeySample;
import io.ottla.placement.Partitioner;
import io.ottla.tools.encode.Draft;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Chooses the partitioner that the topic's applications use. The first of these applies:
 *
 * <ol>
 *   <li>the partitioner that is proven by the topic's newest keys;
 *   <li>the partitioner of the first copied records;
 *   <li>that of Java's producer.
 * </ol>
 */
final class PartitionerChoice {
    private final Consumer<String> warnings;
    private final KeySample copied = new KeySample();
    private Optional<Integer> sourceCount = Optional.empty();

    PartitionerChoice(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    void preview(List<Draft> drafts) {
        for (Draft draft : drafts) {
            // A line without an offset names the partition that the user wants, which shows no hash.
            draft.place().filter(place -> place.offset().isPresent()).ifPresent(place -> {
                sourceCount = place.partitionCount().filter(count -> count > 0);
                draft.key().knownBytes().ifPresent(key -> copied.add(key, place.partition()));
            });
        }
    }

    /** @param topic empty if it is not to be read */
    Partitioner choose(Optional<TopicKeys> topic, int partitionCount) {
        Optional<KeySample> sample = topic.flatMap(TopicKeys::sample);
        Optional<Partitioner> ofTopic = sample.map(keys -> keys.bestFit(partitionCount))
                .filter(KeySample.Fit::isProven)
                .map(KeySample.Fit::partitioner);
        Partitioner chosen = ofTopic.or(() -> ofSource(partitionCount)).orElse(Partitioner.MURMUR2);
        String remedy = ". --partitioner murmur2, crc32 or fnv1a chooses the hash";
        Optional<KeySample.Fit> fit = sample.map(keys -> keys.fitOf(chosen, partitionCount));
        if (topic.isPresent() && sample.isEmpty()) {
            warnings.accept("keys go by " + chosen.title() + ", although the topic's own keys cannot be looked up ("
                    + topic.get().problem() + ")" + remedy);
        } else if (ofTopic.isPresent()
                || fit.filter(found -> found.strays() > 0).isPresent()) {
            fit.flatMap(KeySample.Fit::remark).ifPresent(remark -> warnings.accept(remark + remedy));
        } else if (chosen != Partitioner.MURMUR2) {
            warnings.accept("keys go by " + chosen.title() + ", as in the topic that they were read from" + remedy);
        }
        return chosen;
    }

    /** The lines of kcat do not tell the number of partitions. Most copies have as many as their source. */
    private Optional<Partitioner> ofSource(int partitionCount) {
        if (sourceCount.isEmpty()) {
            return copied.partitionerOfAll(partitionCount).or(copied::partitionerOfAnyCount);
        }
        return Optional.of(copied.bestFit(sourceCount.get()).partitioner());
    }
}

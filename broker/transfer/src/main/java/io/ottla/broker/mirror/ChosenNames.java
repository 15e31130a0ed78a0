package io.ottla.broker.mirror;

import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ClusterImage;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;

/**
 * Tells if a topic's name is kept for a mirror. An ordinary topic of that name would keep the source's from being copied.
 *
 * @param sources those in this broker's settings. A pattern that has outlived its source keeps no name
 */
public record ChosenNames(List<String> sources, Supplier<ClusterImage> images) implements Predicate<String> {
    /** The name may be any text of a client. Only valid ones, which are short, meet a pattern. */
    @Override
    public boolean test(String name) {
        return TopicNames.validate(name).isEmpty() && sources.stream().anyMatch(source -> isChosen(source, name));
    }

    private boolean isChosen(String source, String name) {
        try {
            return MirrorChoice.of(source, images.get().configs().ofCluster())
                    .wantedTopics()
                    .test(name);
        } catch (PatternSyntaxException setByHand) {
            // The keeper reports it, and copies no topic by it.
            return false;
        }
    }
}

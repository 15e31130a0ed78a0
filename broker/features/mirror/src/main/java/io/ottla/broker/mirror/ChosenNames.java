package io.ottla.broker.mirror;

import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ClusterImage;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The names of topics that are kept for mirrors. An ordinary topic of such a name would keep the source's from being
 * copied.
 *
 * @param sources those in this broker's settings. A pattern that has outlived its source keeps no name
 */
public record ChosenNames(List<String> sources, Supplier<ClusterImage> images) {
    /** @param names any texts of a client. Only valid names, which are short, meet a pattern */
    public Set<String> among(Collection<String> names) {
        Set<String> chosen = new HashSet<>();
        for (String source : sources) {
            MirrorChoice choice = MirrorChoice.of(source, images.get().configs().ofCluster());
            Iterator<String> left = names.stream()
                    .filter(name -> TopicNames.validate(name).isEmpty())
                    .iterator();
            try {
                addMatches(left, choice.wantedTopics(), chosen);
            } catch (BoundedPattern.Unusable invalid) {
                // The keeper reports the pattern.
            }
        }
        return chosen;
    }

    /**
     * The names after one that is too hard for the pattern could be as hard. So they are not matched, but kept for this
     * request. The hard name itself is free, so that it does not hold up the client's next request.
     */
    private static void addMatches(Iterator<String> names, Predicate<String> isWanted, Set<String> chosen) {
        try {
            while (names.hasNext()) {
                Optional.of(names.next()).filter(isWanted).ifPresent(chosen::add);
            }
        } catch (BoundedPattern.Unusable tooHard) {
            names.forEachRemaining(chosen::add);
        }
    }
}

package io.ottla.broker.mirror;

import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ClusterImage;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
            try {
                names.stream()
                        .filter(name -> TopicNames.validate(name).isEmpty())
                        .filter(choice.wantedTopics())
                        .forEach(chosen::add);
            } catch (BoundedPattern.Unusable unusable) {
                // The further names could be as hard. If the source has such a topic too, the keeper reports that.
            }
        }
        return chosen;
    }
}

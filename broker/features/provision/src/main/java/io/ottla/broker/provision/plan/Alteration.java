package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.TopicKeyTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A change of some settings of existing topics, or of their partitions. Unlike a declaration, it keeps the settings
 * that it does not name.
 *
 * @param unset the keys that return to their defaults
 */
public record Alteration(
        String place, List<String> topics, OptionalInt partitions, Map<String, String> set, Set<String> unset) {

    /** The declaration that names the topics, and asks for nothing. */
    public Declared names() {
        return new Declared(
                topics.stream().map(name -> declared(name, Optional.empty())).toList(), List.of(), List.of());
    }

    /** Plans the declaration that has this change, so the harms are those of {@code ottla apply}. */
    public Plan plan(Found found) {
        List<String> errors = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        Stream.concat(set.keySet().stream(), unset.stream())
                .filter(TopicKeyTable.OF_TOOLS::has)
                .forEach(key -> errors.add(key + " is left to moves and mirrors"));
        List<Declared.Topic> wanted = new ArrayList<>();
        for (String name : topics) {
            Found.Topic present = found.topics().get(name);
            if (present == null) {
                errors.add("there is no topic " + name);
            } else if (present.isUnpromotedMirror()) {
                errors.add("the topic " + name + " is a mirror, and follows its source until its promotion");
            } else {
                Map<String, String> config = new TreeMap<>(present.config());
                for (String key : unset) {
                    if (config.remove(key) == null) {
                        boolean isKnown = ConfigDefinitions.topic().find(key).isPresent();
                        (isKnown ? notes : errors).add("the topic " + name + " has no setting " + key + " of its own");
                    }
                }
                config.putAll(set);
                wanted.add(declared(name, Optional.of(config)));
            }
        }
        return Plan.toMatch(new Declared(wanted, List.of(), List.of()), found)
                .withNotes(notes)
                .withErrors(errors.stream()
                        .map(text -> Problem.lasting(place, text))
                        .toList());
    }

    private Declared.Topic declared(String name, Optional<Map<String, String>> config) {
        return new Declared.Topic(place, name, partitions, OptionalInt.empty(), config);
    }
}

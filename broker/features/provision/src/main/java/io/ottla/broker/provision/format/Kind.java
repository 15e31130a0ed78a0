package io.ottla.broker.provision.format;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of resources that declare something. */
enum Kind {
    TOPIC("KafkaTopic", "kafka.strimzi.io", "v1", "v1beta2", "v1beta1", "v1alpha1"),
    USER("KafkaUser", "kafka.strimzi.io", "v1", "v1beta2", "v1beta1", "v1alpha1"),
    GROUP("KafkaGroup", "ottla.io", "v1"),
    TEAM("KafkaTeam", "ottla.io", "v1");

    private final String word;
    private final List<String> apiVersions;

    Kind(String word, String apiGroup, String... versions) {
        this.word = word;
        this.apiVersions =
                Stream.of(versions).map(version -> apiGroup + "/" + version).toList();
    }

    /** Empty for a resource of another program. A misspelt kind is refused, since its resource would go missing. */
    static Optional<Kind> of(Field resource) {
        Field given = resource.get("kind");
        List<Kind> all = List.of(values());
        if (given.text().matches("\\w+")
                && Field.closest(given.text(), all.stream().map(Kind::word).toList())
                        .isEmpty()) {
            return Optional.empty();
        }
        StandIns.refuseEncrypted(resource);
        Kind kind = given.oneOf(all, Kind::word);
        resource.only("apiVersion", "kind", "metadata", "spec", "status");
        resource.get("apiVersion").oneOf(kind.apiVersions, version -> version);
        return Optional.of(kind);
    }

    String word() {
        return word;
    }

    String newestApiVersion() {
        return apiVersions.getFirst();
    }
}

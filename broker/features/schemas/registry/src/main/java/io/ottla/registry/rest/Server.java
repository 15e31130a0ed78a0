package io.ottla.registry.rest;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The broker that serves the registry, for the routes below {@code /v1/metadata}.
 *
 * @param version that of Ottla
 */
public record Server(Supplier<String> clusterId, String version) {
    /** The group of Confluent's registry, and its name in a cluster. */
    public static final String GROUP = "schema-registry";

    List<Route> routes() {
        return List.of(
                Route.reading("GET /v1/metadata/id", call -> ids()).lasting(),
                Route.reading("GET /v1/metadata/version", call -> object("version", version, "commitId", "unknown"))
                        .lasting());
    }

    private Object ids() {
        Object clusters = object("kafka-cluster", clusterId.get(), "schema-registry-cluster", GROUP);
        return object("id", "", "scope", object("clusters", clusters, "path", List.of()));
    }

    private static Object object(String name, Object value, String otherName, Object otherValue) {
        return new TreeMap<>(Map.of(name, value, otherName, otherValue));
    }
}

package io.ottla.broker.mirror.source;

import io.ottla.broker.peer.client.Configs;
import io.ottla.controller.configdef.BoundedPattern;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The orders of {@code ottla mirror start} for one source. They are dynamic settings of all brokers, and hold neither
 * addresses nor secrets.
 *
 * @param topics a pattern for whole names; empty if no more topics are to be added
 * @param groups a pattern for the whole ids of the groups whose offsets are copied
 * @param bytesPerSecond the limit for each broker's copying
 * @param clusterId the cluster that the source's addresses have led to
 */
public record MirrorChoice(
        Optional<String> topics, String groups, boolean acls, OptionalLong bytesPerSecond, Optional<String> clusterId) {
    public static final String ALL_GROUPS = ".*";
    public static final String TOPICS = "topics";

    private static final String GROUPS = "groups";
    private static final String ACLS = "acls";
    private static final String THROTTLE = "throttle";
    private static final String CLUSTER_ID = "cluster.id";

    /** @param ofCluster the dynamic settings of all brokers */
    public static MirrorChoice of(String source, Map<String, String> ofCluster) {
        Function<String, Optional<String>> value = part -> Optional.ofNullable(ofCluster.get(key(source, part)));
        return new MirrorChoice(
                value.apply(TOPICS),
                value.apply(GROUPS).orElse(ALL_GROUPS),
                value.apply(ACLS).filter(Boolean::parseBoolean).isPresent(),
                value.apply(THROTTLE).stream()
                        .filter(digits -> digits.matches("[1-9]\\d{0,17}"))
                        .mapToLong(Long::parseLong)
                        .findFirst(),
                value.apply(CLUSTER_ID));
    }

    public static String key(String source, String part) {
        return OttlaConfigKeys.OF_MIRRORS + source + "." + part;
    }

    /** The edits that store this choice in place of an earlier one. */
    public List<IncrementalAlterConfigsRequest.AlterableConfig> edits(String source) {
        Map<String, Optional<String>> values = new TreeMap<>(Map.of(
                TOPICS, topics,
                GROUPS, Optional.of(groups).filter(pattern -> !pattern.equals(ALL_GROUPS)),
                ACLS, Optional.of("true").filter(any -> acls),
                THROTTLE, bytesPerSecond.stream().mapToObj(Long::toString).findFirst(),
                CLUSTER_ID, clusterId));
        return values.entrySet().stream()
                .map(each -> (each.getValue().isPresent() ? Configs.Edit.SET : Configs.Edit.DELETE)
                        .of(key(source, each.getKey()), each.getValue().orElse(null)))
                .toList();
    }

    /**
     * The topics that are to be mirrors. Those of the source's own coordinators never are.
     *
     * @throws BoundedPattern.Unusable when the pattern is invalid. The result throws it for a name that is too hard
     */
    public Predicate<String> wantedTopics() {
        Predicate<String> matches = topics.isPresent() ? BoundedPattern.of(topics.get()) : name -> false;
        return name -> !name.startsWith("__") && matches.test(name);
    }
}

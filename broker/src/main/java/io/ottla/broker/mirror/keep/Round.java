package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.message.MetadataResponse;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Both clusters at the beginning of one round, and what the round has found. For one thread. */
final class Round {
    /** The report lists no more problems than this. */
    private static final int PROBLEMS_MAX = 20;

    final String sourceName;
    final MirrorChoice choice;
    final ClusterView view;
    final BrokerCalls own;
    final BrokerCalls source;
    final MetadataResponse metadata;

    /** The topics here that are or were mirrors of this source. */
    final Map<String, TopicMirror> mirrors;

    final Set<String> unsettledTopics = new TreeSet<>();
    final Set<String> activeGroups = new TreeSet<>();
    final Map<String, Long> leftRecords = new TreeMap<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final Map<String, MetadataResponse.MetadataResponseTopic> atSource = new TreeMap<>();

    Round(String sourceName, ClusterView view, BrokerCalls own, BrokerCalls source, MetadataResponse metadata) {
        this.sourceName = sourceName;
        this.choice = MirrorChoice.of(sourceName, view.image().configs().ofCluster());
        this.view = view;
        this.own = own;
        this.source = source;
        this.metadata = metadata;
        this.mirrors = mirrorsOf(sourceName, view);
        metadata.topics().forEach(topic -> atSource.put(topic.name(), topic));
    }

    static Map<String, TopicMirror> mirrorsOf(String sourceName, ClusterView view) {
        Map<String, TopicMirror> mirrors = new TreeMap<>();
        view.ofTopics()
                .forEach((name, settings) -> settings.mirror()
                        .filter(mirror -> mirror.source().name().equals(sourceName) && view.has(name, 0))
                        .ifPresent(mirror -> mirrors.put(name, mirror)));
        return mirrors;
    }

    TopicImage topic(String name) {
        return view.image().topics().topic(name);
    }

    Collection<MetadataResponse.MetadataResponseTopic> sourceTopics() {
        return atSource.values();
    }

    /** The topic that a mirror was copied from; empty if the source lacks it, or has another one of its name. */
    Optional<MetadataResponse.MetadataResponseTopic> originOf(String name) {
        TopicMirror mirror = mirrors.get(name);
        return Optional.ofNullable(atSource.get(name))
                .filter(topic -> mirror != null
                        && mirror.source().clusterId().equals(metadata.clusterId())
                        && !topic.partitions().isEmpty()
                        && (mirror.source().topicId().isZero()
                                || topic.topicId().isZero()
                                || mirror.source().topicId().equals(topic.topicId())));
    }

    /** The mirrors that are not promoted, and whose topics the source still has. */
    List<String> followedTopics() {
        return mirrors.keySet().stream()
                .filter(name ->
                        !mirrors.get(name).isPromoted() && originOf(name).isPresent())
                .toList();
    }

    void problem(String sentence) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(sentence);
        }
    }

    List<String> problems() {
        return List.copyOf(problems);
    }
}

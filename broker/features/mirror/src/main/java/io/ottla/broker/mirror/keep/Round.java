package io.ottla.broker.mirror.keep;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.mirror.source.MirrorChoice;
import io.ottla.broker.mirror.source.SourceCluster;
import io.ottla.broker.mirror.transfer.SourceReader;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.mirror.transfer.stock.Findings;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.remote.Era;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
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
    final Findings findings;
    private final TargetWriter writer;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Map<String, MetadataResponse.MetadataResponseTopic> atSource = new TreeMap<>();

    Round(String sourceName, ClusterView view, BrokerCalls own, BrokerCalls source, MetadataResponse metadata) {
        this(sourceName, view, own, source, metadata, new Findings());
    }

    private Round(
            String sourceName,
            ClusterView view,
            BrokerCalls own,
            BrokerCalls source,
            MetadataResponse metadata,
            Findings findings) {
        this.findings = findings;
        this.sourceName = sourceName;
        this.choice = MirrorChoice.of(sourceName, view.image().configs().ofCluster());
        this.view = view;
        this.own = own;
        this.writer = new TargetWriter(own, SourceCluster.TIMEOUT_MS);
        this.source = source;
        this.metadata = metadata;
        this.mirrors = mirrorsOf(sourceName, view);
        metadata.topics().forEach(topic -> atSource.put(topic.name(), topic));
    }

    /** The same round, for steps whose problems outlast it. */
    Round withoutProblems() {
        return new Round(sourceName, view, own, source, metadata, findings);
    }

    static Map<String, TopicMirror> mirrorsOf(String sourceName, ClusterView view) {
        Map<String, TopicMirror> mirrors = new TreeMap<>();
        view.ofTopics()
                .forEach((name, settings) -> settings.mirror()
                        .filter(mirror -> mirror.source().name().equals(sourceName) && view.has(name, 0))
                        .ifPresent(mirror -> mirrors.put(name, mirror)));
        return mirrors;
    }

    SourceReader reader() {
        return new SourceReader(source, metadata);
    }

    TargetWriter writer() {
        return writer;
    }

    TopicImage topic(String name) {
        return view.image().topics().topic(name);
    }

    Collection<MetadataResponse.MetadataResponseTopic> sourceTopics() {
        return atSource.values();
    }

    /** True if the source has the topic, and lets the brokers' user see it. */
    boolean sourceShows(String name) {
        return atSource.containsKey(name);
    }

    /** Like {@link #counterpartOf}. Also empty during a reversal here, and once the source has been reversed to copy this topic. */
    Optional<MetadataResponse.MetadataResponseTopic> originOf(String name) {
        TopicMirror mirror = mirrors.get(name);
        return counterpartOf(name)
                .filter(topic -> !mirror.isReversing()
                        && !(mirror.isPromoted()
                                && topic.partitions().getFirst().leaderEpoch()
                                        >= Era.startAfter(mirror.source().promotedEpoch())));
    }

    /** The topic that a mirror's keys name; empty if the source lacks it, or has another one of its name. */
    Optional<MetadataResponse.MetadataResponseTopic> counterpartOf(String name) {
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
        return mirrors.keySet().stream().filter(this::follows).toList();
    }

    boolean follows(String name) {
        return originOf(name).isPresent() && !mirrors.get(name).isPromoted();
    }

    /** True for a mirror that copies the records that are not yet due, if the source lets it. */
    boolean isDelayed(String name) {
        return view.settingsOf(name).deliveryDelayMs() > 0
                && !mirrors.get(name).source().topicId().isZero();
    }

    /** Notes the gaps of a choice whose groups or topics the source may hide. */
    HiddenNames findHidden(MirrorChoice chosen, Collection<String> topics) throws IOException {
        var hidden =
                new HiddenNames(source, this::sourceShows, HiddenNames.aclsOf(source), HiddenNames.Wording.OF_MIRROR);
        hidden.groups(chosen.groups(), topics).ifPresent(findings::lack);
        if (chosen.topics().isPresent()) {
            hidden.topics(chosen.topics().get(), any -> false).ifPresent(findings::lack);
        }
        hidden.schemas(topics).ifPresent(gap -> findings.remark(topics, gap.sentence()));
        return hidden;
    }

    void problem(String sentence) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(sentence);
        }
    }

    /** Notes an error. One that will pass leaves the stock in doubt, and any other is a gap. */
    void failed(Reply<?> reply, Gap gap) {
        if (reply.error().isRetriable()) {
            problem(gap.sentence());
            findings.doubt();
        } else {
            findings.lack(gap);
        }
    }

    List<String> problems() {
        return List.copyOf(problems);
    }
}

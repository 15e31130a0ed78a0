package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Outline;
import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.Names;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the topics that the backup has had, and that its user may no longer see.
 *
 * <p>A cluster leaves both a hidden and a deleted topic out of its list. A request for the topic's id tells them apart:
 * only a hidden topic gets TOPIC_AUTHORIZATION_FAILED. Before Kafka 3.1, the request has to name the topic, and a
 * deleted topic looks hidden if its ACLs were removed too.
 */
record DeniedTopics(Offers offers, Job job, Selection selection) {
    private static final int FIRST_VERSION_WITH_IDS = 12;
    private static final int TOPICS_OF_REQUEST_MAX = 1_000;

    /** The ids of a point's topics, and of the topics that its run found hidden. */
    static Map<String, Uuid> idsIn(Outline point) {
        Map<String, Uuid> ids = new TreeMap<>(point.topicIds());
        point.stock().gaps().stream()
                .filter(gap -> gap.is(Gap.Kind.DENIED_TOPIC))
                .forEach(gap ->
                        ids.put(gap.subject(), point.stock().neededIds().getOrDefault(gap.subject(), Uuid.ZERO)));
        return ids;
    }

    /**
     * Makes the draft incomplete for each former topic that is hidden, unless the user has accepted that.
     *
     * @param undescribed the topics that are listed, but whose settings the user may not read
     */
    void check(Map<String, Uuid> former, Set<String> undescribed, Draft draft)
            throws IOException, InterruptedException {
        Map<String, Uuid> gone = new TreeMap<>(former);
        draft.topics().forEach(topic -> gone.remove(topic.name()));
        gone.keySet().removeIf(name -> !selection.has(name) || gapOf(name).isAmong(selection.accepted()));
        Set<String> hidden = new TreeSet<>();
        for (List<String> some : Parts.ofAtMost(TOPICS_OF_REQUEST_MAX, List.copyOf(gone.keySet()))) {
            hidden.addAll(job.ask(() -> hiddenAmong(some, gone)));
        }
        gone.keySet().removeIf(name -> !hidden.contains(name) && !undescribed.contains(name));
        gone.keySet().forEach(draft::lack);
        draft.setStock(draft.stock()
                .with(gone.keySet().stream().map(DeniedTopics::gapOf).toList(), gone));
        if (!hidden.isEmpty()) {
            job.problem("the backup's user may no longer describe these topics, so the point lacks them: "
                    + Names.shown(hidden));
        }
    }

    private List<String> hiddenAmong(List<String> names, Map<String, Uuid> ids) throws IOException {
        boolean byId = offers.has(ApiKey.METADATA, FIRST_VERSION_WITH_IDS)
                && names.stream().map(ids::get).noneMatch(Uuid::isZero);
        MetadataResponse response = byId
                ? Topics.withIds(offers.brokers(), names.stream().map(ids::get).toList())
                : Topics.named(offers.brokers(), names);
        Set<Object> refused = response.topics().stream()
                .filter(topic -> topic.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
                .map(topic -> byId ? topic.topicId() : topic.name())
                .collect(Collectors.toSet());
        return names.stream()
                .filter(name -> refused.contains(byId ? ids.get(name) : name))
                .toList();
    }

    private static Gap gapOf(String topic) {
        return Gap.Kind.DENIED_TOPIC.gap(
                topic,
                List.of(),
                "the backup's user may no longer describe the topic " + topic,
                "Give the user Read and DescribeConfigs on the topic. Until then, no old point is removed.");
    }
}

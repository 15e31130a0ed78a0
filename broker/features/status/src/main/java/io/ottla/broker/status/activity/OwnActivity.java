package io.ottla.broker.status.activity;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.broker.status.lag.GroupLags;
import io.ottla.broker.status.lag.OwnPartitions;
import io.ottla.broker.status.traffic.TrafficAccounts;
import io.ottla.broker.status.traffic.TrafficField;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads this broker's {@link Activity}. Any thread may ask for it. All consoles ask at about the same time, and share
 * one reading. So a hundred consoles cost the shards as much as one.
 */
public final class OwnActivity {
    private static final Logger LOG = LoggerFactory.getLogger(OwnActivity.class);

    private static final long KEPT_MS = Activity.INTERVAL_MS / 2;

    /** Each console gets the reports of all brokers. So the more brokers there are, the shorter is each report. */
    private static final int TOPICS_OF_ALL_REPORTS = 200_000;

    private static final int LAGS_OF_ALL_REPORTS = 5 * Activity.LAGS_MAX;
    private static final int TOPICS_MAX = 10_000;
    private static final int CLIENTS_OF_ALL_REPORTS = 10_000;
    private static final int CLIENTS_MAX = 400;

    private final PartitionService service;
    private final GroupLags lags;
    private final Optional<TrafficAccounts.Reader> traffic;
    private final LongSupplier steadyMs;
    private final AtomicReference<Reading> latest = new AtomicReference<>();

    // Only the running reading uses these two.
    private final TopicRates rates = new TopicRates();
    private final ChosenGroups chosen = new ChosenGroups();

    private record Reading(long beganMs, CompletableFuture<List<RawTaggedField>> report) {}

    /**
     * @param lags for this object alone
     * @param traffic empty unless the broker counts the traffic of users
     */
    public OwnActivity(
            PartitionService service, GroupLags lags, Optional<TrafficAccounts.Reader> traffic, LongSupplier steadyMs) {
        this.traffic = traffic;
        this.service = service;
        this.lags = lags;
        this.steadyMs = steadyMs;
        if (service.partitions().traffic() == null) {
            service.partitions().countTraffic();
        }
    }

    /**
     * Returns the report as an {@link ActivityField}, or no field if the shards do not answer. With accounting, a
     * {@link TrafficField} follows.
     */
    public CompletableFuture<List<RawTaggedField>> report() {
        long nowMs = steadyMs.getAsLong();
        Reading last = latest.get();
        if (last == null || (last.report().isDone() && nowMs - last.beganMs() >= KEPT_MS)) {
            Reading next = new Reading(nowMs, new CompletableFuture<>());
            if (latest.compareAndSet(last, next)) {
                Thread.ofVirtual().name("ottla-activity").start(() -> complete(next));
            }
        }
        return latest.get().report();
    }

    private void complete(Reading reading) {
        List<RawTaggedField> report = List.of();
        try {
            List<RawTaggedField> ofUsers = traffic.isPresent() ? List.of(readUsers(traffic.get())) : List.of();
            report = Stream.concat(ActivityField.of(read()).stream(), ofUsers.stream())
                    .toList();
        } catch (IOException | RuntimeException e) {
            LOG.debug("The activity of this broker could not be read", e);
        } finally {
            reading.report().complete(report);
        }
    }

    private RawTaggedField readUsers(TrafficAccounts.Reader reader) {
        int brokers = Math.max(
                1, service.views().current().image().nodes().allBrokers().size());
        int clientsMax = Math.min(CLIENTS_MAX, CLIENTS_OF_ALL_REPORTS / brokers);
        return new TrafficField(reader.take().join().rates().largest(clientsMax), true).toField();
    }

    private Activity read() throws IOException {
        ClusterView view = service.views().current();
        TopicsImage image = view.image().topics();
        int brokers = Math.max(1, view.image().nodes().allBrokers().size());
        TopicRates.Rates produced = rates.next(
                steadyMs.getAsLong(),
                service.partitions().traffic().sums(image.byName().keySet()),
                name -> image.topic(name).id());
        Map<Uuid, Usage> all = new LinkedHashMap<>(produced.byTopic());
        addSizes(view, all);
        Map<Uuid, Usage> listed = new LinkedHashMap<>();
        Usage others = Usage.NONE;
        for (Map.Entry<Uuid, Usage> topic : busiestFirst(all)) {
            if (listed.size() < Math.min(TOPICS_MAX, TOPICS_OF_ALL_REPORTS / brokers)) {
                listed.put(topic.getKey(), topic.getValue());
            } else {
                others = others.plus(topic.getValue().withKnownRates());
            }
        }
        List<Activity.Group> groups = new ArrayList<>();
        boolean hasAllGroups = addGroups(groups, Math.min(Activity.LAGS_MAX, LAGS_OF_ALL_REPORTS / brokers));
        int partitions = image.counts().leaderless()
                + image.counts().led().values().stream()
                        .mapToInt(Integer::intValue)
                        .sum();
        return new Activity(produced.areKnown(), partitions, listed, others, groups, hasAllGroups);
    }

    private void addSizes(ClusterView view, Map<Uuid, Usage> topics) throws IOException {
        List<ClusterView.Hosted> led = view.hosted().stream()
                .filter(hosted -> hosted.partition().leader() == view.nodeId())
                .toList();
        Map<TopicPartition, Long> sizes = new OwnPartitions(service.partitions())
                .sizes(led.stream().map(ClusterView.Hosted::name).toList());
        for (ClusterView.Hosted hosted : led) {
            Long sizeBytes = sizes.get(hosted.name());
            if (sizeBytes != null) {
                topics.merge(hosted.topic().id(), new Usage(1, sizeBytes, 0, 0), Usage::plus);
            }
        }
    }

    /** The sort is stable. So topics that have had traffic before stay ahead of those that never had any. */
    private static List<Map.Entry<Uuid, Usage>> busiestFirst(Map<Uuid, Usage> topics) {
        return topics.entrySet().stream()
                .sorted(Comparator.comparingDouble(
                        topic -> -topic.getValue().withKnownRates().bytesPerS()))
                .toList();
    }

    /** Returns false if some groups do not fit. */
    private boolean addGroups(List<Activity.Group> groups, int lagsMax) {
        try {
            var found = lags.readRecords(steadyMs.getAsLong(), all -> chosen.choose(all, lagsMax));
            int room = lagsMax;
            for (GroupLags.Records group : found) {
                if (group.byTopic().size() <= room) {
                    room -= group.byTopic().size();
                    Map<String, Long> byTopic = new LinkedHashMap<>();
                    group.byTopic().forEach((topic, lag) -> byTopic.put(topic, lag.orElse(Activity.UNKNOWN_LAG)));
                    groups.add(new Activity.Group(
                            group.group().id(), !group.group().isEmpty(), byTopic));
                }
            }
            return chosen.hasAll() && groups.size() == found.size();
        } catch (IOException e) {
            // The groups get a gap, and the topics keep their values.
            LOG.debug("The lags of this broker's groups could not be read", e);
            return true;
        }
    }
}

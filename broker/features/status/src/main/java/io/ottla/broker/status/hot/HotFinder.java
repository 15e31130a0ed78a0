package io.ottla.broker.status.hot;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds hot partitions, with their keys and clients. A search blocks its thread for about five seconds. Brokers that fail
 * and rights that are missing become notes of the report.
 */
public final class HotFinder {
    /** The time that a search should give a broker to answer. A fetch of remote records may wait 4 s of it. */
    public static final int ANSWER_TIMEOUT_MS = 5_000;

    private static final int TOPICS_MAX = 10;

    /** The time to compare the partitions of all topics. */
    private static final long COMPARE_MS = 1_000;

    /** The time to read the keys of the chosen partitions, while their leaders count clients. */
    private static final long EXAMINE_MS = 2_000;

    /** The bytes to fetch in each of these two steps. */
    private static final long STEP_BYTES = 32 << 20;

    private final BrokerCalls brokers;
    private final ClientClock time;

    /** @param brokers must ask in the name of the user who gets the report */
    public HotFinder(BrokerCalls brokers) {
        this(brokers, ClientClock.REAL);
    }

    HotFinder(BrokerCalls brokers, ClientClock time) {
        this.brokers = brokers;
        this.time = time;
    }

    /** Searches all topics but the internal ones, which are uneven by design. */
    public HotReport inCluster(MetadataResponse cluster) throws InterruptedException {
        // Asked first, since the search's own fetches are traffic too.
        Optional<ClusterTraffic> traffic = ClusterTraffic.ask(
                brokers,
                cluster.brokers().stream()
                        .map(MetadataResponse.MetadataResponseBroker::nodeId)
                        .toList());
        HotReport found = search(
                cluster.topics().stream().filter(topic -> !topic.isInternal()).toList());
        return new HotReport(found.topics(), found.notes(), traffic);
    }

    public HotReport inTopic(MetadataResponseTopic topic) throws InterruptedException {
        return search(List.of(topic));
    }

    private HotReport search(List<MetadataResponseTopic> topics) throws InterruptedException {
        Inquiry inquiry = new Inquiry(brokers);
        List<TopicWrites> active = new RecentWrites(inquiry, time).of(topics);
        if (active.size() > TOPICS_MAX) {
            inquiry.note("Only " + TOPICS_MAX + " of " + active.size()
                    + " topics with traffic are shown. Ask for another by its name.");
        }
        List<TopicSurvey> surveys =
                choose(active).map(writes -> new TopicSurvey(inquiry, writes)).toList();
        surveys.forEach(survey -> survey.choosePartitions(budget(COMPARE_MS, surveys.size())));

        boolean areClientsCounted = false;
        for (TopicSurvey survey : surveys) {
            areClientsCounted |= survey.watchClients();
        }
        long endMs = time.steadyMs() + EXAMINE_MS;
        surveys.forEach(survey -> survey.readKeys(budget(EXAMINE_MS, surveys.size())));
        if (areClientsCounted) {
            time.sleep(endMs - time.steadyMs());
        }
        List<HotReport.Topic> found = surveys.stream()
                .map(TopicSurvey::report)
                .sorted(Comparator.comparing(topic -> !topic.isHot()))
                .toList();
        return new HotReport(found, inquiry.notes());
    }

    /** Gives half of the places to the busiest topics, and the others first to skewed ones. The busiest comes first. */
    private static Stream<TopicWrites> choose(List<TopicWrites> topics) {
        Comparator<TopicWrites> busiestFirst =
                Comparator.comparingDouble(TopicWrites::offsetsPerMs).reversed();
        List<TopicWrites> ranked = topics.stream().sorted(busiestFirst).toList();
        return Stream.concat(
                        ranked.stream().limit(TOPICS_MAX / 2),
                        ranked.stream().skip(TOPICS_MAX / 2).sorted(Comparator.comparing(topic -> !topic.isSkewed())))
                .limit(TOPICS_MAX)
                .sorted(busiestFirst);
    }

    /** One topic's part of a step. */
    private ReadBudget budget(long stepMs, int topics) {
        return new ReadBudget(time, stepMs / topics, STEP_BYTES / topics);
    }
}

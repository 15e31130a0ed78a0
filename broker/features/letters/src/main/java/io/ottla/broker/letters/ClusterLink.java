package io.ottla.broker.letters;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A user's connections to a cluster, and the topics that it has described. For use by one thread. */
public final class ClusterLink {
    private final BrokerCalls brokers;
    private final ClientClock clock;
    private final long patienceMs;
    private final Map<String, Reply<MetadataResponseTopic>> topics = new HashMap<>();

    /** @param patienceMs the time for which a request is repeated, as while a leader changes */
    public ClusterLink(BrokerCalls brokers, ClientClock clock, long patienceMs) {
        this.brokers = brokers;
        this.clock = clock;
        this.patienceMs = patienceMs;
    }

    BrokerCalls brokers() {
        return brokers;
    }

    ClientClock clock() {
        return clock;
    }

    /** Repeats a step until it succeeds or fails for good. Each new attempt looks for the leaders again. */
    <R> R insist(Patience.Step<R> step) throws IOException {
        try {
            return new Patience(clock, patienceMs).ask(step, passing -> topics.clear());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    void sleep(long ms) throws IOException {
        try {
            clock.sleep(ms);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static LastingException interrupted() {
        Thread.currentThread().interrupt();
        return new LastingException("interrupted");
    }

    /** Describes a topic with the user's rights on it, in one attempt. */
    Reply<MetadataResponseTopic> describe(String name) throws IOException {
        if (!topics.containsKey(name)) {
            MetadataResponseTopic topic =
                    Topics.withRights(brokers, List.of(name)).topics().getFirst();
            topics.put(name, Reply.of(topic, topic.errorCode(), null));
        }
        return topics.get(name);
    }

    /**
     * Returns a topic's settings, in one attempt; empty if the user may not see them. The rights are checked first, since
     * a broker logs each refusal.
     *
     * @param keys null for all
     */
    Optional<Map<String, String>> settingsOf(String name, List<String> keys) throws IOException {
        String action = "describe the topic " + name;
        int rights = RefusedException.unless(action, describe(name)).topicAuthorizedOperations();
        if ((rights & Operation.DESCRIBE_CONFIGS.bit()) == 0) {
            return Optional.empty();
        }
        var told = Configs.describe(brokers, List.of(ConfigResource.topic(name)), keys)
                .getFirst();
        return told.isForbidden()
                ? Optional.empty()
                : Optional.of(RefusedException.unless(action, told).values());
    }

    LedPartition leaderOf(Uuid topicId, TopicPartition partition) throws IOException {
        MetadataResponseTopic topic =
                RefusedException.unless("find the topic " + partition.topic(), describe(partition.topic()));
        if (!topic.topicId().equals(topicId)) {
            throw new LastingException("the topic " + partition.topic() + " was deleted and created again");
        }
        return topic.partitions().stream()
                .filter(each -> each.partitionIndex() == partition.partition() && each.leaderId() >= 0)
                .findFirst()
                .map(each -> new LedPartition(topicId, partition, each.leaderId()))
                .orElseThrow(() -> new IOException(partition + " has no leader"));
    }

    /** Returns an offset of each partition, in the order of the partitions. See {@link PartitionReads#offsets}. */
    List<Long> offsets(String name, long timestamp) throws IOException {
        return insist(() -> {
            List<LedPartition> all =
                    LedPartition.allOf(RefusedException.unless("find the topic " + name, describe(name)));
            Map<TopicPartition, Long> found = PartitionReads.offsets(brokers, LedPartition.byLeader(all), timestamp);
            if (found.size() < all.size()) {
                throw new IOException("a partition of " + name + " has no leader that responds");
            }
            return List.copyOf(new TreeMap<>(found).values());
        });
    }
}

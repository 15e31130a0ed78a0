package io.ottla.broker.provision.loss;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.RecordDeletions;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.provision.offset.RefusedChangeException;
import io.ottla.broker.provision.offset.RefusedChangeException.Kind;
import io.ottla.broker.provision.offset.TopicLogs;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The deletion of a topic's records up to the end offsets of a moment. Later records stay.
 *
 * @param logs the partitions of {@code ends}
 */
public record Emptying(String topic, TopicLogs logs, Map<TopicPartition, Long> ends) {
    private static final int TIMEOUT_MS = 10_000;

    /** Reads the present end offsets. Refuses a topic whose settings keep its records. */
    public static Emptying upToNow(String topic, TopicLogs logs) throws IOException {
        Emptying emptying = new Emptying(topic, logs, new TreeMap<>(logs.offsets(PartitionReads.LATEST)));
        emptying.checkSettings();
        return emptying;
    }

    /** The request has no dry run. A user who may not see the settings learns of these causes only from {@link #make}. */
    private void checkSettings() throws IOException {
        Map<String, String> settings = Configs.withSynonyms(logs.client(), ConfigResource.topic(topic))
                .value()
                .values();
        if (settings.getOrDefault("cleanup.policy", "").equals("compact")) {
            throw kept("it has cleanup.policy=compact");
        }
        if (Boolean.parseBoolean(settings.get(OttlaConfigKeys.DELETION_PROTECTION))) {
            throw kept("it has " + OttlaConfigKeys.DELETION_PROTECTION + "=true. To go on, first set that to false");
        }
        if (TopicMirror.of(settings).filter(mirror -> !mirror.isPromoted()).isPresent()) {
            throw kept("it is a mirror, and follows its source until its promotion");
        }
    }

    public RecordLoss loss(BrokerCalls brokers) throws IOException {
        return LossSurvey.before(brokers, topic, ends);
    }

    public void make() throws IOException {
        var leaders = LedPartition.byLeader(logs.partitions().values());
        var replies = RecordDeletions.before(logs.client(), leaders, ends, TIMEOUT_MS);
        long emptied = replies.values().stream().filter(Reply::isOk).count();
        for (TopicPartition partition : ends.keySet()) {
            Reply<Void> reply = replies.getOrDefault(partition, Reply.of(ErrorCode.LEADER_NOT_AVAILABLE.code(), null));
            if (reply.error() == ErrorCode.POLICY_VIOLATION && emptied == 0) {
                throw kept("it is only compacted, is protected, is a mirror, or holds the schemas");
            }
            if (!reply.isOk()) {
                throw new RefusedChangeException(
                        Kind.of(reply),
                        emptied + " of " + ends.size() + " partitions were emptied, but not " + partition + ": "
                                + reply.reason());
            }
        }
    }

    private RefusedChangeException kept(String cause) {
        return new RefusedChangeException(Kind.REJECTED, "topic " + topic + " cannot be emptied, since " + cause);
    }
}

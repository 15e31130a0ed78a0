package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.control.balance.ClusterAdmin;
import io.ottla.broker.mirror.transfer.Leaders;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Patience;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.controller.access.Operation;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The cluster that gets the topics. A request may be repeated after an {@link IOException}. For use by one thread. */
final class TargetCluster {
    private final BrokerCalls calls;
    private final Job job;
    private Leaders leaders = new Leaders();

    TargetCluster(BrokerCalls calls, Job job) {
        this.calls = calls;
        this.job = job;
    }

    /** Checks that the user is an administrator, and that the brokers have tiered storage. Returns the cluster's id. */
    String survey() throws IOException {
        var running = Topics.none(calls).brokers().stream().map(broker -> broker.nodeId());

        for (int brokerId : running.sorted().toList()) {

            if (!(Boolean) configsOf(brokerId).get("remote.log.storage.system.enable")) {
                throw new LastingException(
                        "broker " + brokerId + " has no tiered storage; start it with the bucket's settings");
            }
        }
        var cluster = check("describe the cluster", Nodes.registered(calls, true));
        if ((cluster.clusterAuthorizedOperations() & Operation.ALTER.bit()) == 0) {
            throw noRight("alter the cluster");
        }
        return cluster.clusterId().strip();
    }

    private BrokerConfigs configsOf(int brokerId) throws IOException {
        var reply = Configs.describe(calls, List.of(ConfigResource.broker(brokerId)), null)
                .getFirst();
        return BrokerConfigs.of(
                check("read the settings of broker " + brokerId, reply).values());
    }

    /** Asks for a topic; empty if the cluster has none of this name. */
    Optional<MetadataResponseTopic> topic(String name) throws IOException {
        Reply<MetadataResponseTopic> reply = Topics.one(calls, name);
        if (reply.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            return Optional.empty();
        }
        return Optional.of(check("describe it", reply));
    }

    /** True if a topic is or was a mirror. False also if the user may not see its settings. */
    boolean isMirror(String name) throws IOException {
        String key = OttlaConfigKeys.MIRROR_SOURCE;
        var reply = Configs.describe(calls, List.of(ConfigResource.topic(name)), List.of(key))
                .getFirst();
        return reply.isOk() && !reply.value().values().getOrDefault(key, "").isEmpty();
    }

    Leader leaderOf(RemotePartition partition) throws IOException {
        var name = new TopicPartition(partition.topic(), partition.partition());
        if (!leaders.has(name.topic(), partition.topicId())) {
            leaders.learn(Topics.all(calls));
        }
        var known = leaders.of(name, partition.topicId()).orElseThrow(() -> new IOException(name + " has no leader"));
        return new Leader(this, new LedPartition(partition.topicId(), name, known.brokerId()), known.epoch());
    }

    BrokerCalls calls() {
        return calls;
    }

    /** Like {@link LastingException#check}, with advice for a missing right. */
    <T> T check(String action, Reply<T> reply) throws IOException {
        if (reply.isForbidden()) {
            throw noRight(action);
        }
        return LastingException.check(action, reply);
    }

    private LastingException noRight(String action) {
        return new LastingException("no right to " + action + "; " + ClusterAdmin.ADVICE_FOR_COMMANDS);
    }

    /**
     * Repeats requests until they succeed, or the job's timeout is over.
     *
     * @throws IOException when no broker answers by then, so that further steps are useless
     */
    <R> R patiently(Patience.Step<R> requests) throws IOException, InterruptedException {
        try {
            return job.patience().ask(requests, passing -> leaders = new Leaders());
        } catch (LastingException refusal) {
            throw refusal;
        } catch (IOException passing) {
            Topics.none(calls);
            throw new LastingException(passing.getMessage() + ". The brokers' logs tell why");
        }
    }
}

package io.ottla.broker.control.health;

import io.ottla.controller.ImageListener;
import io.ottla.controller.Metadata;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why replicas leave the in-sync replicas, on the active controller and on their partitions' leaders. It reads the
 * metadata, and so covers each decision of any controller. A change of the metadata gives one line for each broker and
 * reason. Called on the controller's thread.
 */
public record InSyncNews(Metadata metadata, int nodeId) implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(InSyncNews.class);

    private record Departure(int brokerId, String reason) {}

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        boolean isActive = metadata.quorum().leaderId().orElse(-1) == nodeId;
        Map<Departure, List<TopicPartition>> departures = new LinkedHashMap<>();
        for (ImageDelta.TopicDelta topic : delta.topics().values()) {
            if (topic instanceof ImageDelta.Changed changed) {
                for (int id : changed.partitions()) {
                    PartitionRegistration was = changed.before().partition(id);
                    PartitionRegistration is = changed.after().partition(id);
                    if (was != null && (isActive || was.leader() == nodeId || is.leader() == nodeId)) {
                        was.isr()
                                .filter(replica -> !is.isr().contains(replica))
                                .toList()
                                .forEach(replica -> departures
                                        .computeIfAbsent(
                                                new Departure(
                                                        replica,
                                                        reason(replica, was, is, before.nodes(), after.nodes())),
                                                any -> new ArrayList<>())
                                        .add(new TopicPartition(changed.after().name(), id)));
                    }
                }
            }
        }
        departures.forEach((departure, names) -> LOG.info(
                "Broker {} has left the ISR of {} partitions, such as {}: {}",
                departure.brokerId(),
                names.size(),
                names.getFirst(),
                departure.reason()));
    }

    private static String reason(
            int replica, PartitionRegistration was, PartitionRegistration is, NodesImage before, NodesImage after) {
        BrokerRegistration broker = after.broker(replica);
        if (!is.replicas().contains(replica)) {
            return "a reassignment has removed its replicas";
        }
        if (broker == null) {
            return "it was unregistered";
        }
        if (before.broker(replica) != null && before.broker(replica).epoch() != broker.epoch()) {
            return "it has restarted";
        }
        if (!broker.isActive()) {
            return broker.inControlledShutdown()
                    ? "it shuts down"
                    : "it is fenced, since it has ended, is silent, or has asked for it";
        }
        if (is.directoryOf(replica).equals(DirectoryIds.LOST)) {
            return "its replicas have failed or stepped aside. Its own log tells why";
        }
        if (!broker.hasOnline(is.directoryOf(replica)) || !broker.hasOnline(was.directoryOf(replica))) {
            return "its log directory has failed or was replaced";
        }
        if (is.hasLeader() && !was.isr().contains(is.leader())) {
            return "a replica outside the ISR was elected, since this one is out of reach, is damaged, or lacks records";
        }
        return was.leader() == replica
                ? "other nodes cannot reach it"
                : "it is out of reach, or lags. The leader logs a warning if it lags";
    }
}

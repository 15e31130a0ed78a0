package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.spread.Moves;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reassignments;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.wire.message.DescribeQuorumResponse;
import java.io.IOException;
import java.util.List;

/**
 * Asks the brokers for facts that the regular {@link Census} does not collect, such as the controllers. Has no
 * state.
 */
final class Inquiries {
    private static final int MOVES_TIMEOUT_MS = 60_000;

    private Inquiries() {}

    /**
     * Checks that the user may see a group.
     *
     * @throws Refusal with Kafka's reason if not
     */
    static void checkGroup(ClusterClient client, String group) throws IOException, Refusal {
        var members = new GroupMembers(client, BrokerCalls.ANY, ConsumerMetadata::assignment);
        var reply = members.describe("classic", List.of(group)).getFirst();
        if (reply.isForbidden()) {
            throw Refusal.of(403, "group " + group, reply);
        }
    }

    /**
     * Adds the controllers, and the replicas that are moving, to the page about the cluster. Only the active controller
     * knows them. Without one, the page says so, and has the other facts nevertheless. Writes null for what the user
     * may not know.
     */
    static JsonObject addTo(JsonObject page, ClusterClient client) {
        try {
            var moving = Reassignments.ongoing(client, MOVES_TIMEOUT_MS);
            DescribeQuorumResponse quorum = Nodes.quorum(client);
            Topics.none(client);
            return addControllers(Moves.addTo(page, moving, client), quorum).putNull("controllerProblem");
        } catch (IOException e) {
            return page.putNull("moves")
                    .putNull("activeController")
                    .putNull("controllers")
                    .put("controllerProblem", "No active controller responds: " + e.getMessage());
        }
    }

    /**
     * Adds the controllers. Each has the time since it last asked the active one for records; null if it never did.
     */
    static JsonObject addControllers(JsonObject page, DescribeQuorumResponse answer) {
        if (Reply.of(answer.errorCode(), null).isForbidden()) {
            return page.putNull("activeController").putNull("controllers");
        }
        if (answer.topics().isEmpty()) {
            return page;
        }
        DescribeQuorumResponse.PartitionData log =
                answer.topics().getFirst().partitions().getFirst();
        // The active controller gives the present time as its own.
        long nowMs = log.currentVoters().stream()
                .mapToLong(DescribeQuorumResponse.ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(0);
        return page.put("activeController", log.leaderId()).put("controllers", log.currentVoters(), voter -> {
            JsonObject json = new JsonObject()
                    .put("id", voter.replicaId())
                    .put("behind", Math.max(0, log.highWatermark() - voter.logEndOffset()));
            return voter.lastFetchTimestamp() < 0
                    ? json.putNull("silentMs")
                    : json.put("silentMs", nowMs - voter.lastFetchTimestamp());
        });
    }
}

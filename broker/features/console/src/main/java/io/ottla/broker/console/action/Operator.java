package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.plan.ClusterTopics;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;

/** The user who makes a change. Some requests have no dry run, so their previews ask for the user's rights. */
record Operator(ClusterClient client) {
    /** By convention, programs such as Debezium keep their own state in topics with this prefix. */
    private static final String INTERNAL_PREFIX = "__";

    String name() {
        return client.home().session().principal().name();
    }

    void requireAlterOnCluster() throws IOException, Refusal {
        int allowed =
                Refusal.check("the cluster", Nodes.registered(client, true)).clusterAuthorizedOperations();
        if ((allowed & Operation.ALTER.bit()) == 0) {
            throw new Refusal(Refusal.FORBIDDEN, "you lack the right to alter the cluster");
        }
    }

    /** For a topic that need not exist, whose rights no broker tells. The brokers still decide the change itself. */
    void requireOnName(String topic, Operation needed, String verb) throws Refusal {
        if (client.rights().lacks(needed, ResourceKind.TOPIC, topic)) {
            throw new Refusal(Refusal.FORBIDDEN, "you lack the right to " + verb + " topic " + topic);
        }
    }

    /**
     * Describes a topic that is not internal, and on which the user has a right.
     *
     * @param verb the change, for a refusal
     */
    MetadataResponse.MetadataResponseTopic topic(String name, Operation needed, String verb)
            throws IOException, Refusal {
        if (ClusterTopics.holdsState(name) || name.startsWith(INTERNAL_PREFIX)) {
            throw Refusal.wrong("topic " + name + " is internal, and the console does not " + verb + " such a topic");
        }
        var topic = Topics.withRights(client, List.of(name)).topics().getFirst();
        Refusal.check("topic " + name, Reply.of(topic.errorCode(), null));
        if ((topic.topicAuthorizedOperations() & needed.bit()) == 0) {
            throw new Refusal(Refusal.FORBIDDEN, "you lack the right to " + verb + " topic " + name);
        }
        return topic;
    }
}

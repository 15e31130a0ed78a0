package io.ottla.broker.node;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.tier.Tiering;
import io.ottla.broker.tier.follow.LeaderQuestions;
import io.ottla.broker.tier.follow.TierFollowing;

/** Joins tiered storage and replication. */
final class TierFollowWiring {
    private TierFollowWiring() {}

    /** Called before any log is opened, since an empty one must not lead at once. */
    static void start(Node node, Tiering tiering, PartitionService service, ReplicationWiring replication) {
        PeerCalls peers = replication.callsUntilFenced();
        node.parts().add("The connections for tiered followers", peers::close);
        var leaders = new LeaderQuestions(
                node.id(),
                peers,
                id -> replication.others().flatMap(others -> others.addressOf(id)),
                node.settings().broker().requestTimeoutMs());
        var following = new TierFollowing(tiering, service.partitions(), service.views(), leaders);
        PeerCalls trials = replication.callsUntilFenced();
        node.parts().add("The connections for trial fetches", trials::close);
        following.start(trials);
        replication.skip(following);
    }
}

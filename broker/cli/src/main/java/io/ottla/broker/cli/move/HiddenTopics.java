package io.ottla.broker.cli.move;

import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Topics;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;

/** Notes that the check may have left topics out, since a cluster lists only the topics that the user may describe. */
public final class HiddenTopics {
    private HiddenTopics() {}

    public static List<Finding> findings(BrokerCalls brokers, MetadataResponse metadata) throws IOException {
        var hidden = new HiddenNames(
                brokers, Topics.ids(metadata)::containsKey, HiddenNames.aclsOf(brokers), HiddenNames.Wording.OF_BACKUP);
        return hidden
                .topics(".*", name -> false)
                .map(
                        gap -> Finding.note(
                                Finding.CLUSTER,
                                "it may have topics that this user may not describe, and those are not checked. Give the user Describe and DescribeConfigs on all topics, and repeat the check"))
                .stream()
                .toList();
    }
}

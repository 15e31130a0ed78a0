package io.ottla.broker.peer.client;

import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.io.IOException;
import java.util.List;

/** A right on a group, which its coordinator tells among the group's authorized operations. */
public enum GroupRight {
    READ("Read", 3),
    DELETE("Delete", 6);

    /** The authorized operations in a response with an error. */
    private static final int UNTOLD = Integer.MIN_VALUE;

    private final String aclName;
    private final int bit;

    GroupRight(String aclName, int bit) {
        this.aclName = aclName;
        this.bit = bit;
    }

    public String aclName() {
        return aclName;
    }

    /** @param type the group's type in lower case, such as {@code consumer} */
    public boolean isDenied(BrokerCalls brokers, int coordinator, String type, String groupId) throws IOException {
        int operations = operations(brokers, coordinator, type, List.of(groupId));
        return operations != UNTOLD && (operations & (1 << bit)) == 0;
    }

    private static int operations(BrokerCalls brokers, int coordinator, String type, List<String> ids)
            throws IOException {
        return switch (type) {
            case "consumer" -> {
                var request = new ConsumerGroupDescribeRequest().groupIds(ids).includeAuthorizedOperations(true);
                var response = brokers.ask(coordinator, request, ConsumerGroupDescribeResponse.class);
                yield response.groups().getFirst().authorizedOperations();
            }
            case "share" -> {
                var request = new ShareGroupDescribeRequest().groupIds(ids).includeAuthorizedOperations(true);
                var response = brokers.ask(coordinator, request, ShareGroupDescribeResponse.class);
                yield response.groups().getFirst().authorizedOperations();
            }
            case "streams" -> {
                var request = new StreamsGroupDescribeRequest().groupIds(ids).includeAuthorizedOperations(true);
                var response = brokers.ask(coordinator, request, StreamsGroupDescribeResponse.class);
                yield response.groups().getFirst().authorizedOperations();
            }
            default -> {
                var request = new DescribeGroupsRequest().groups(ids).includeAuthorizedOperations(true);
                var response = brokers.ask(coordinator, request, DescribeGroupsResponse.class);
                yield response.groups().getFirst().authorizedOperations();
            }
        };
    }
}

package io.ottla.broker.observe.console;

import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ConsumerGroupDescribeRequest;
import io.ottla.wire.message.ConsumerGroupDescribeResponse;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import io.ottla.wire.message.ShareGroupDescribeRequest;
import io.ottla.wire.message.ShareGroupDescribeResponse;
import io.ottla.wire.message.StreamsGroupDescribeRequest;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Asks a coordinator for the members of groups. Each type of group has a request of its own. */
record MemberLists(ClusterClient client) {
    record Described(String group, short errorCode, List<Snapshot.Member> members) {}

    /** @param type that of all these groups, as ListGroups names it */
    List<Described> of(int broker, String type, List<String> groups) throws IOException {
        return switch (type.toLowerCase(Locale.ROOT)) {
            case "consumer" -> consumer(broker, groups);
            case Snapshot.Group.SHARE -> share(broker, groups);
            case "streams" -> streams(broker, groups);
            default -> classic(broker, groups);
        };
    }

    private List<Described> classic(int broker, List<String> groups) throws IOException {
        var request = new DescribeGroupsRequest().groups(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.DESCRIBE_GROUPS, request, DescribeGroupsResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> new Snapshot.Member(one.memberId(), one.clientId(), one.clientHost()));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> consumer(int broker, List<String> groups) throws IOException {
        var request = new ConsumerGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(
                        broker, ApiKey.CONSUMER_GROUP_DESCRIBE, request, ConsumerGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> new Snapshot.Member(one.memberId(), one.clientId(), one.clientHost()));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> share(int broker, List<String> groups) throws IOException {
        var request = new ShareGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.SHARE_GROUP_DESCRIBE, request, ShareGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> new Snapshot.Member(one.memberId(), one.clientId(), one.clientHost()));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }

    private List<Described> streams(int broker, List<String> groups) throws IOException {
        var request = new StreamsGroupDescribeRequest().groupIds(groups);
        List<Described> all = new ArrayList<>();
        for (var group : client.ask(broker, ApiKey.STREAMS_GROUP_DESCRIBE, request, StreamsGroupDescribeResponse::read)
                .groups()) {
            var members = group.members().stream()
                    .map(one -> new Snapshot.Member(one.memberId(), one.clientId(), one.clientHost()));
            all.add(new Described(group.groupId(), group.errorCode(), members.toList()));
        }
        return all;
    }
}

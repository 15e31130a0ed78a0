package io.ottla.broker.console;

import io.ottla.broker.console.share.Copies;
import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up one group by its name, for the page of a group that a user's copy of the cluster has no room for. */
record LoneGroup(ClusterClient client, Copies copies) {
    /** Only DescribeGroups responds without an error for a group of another type, so its type comes last. */
    private static final List<String> TYPES = List.of("consumer", "share", "streams", "classic");

    private static final int AGES_MAX = 8;

    /** Returns the view with only this group, or without any group if it does not exist. */
    View within(View view, String name) throws IOException {
        int coordinator = Groups.coordinatorOf(client, name).orThrow(Reply::reason);
        Optional<Groups.Listed> listed = find(coordinator, name);
        Map<String, Snapshot.Group> groups = Map.of();
        Snapshot all = view.snapshot();
        if (listed.isPresent()) {
            Copies.Copy copy = copies.newCopy();
            try (GroupCensus census = new GroupCensus(client, AGES_MAX, copy)) {
                groups = census.takeOne(all.takenAtMs(), coordinator, listed.get(), all.topics());
            } finally {
                copy.drop();
            }
        }
        Snapshot snapshot = new Snapshot(
                all.takenAtMs(),
                all.clusterId(),
                all.brokers(),
                all.topics(),
                groups,
                all.folders(),
                all.unreachable(),
                "",
                all.sight());
        return new View(snapshot, List.of(), List.of(), view.problem());
    }

    private Optional<Groups.Listed> find(int coordinator, String name) throws IOException {
        var members = new GroupMembers(client, coordinator, ConsumerMetadata::assignment);
        for (String type : TYPES) {
            Reply<GroupMembers.Group> reply =
                    members.describe(type, List.of(name)).getFirst();
            if (reply.isOk() && !reply.value().state().equals("Dead")) {
                return Optional.of(new Groups.Listed(name, type, reply.value().state()));
            }
            if (reply.error().isRetriable()) {
                throw new IOException(reply.reason());
            }
        }
        return Optional.empty();
    }
}

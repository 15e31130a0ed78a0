package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A group without members, at its coordinator. If a member joins meanwhile, the coordinator refuses new offsets. */
sealed interface IdleGroup permits IdleConsumers, IdleShareGroup {
    int coordinator();

    /** The group's offsets in the topics that the user may see. */
    Map<TopicPartition, Long> offsets() throws IOException, Refusal;

    /** Stores new offsets, in one request. */
    void store(Collection<OffsetStep> steps) throws IOException, Refusal;

    static IdleGroup find(ClusterClient client, String id) throws IOException, Refusal {
        client.learnBrokers();
        var request = new FindCoordinatorRequest().coordinatorKeys(List.of(id));
        var coordinator = client.ask(
                        client.home().brokerId(), ApiKey.FIND_COORDINATOR, request, FindCoordinatorResponse::read)
                .coordinators()
                .getFirst();
        Refusal.check("group " + id, coordinator.errorCode(), coordinator.errorMessage());
        // Only the list tells the type of a group.
        var listed =
                client.ask(coordinator.nodeId(), ApiKey.LIST_GROUPS, new ListGroupsRequest(), ListGroupsResponse::read);
        Refusal.check("group " + id, listed.errorCode(), null);
        var group = listed.groups().stream()
                .filter(one -> one.groupId().equals(id))
                .findAny()
                .orElseThrow(() -> Refusal.notFound("there is no group " + id));
        if (!group.groupState().equalsIgnoreCase("empty")) {
            throw new Refusal(Refusal.CONFLICT, "group " + id + " has members: stop its consumers first");
        }
        return group.groupType().equalsIgnoreCase("share")
                ? new IdleShareGroup(client, coordinator.nodeId(), id)
                : new IdleConsumers(client, coordinator.nodeId(), id);
    }

    static Collection<List<OffsetStep>> byTopic(Collection<OffsetStep> steps) {
        return steps.stream()
                .collect(Collectors.groupingBy(OffsetStep::topicId))
                .values();
    }

    /** Refuses unless each partition's offset was stored. The refusal says how many were. */
    static void checkStored(List<Short> errorCodes) throws Refusal {
        int stored = Collections.frequency(errorCodes, ErrorCode.NONE.code());
        for (short errorCode : errorCodes) {
            Refusal.check(
                    "the coordinator has confirmed " + stored + " of " + errorCodes.size() + " offsets",
                    errorCode,
                    null);
        }
    }
}

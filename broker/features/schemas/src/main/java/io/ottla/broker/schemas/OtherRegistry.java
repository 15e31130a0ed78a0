package io.ottla.broker.schemas;

import io.ottla.broker.coordinator.runtime.KeyPlacement;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.TopicImage;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.rest.Server;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeGroupsRequest;
import io.ottla.wire.message.DescribeGroupsResponse;
import java.util.List;

/** Finds a registry of another kind by its group. It appends without a condition, so an id could get two schemas. */
final class OtherRegistry {
    private static final String GROUP = Server.GROUP;
    private static final String OFFSETS = "__consumer_offsets";

    private OtherRegistry() {}

    /** @throws Refusal if the group has members */
    static void checkAbsence(ClusterView view, Brokers brokers, Deadline deadline) throws UnavailableException {
        TopicImage offsets = view.image().topics().topic(OFFSETS);
        if (offsets == null) {
            return;
        }
        int coordinator = offsets.partition(
                        KeyPlacement.partitionOf(GROUP, offsets.partitions().size()))
                .leader();
        try {
            var request = new DescribeGroupsRequest().groups(List.of(GROUP));
            var group = brokers.ask(coordinator, request, DescribeGroupsResponse.class, deadline)
                    .groups()
                    .getFirst();
            if (group.errorCode() != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
                UnavailableException.ifError(coordinator, group.errorCode());
            }
            if (!group.members().isEmpty()) {
                throw new Refusal(
                        Reason.NOT_PERMITTED,
                        "This registry only reads while the group '" + GROUP
                                + "' has members, since another registry then writes " + SchemaTopic.NAME
                                + ". Send changes there, or stop it.");
            }
        } catch (UnavailableException unknown) {
            throw new UnavailableException(
                    "the members of the group '" + GROUP + "' are unknown, since " + unknown.getMessage());
        }
    }
}

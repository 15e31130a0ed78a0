package io.ottla.broker.coordinator.group.streams.state;

import io.ottla.broker.coordinator.group.hash.HashInput;
import io.ottla.broker.coordinator.group.streams.task.HeldTasks;

/** One thread of a Kafka Streams application. Immutable. */
public record StreamsMember(String memberId, MemberProfile profile, HeldTasks held, MemberReport report) {
    public static StreamsMember joining(String memberId) {
        return new StreamsMember(memberId, MemberProfile.UNKNOWN, HeldTasks.NONE, MemberReport.NONE);
    }

    public String processId() {
        return profile.placement().processId();
    }

    public StreamsMember with(MemberProfile other) {
        return new StreamsMember(memberId, other, held, report);
    }

    public StreamsMember with(HeldTasks other) {
        return new StreamsMember(memberId, profile, other, report);
    }

    public StreamsMember with(MemberReport other) {
        return new StreamsMember(memberId, profile, held, other);
    }

    /** A hash of the member's endpoint and of the tasks that can be queried there; 0 without an endpoint. */
    public long endpointHash() {
        if (profile.endpoint().isEmpty()) {
            return 0;
        }
        MemberProfile.Endpoint endpoint = profile.endpoint().get();
        HashInput input = new HashInput().putText(endpoint.host()).putInt(endpoint.port());
        held.assigned()
                .roles()
                .forEach((task, role) -> input.putText(task.subtopologyId())
                        .putInt(task.partition())
                        .putText(role.name()));
        return input.hash();
    }
}

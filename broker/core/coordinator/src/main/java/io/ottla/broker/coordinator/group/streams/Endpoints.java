package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.streams.state.MemberProfile;
import io.ottla.broker.coordinator.group.streams.state.StreamsMember;
import io.ottla.broker.coordinator.group.streams.task.TaskRole;
import io.ottla.broker.coordinator.group.streams.task.Tasks;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.Endpoint;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.ottla.wire.message.StreamsGroupHeartbeatResponse.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists where the state of each partition can be queried. Members need this list to route interactive queries. */
record Endpoints(Situation situation) {
    /**
     * The list's epoch after a member's change; 0 if the list is empty. Members only send the epoch back, so it is a
     * hash of the list. A counter would start again under a new coordinator, which could then take an old list for new.
     */
    int epochAfter(StreamsMember before, StreamsMember after) {
        long hash = situation.group().endpointsHash();
        if (!after.equals(before)) {
            hash += after.endpointHash() - before.endpointHash();
        }
        return hash == 0 ? 0 : Long.hashCode(hash + situation.topicsHash()) & Integer.MAX_VALUE;
    }

    /** An entry for each member that has an endpoint. */
    List<EndpointToPartitions> of(Stream<StreamsMember> members) {
        return members.flatMap(
                        member -> member
                                .profile()
                                .endpoint()
                                .map(at -> entry(at, member.held().assigned()))
                                .stream())
                .toList();
    }

    private EndpointToPartitions entry(MemberProfile.Endpoint endpoint, Tasks tasks) {
        return new EndpointToPartitions()
                .userEndpoint(new Endpoint().host(endpoint.host()).port(endpoint.port()))
                .activePartitions(partitions(tasks, role -> role == TaskRole.ACTIVE))
                .standbyPartitions(partitions(tasks, role -> role != TaskRole.ACTIVE));
    }

    private List<TopicPartition> partitions(Tasks tasks, Predicate<TaskRole> isWanted) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        tasks.roles().forEach((task, role) -> {
            for (String topic : situation.topology().inputsOf(task)) {
                if (isWanted.test(role) && exists(topic, task.partition())) {
                    byTopic.computeIfAbsent(topic, name -> new ArrayList<>()).add(task.partition());
                }
            }
        });
        return byTopic.entrySet().stream()
                .map(each -> new TopicPartition().topic(each.getKey()).partitions(each.getValue()))
                .toList();
    }

    private boolean exists(String topic, int partition) {
        return situation
                .topics()
                .byName(topic)
                .filter(found -> partition < found.partitionCount())
                .isPresent();
    }
}

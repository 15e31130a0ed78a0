package io.ottla.broker.peer.client;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.DeleteGroupsRequest;
import io.ottla.wire.message.DeleteGroupsResponse;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.ListGroupsRequest;
import io.ottla.wire.message.ListGroupsResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;

/** Finds, lists and deletes groups of all types. See also {@link GroupMembers} and {@link GroupOffsets}. */
public final class Groups {
    private static final int FIRST_VERSION_WITH_MANY_KEYS = 4;
    private static final List<String> STATES_WITH_MEMBERS =
            List.of("Stable", "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "NotReady");

    private Groups() {}

    /** @param type as ListGroups names it. No other answer tells it */
    public record Listed(String id, String type, String state) {
        public boolean isShare() {
            return type.equalsIgnoreCase("share");
        }

        public boolean isEmpty() {
            return state.equalsIgnoreCase("empty");
        }
    }

    /** Finds a group's coordinator, which can then be asked by its id. */
    public static Reply<Integer> coordinatorOf(BrokerCalls brokers, String groupId) throws IOException {
        return coordinatorOf(brokers, groupId, (byte) 0);
    }

    /** @param keyType as in FindCoordinator */
    static Reply<Integer> coordinatorOf(BrokerCalls brokers, String key, byte keyType) throws IOException {
        Topics.none(brokers);
        IntFunction<ApiMessage> request = version -> version >= FIRST_VERSION_WITH_MANY_KEYS
                ? new FindCoordinatorRequest().keyType(keyType).coordinatorKeys(List.of(key))
                : new FindCoordinatorRequest().keyType(keyType).key(key);
        var answer = (FindCoordinatorResponse)
                brokers.send(BrokerCalls.ANY, new BrokerCalls.Call(ApiKey.FIND_COORDINATOR, request, true));
        if (answer.coordinators().isEmpty()) {
            return Reply.of(answer.nodeId(), answer.errorCode(), answer.errorMessage());
        }
        var found = answer.coordinators().getFirst();
        return Reply.of(found.nodeId(), found.errorCode(), found.errorMessage());
    }

    /** Lists the groups that a broker coordinates. */
    public static Reply<List<Listed>> list(BrokerCalls brokers, int coordinator) throws IOException {
        return in(brokers.ask(coordinator, new ListGroupsRequest(), ListGroupsResponse.class));
    }

    /** Asks for all groups but the abandoned ones, whose lag concerns nobody. Kafka has deleted such groups. */
    public static ListGroupsRequest notAbandoned() {
        return new ListGroupsRequest()
                .unknownTaggedFields(List.of(new RawTaggedField(PrivateTags.NOT_ABANDONED, new byte[0])));
    }

    /** Lists a broker's groups without those in the state Empty, which are often most. */
    public static Reply<List<Listed>> listWithMembers(BrokerCalls brokers, int coordinator) throws IOException {
        var request = new ListGroupsRequest().statesFilter(STATES_WITH_MEMBERS);
        return in(brokers.ask(coordinator, request, ListGroupsResponse.class));
    }

    public static Reply<List<Listed>> in(ListGroupsResponse answer) {
        var groups =
                answer.groups().stream().map(each -> new Listed(each.groupId(), each.groupType(), each.groupState()));
        return Reply.of(groups.toList(), answer.errorCode(), null);
    }

    public static Reply<Void> delete(BrokerCalls brokers, int coordinator, String groupId) throws IOException {
        var request = new DeleteGroupsRequest().groupsNames(List.of(groupId));
        var answer = brokers.askOnce(coordinator, request, DeleteGroupsResponse.class);
        return Reply.of(answer.results().getFirst().errorCode(), null);
    }
}

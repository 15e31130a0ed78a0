package io.ottla.broker.coordinator.share.client;

import io.ottla.broker.coordinator.share.StateCommand;
import io.ottla.broker.coordinator.share.message.PartitionAnswer;
import io.ottla.broker.coordinator.share.message.StateApi;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Sends the calls of one API to other brokers. A request is for one group. So each group has one request under way to a
 * broker, and the calls that come meanwhile share the next one. Any thread may call {@link #send}; one shard owns the
 * state.
 */
final class RemoteCalls<C extends StateCommand.Request<T>, T> {
    /** A request takes no more calls once it has so many partitions and batches. The receiver's heap limits them. */
    static final int ELEMENTS_MAX = 2_000;

    private final StateApi<C, T, ?, ?> api;
    private final CoordinatorLink link;
    private final Shard home;

    /** The calls that wait, for each lane with a request that is under way or about to be sent. */
    private final Map<Lane, Queue<Call<C, T>>> lanes = new HashMap<>();

    private record Lane(PeerAddress broker, String groupId) {}

    private record Call<C, T>(C command, Consumer<StateAnswer<T>> then) {}

    RemoteCalls(StateApi<C, T, ?, ?> api, CoordinatorLink link, Shard home) {
        this.api = api;
        this.link = link;
        this.home = home;
    }

    /** Makes one attempt. If the broker does not answer, {@code then} gets {@code COORDINATOR_NOT_AVAILABLE}. */
    void send(int brokerId, C command, Consumer<StateAnswer<T>> then) {
        Optional<PeerAddress> broker = link.addresses().apply(brokerId);
        if (broker.isEmpty()) {
            then.accept(StateAnswer.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        Lane lane = new Lane(broker.get(), command.key().groupId());
        home.sendEvenIfFull(turn -> {
            if (!lanes.containsKey(lane)) {
                lanes.put(lane, new ArrayDeque<>());
                // Calls that are in the inbox already join the request.
                home.sendEvenIfFull(later -> sendNext(lane));
            }
            lanes.get(lane).add(new Call<>(command, then));
        });
    }

    private void sendNext(Lane lane) {
        Map<SharePartitionKey, Call<C, T>> calls = take(lanes.get(lane));
        if (calls.isEmpty()) {
            lanes.remove(lane);
            return;
        }
        List<C> commands = calls.values().stream().map(Call::command).toList();
        PeerCall<List<PartitionAnswer<T>>> request = new PeerCall<>(
                api.key(),
                api.key().versions(),
                version -> api.request(lane.groupId(), commands),
                api::answers,
                link.timeoutMs());
        try {
            link.peers()
                    .call(lane.broker(), request, outcome -> home.sendEvenIfFull(turn -> ended(lane, calls, outcome)));
        } catch (RuntimeException unwritable) {
            // A group id that was no valid UTF-8 may have become too long.
            fail(lane, calls, StateAnswer.failed(ErrorCode.INVALID_GROUP_ID, unwritable.getMessage()));
        }
    }

    /** Takes the calls for one request. A response has only one result for each partition. */
    private Map<SharePartitionKey, Call<C, T>> take(Queue<Call<C, T>> waiting) {
        Map<SharePartitionKey, Call<C, T>> calls = new LinkedHashMap<>();
        int elements = 0;
        while (elements < ELEMENTS_MAX
                && !waiting.isEmpty()
                && !calls.containsKey(waiting.peek().command().key())) {
            Call<C, T> call = waiting.remove();
            calls.put(call.command().key(), call);
            elements += elements(call.command());
        }
        return calls;
    }

    private static int elements(StateCommand command) {
        return command instanceof StateCommand.Write write
                ? 1 + write.change().batches().size()
                : 1;
    }

    private void ended(Lane lane, Map<SharePartitionKey, Call<C, T>> calls, Outcome<List<PartitionAnswer<T>>> outcome) {
        if (outcome instanceof Outcome.Answered<List<PartitionAnswer<T>>> answered) {
            sendNext(lane);
            answer(lane, calls, answered.response());
        } else {
            String message = "Broker " + lane.broker().nodeId() + " has not responded.";
            fail(lane, calls, StateAnswer.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, message));
        }
    }

    /** The calls that wait fail too, since their coordinators may have moved by now. */
    private void fail(Lane lane, Map<SharePartitionKey, Call<C, T>> calls, StateAnswer<T> failure) {
        Queue<Call<C, T>> waiting = lanes.remove(lane);
        calls.values().forEach(call -> call.then().accept(failure));
        waiting.forEach(call -> call.then().accept(failure));
    }

    private void answer(Lane lane, Map<SharePartitionKey, Call<C, T>> calls, List<PartitionAnswer<T>> results) {
        if (results.stream().anyMatch(result -> result.answer().error() == ErrorCode.NOT_COORDINATOR)) {
            link.peers().lookAgain(lane.broker());
        }
        for (PartitionAnswer<T> result : results) {
            Call<C, T> call = calls.remove(new SharePartitionKey(lane.groupId(), result.topicId(), result.partition()));
            if (call != null) {
                call.then().accept(result.answer());
            }
        }
        for (Call<C, T> call : calls.values()) {
            call.then()
                    .accept(StateAnswer.failed(
                            ErrorCode.UNKNOWN_SERVER_ERROR, "The share coordinator has left out the partition."));
        }
    }
}

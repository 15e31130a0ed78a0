package io.ottla.broker.coordinator.share;

import static io.ottla.broker.coordinator.share.StateBroker.released;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sharestate.ShareStateHandlers;
import io.ottla.broker.coordinator.share.client.CoordinatorLink;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests calls to the share coordinator of another broker, through encoded requests and their handlers. */
class RemoteCoordinatorTest {
    private final StateBroker stored = StateBroker.withStateTopic();
    private final HandlerTable handlers = new HandlerTable(ShareStateHandlers.of(() -> stored.coordinators));
    private final Queue<Sent<?>> sent = new ArrayDeque<>();
    private final List<StateAnswer<?>> answers = new ArrayList<>();
    private final ShareStates states = stored.client(
            2,
            Optional.of(new CoordinatorLink(
                    new Network(), id -> Optional.of(new PeerAddress("cluster", id, "broker.test", 9092)), 1_000)));

    private record Sent<R>(PeerCall<R> call, ByteBuffer request, Consumer<Outcome<R>> then) {
        void disconnect() {
            then.accept(new Outcome.Disconnected<>("reset"));
        }
    }

    private final class Network implements PeerCalls {
        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            int version = call.versions().highest();
            sent.add(new Sent<>(call, Encoder.encode(call.body().apply(version), version), then));
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}
    }

    /** Answers requests until none is left, and returns their number. */
    private int serve() {
        int requests = 0;
        for (stored.broker.settle(); !sent.isEmpty(); stored.broker.settle()) {
            Sent<?> next = sent.remove();
            answer(next, handlers.find(next.call().api()));
            requests++;
        }
        return requests;
    }

    private <R, Q extends ApiMessage> void answer(Sent<R> next, ApiHandler<Q, ?> handler) {
        int version = next.call().versions().highest();
        ApiMessage response =
                stored.broker.call(handler, version, handler.read(new WireReader(next.request()), version));
        R read = next.call().reader().read(new WireReader(Encoder.encode(response, version)), version);
        next.then().accept(new Outcome.Answered<>(read, version));
    }

    @Test
    void eachApiCarriesItsValues() {
        SharePartitionKey key = stored.key(1);
        states.initialize(key, 2, 5, answers::add);
        serve();
        states.write(key, new StateWrite(2, 0, 6, 4, List.of(released(8, 9, 1))), answers::add);
        serve();
        states.read(key, 3, answers::add);
        serve();
        states.summary(key, answers::add);
        serve();
        states.delete(key, answers::add);
        serve();

        assertThat(answers)
                .containsExactly(
                        StateAnswer.DONE,
                        StateAnswer.DONE,
                        StateAnswer.of(new ShareState(2, 6, List.of(released(8, 9, 1)))),
                        StateAnswer.of(new StateSummary(2, 3, 6, 4)),
                        StateAnswer.DONE);
        assertThat(stored.summary(1)).isEqualTo(StateSummary.NONE);
    }

    @Test
    void eachApiNeedsTheRightOfABroker() {
        GivenRights rights = new GivenRights();
        rights.deny(ResourceKind.CLUSTER_NAME);

        assertThat(Calls.handlers(handlers))
                .hasSize(5)
                .allSatisfy(handler -> assertThat(handler.permit(Calls.context(0, rights), null))
                        .isEqualTo(new Permit.Refused<>(ErrorCode.CLUSTER_AUTHORIZATION_FAILED)));
    }

    @Test
    void callsShareARequestUnlessTheyAreForTheSamePartition() {
        for (int partition : List.of(0, 7, 1, 1, 2)) {
            states.initialize(stored.key(partition), 1, 0, answers::add);
        }

        assertThat(serve()).isEqualTo(2);
        assertThat(answers).extracting(StateAnswer::isFailure).containsExactly(false, true, false, false, false);
    }

    @Test
    void afterABrokenConnectionSentAndWaitingCallsAreRepeated() {
        states.initialize(stored.key(0), 1, 0, answers::add);
        stored.broker.settle();
        states.initialize(stored.key(1), 1, 0, answers::add);

        sent.remove().disconnect();
        stored.broker.advance(10);
        serve();

        assertThat(answers).containsExactly(StateAnswer.DONE, StateAnswer.DONE);
    }

    @ParameterizedTest
    @CsvSource({"0, UNKNOWN_SERVER_ERROR", "40000, INVALID_GROUP_ID"})
    void aCallWithAnUnusableGroupIdEnds(int length, ErrorCode error) {
        states.summary(new SharePartitionKey("g".repeat(length), stored.topicId, 0), answers::add);
        serve();

        assertThat(answers).extracting(StateAnswer::error).containsExactly(error);
    }

    @Test
    void aNegativePartitionIsAnInvalidRequest() {
        states.initialize(stored.key(-1), 1, 0, answers::add);
        serve();

        assertThat(answers).extracting(StateAnswer::error).containsExactly(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void aReplacementTakesEffectOnce() {
        SharePartitionKey key = stored.key(1);
        stored.initialize(1, 2, 9);
        var replacement = new StateWrite(2, 3, 5, 0, List.of(), StateWrite.Kind.REPLACEMENT);
        var next = new StateWrite(2, 3, 6, 0, List.of(), StateWrite.Kind.IN_EPOCH);
        for (StateWrite write : List.of(replacement, next, replacement)) {
            states.write(key, write, answers::add);
            serve();
        }
        stored.reload();
        states.read(key, 4, answers::add);
        serve();

        assertThat(answers.getLast()).isEqualTo(StateAnswer.of(new ShareState(2, 6, List.of(), 3)));
    }
}

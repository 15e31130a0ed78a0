package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.message.ApiVersionsResponse;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the greeting of brokers that do not take the newest version of ApiVersions. */
class GreetingTest {
    private static final PeerSettings OWN = new PeerSettings("node-1", PeerSettings.Limits.DEFAULTS, FakeSocket.TIMES);

    private final FakeSocket toOwnNode = new FakeSocket(OWN);
    private final FakeSocket toSource = new FakeSocket(OWN.toOtherCluster());

    /** A broker's reaction to a greeting that it does not understand. */
    enum Failure {
        RESET(socket -> {
            socket.sent.remove();
            socket.step(time -> socket.connection.lost("Connection reset", time));
        }),
        SILENCE(socket -> {
            socket.sent.remove();
            socket.sleep(FakeSocket.TIMES.greetingMs());
        }),
        ERROR(socket -> socket.answer(socket.takeHeader(ApiKey.API_VERSIONS), refusal(ErrorCode.INVALID_REQUEST))),
        SHORT_ANSWER(socket -> {
            int correlation = socket.takeHeader(ApiKey.API_VERSIONS).correlationId();
            socket.receive(ByteBuffer.allocate(8).putInt(4).putInt(correlation).flip());
        });

        private final Consumer<FakeSocket> reaction;

        Failure(Consumer<FakeSocket> reaction) {
            this.reaction = reaction;
        }

        void strike(FakeSocket socket) {
            socket.step(socket.connection::connected);
            reaction.accept(socket);
        }
    }

    private static ApiVersionsResponse refusal(ErrorCode error) {
        return new ApiVersionsResponse().errorCode(error.code());
    }

    /** Answers as Kafka does before 2.4: in version 0, and without a list. */
    private static void refuseVersion(FakeSocket socket) {
        RequestHeader greeting = socket.takeHeader(ApiKey.API_VERSIONS);
        socket.answer(greeting.requestApiVersion((short) 0), refusal(ErrorCode.UNSUPPORTED_VERSION));
    }

    private static void assertGoesOnInVersion0(FakeSocket socket) {
        assertThat(socket.outcomes).isEmpty();
        RequestHeader greeting = socket.takeHeader(ApiKey.API_VERSIONS);
        assertThat(greeting.requestApiVersion()).isZero();
        socket.answer(greeting, FakeSocket.versions(0, 4));
        socket.answerHeartbeat(7);
        assertThat(socket.outcomes).containsExactly(FakeSocket.answered(7, 4));
    }

    @Test
    void aRefusalWithoutAListIsFollowedByVersion0() {
        toOwnNode.call("a");
        toOwnNode.step(toOwnNode.connection::connected);
        refuseVersion(toOwnNode);

        assertGoesOnInVersion0(toOwnNode);
        assertThat(toOwnNode.connects).isEqualTo(1);
    }

    @Test
    void aRefusalOfVersion0EndsTheAttempt() {
        toSource.call("a");
        toSource.step(toSource.connection::connected);
        refuseVersion(toSource);
        refuseVersion(toSource);

        assertThat(toSource.lastRefusal().detail()).isEqualTo("it responded with UNSUPPORTED_VERSION to ApiVersions");
        assertThat(toSource.connects).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void anotherClusterIsGreetedInVersion0OnANewConnection(Failure failure) {
        toSource.call("a");
        failure.strike(toSource);
        toSource.step(toSource.connection::connected);

        assertGoesOnInVersion0(toSource);
        assertThat(toSource.connects).isEqualTo(2);
        assertThat(toSource.closes).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void aSecondFailureRefusesTheCalls(Failure failure) {
        toSource.call("a");
        failure.strike(toSource);
        failure.strike(toSource);

        assertThat(toSource.lastRefusal().retryMs()).isPositive();
        assertThat(toSource.connects).isEqualTo(2);
    }

    /** Version 0 would not name the expected node. */
    @ParameterizedTest
    @EnumSource
    void aNodeOfTheOwnClusterGetsNoSecondConnection(Failure failure) {
        toOwnNode.call("a");
        failure.strike(toOwnNode);

        assertThat(toOwnNode.lastRefusal().retryMs()).isPositive();
        assertThat(toOwnNode.connects).isEqualTo(1);
    }

    @Test
    void aWrongNodeOfAnotherClusterIsNotAskedAgain() {
        toSource.call("a");
        toSource.step(toSource.connection::connected);
        toSource.answer(toSource.takeHeader(ApiKey.API_VERSIONS), refusal(ErrorCode.REBOOTSTRAP_REQUIRED));

        assertThat(toSource.lastRefusal().cause()).isEqualTo(Refusal.Cause.WRONG_NODE);
    }
}

package io.ottla.broker.data.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.append.BatchSender;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.image.ConfigResource;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A letter waits until it can be written. It is dropped only if its group no longer wants letters. */
@Guarantee("dead-letters")
class LetterFaultsTest {
    private final OtherLeader other = new OtherLeader();

    /** Answers Produce requests with prepared errors, and lets further ones time out. */
    private static final class OtherLeader implements PeerCalls {
        private final Queue<ErrorCode> answers = new ArrayDeque<>();
        private ProduceRequest last;

        @Override
        @SuppressWarnings("unchecked")
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            last = (ProduceRequest) call.body().apply(call.versions().highest());
            if (answers.isEmpty()) {
                then.accept(new Outcome.TimedOut<>());
                return;
            }
            var partition = new ProduceResponse.PartitionProduceResponse()
                    .errorCode(answers.remove().code());
            var topic = new ProduceResponse.TopicProduceResponse().partitionResponses(List.of(partition));
            then.accept(new Outcome.Answered<>(
                    (R) new ProduceResponse().responses(List.of(topic)),
                    call.versions().highest()));
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}
    }

    private PostOffice office(Map<String, String> settings) {
        var remote = new BatchSender.Remote(
                other, id -> id == 2 ? Optional.of(new PeerAddress("c", id, "localhost", 1)) : Optional.empty(), 1_000);
        PostOffice office = new PostOffice(settings, Optional.of(remote));
        office.requests.appendAll("work", 2, "a", "b");
        return office;
    }

    @Test
    void aLetterWaitsForALeader() {
        PostOffice office = office(Map.of());
        Uuid target = office.createTarget();
        office.broker.elect(target, 0, -1);
        office.reject(0);
        office.broker.advance(20_000);
        office.reject(1);
        assertThat(office.reported).isEmpty();
        office.broker.elect(target, 0, SimulatedBroker.NODE_ID);
        office.broker.advance(2_000);
        assertThat(office.values()).containsExactly("a", "b");
        assertThat(office.reported).containsExactly(1, 1);
    }

    @Test
    void anotherBrokerIsAskedUntilItTakesTheLetter() {
        PostOffice office = office(Map.of());
        office.broker.elect(office.createTarget(), 0, 2);
        other.answers.addAll(List.of(ErrorCode.NOT_ENOUGH_REPLICAS, ErrorCode.KAFKA_STORAGE_ERROR));
        office.reject(1);
        office.broker.advance(2_000);
        assertThat(office.reported).isEmpty();
        other.answers.add(ErrorCode.NONE);
        office.broker.advance(2_000);
        assertThat(office.reported).containsExactly(1);
        assertThat(other.last.acks()).isEqualTo((short) -1);
        assertThat(Records.values(other.last
                        .topicData()
                        .getFirst()
                        .partitionData()
                        .getFirst()
                        .records()))
                .containsExactly("0:b");
    }

    @Test
    void aNewLeaderEpochEndsTheAttempts() {
        PostOffice office = office(Map.of());
        Uuid target = office.createTarget();
        office.broker.elect(target, 0, -1);
        office.reject(0);
        office.broker.elect(office.sourceId, 2, SimulatedBroker.NODE_ID);
        office.broker.elect(target, 0, SimulatedBroker.NODE_ID);
        office.reject(1);
        office.broker.advance(2_000);
        assertThat(office.values()).containsExactly("b");
        assertThat(office.reported).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({
        "dlq.missing, does not exist",
        "dlq.closed, errors.deadletterqueue.group.enable",
        "no-prefix, errors.deadletterqueue.topic.name.prefix"
    })
    void lettersWaitUntilTheSettingsAllowThem(String name, String advice) {
        PostOffice office = office(Map.of());
        office.createTarget();
        office.broker.createTopic("dlq.closed", 1);
        office.broker.createTopic("no-prefix", 1, Destination.TOPIC_ENABLE, "true");
        office.setOfGroup(Destination.TOPIC_NAME, name);
        try (LogLines log = new LogLines("io.ottla.broker.data.deadletter")) {
            office.reject(0, 1);
            office.broker.advance(60_000);
            assertThat(office.reported).isEmpty();
            assertThat(log.warnings()).singleElement().asString().contains("wait", advice);
        }

        office.setOfGroup(Destination.TOPIC_NAME, "dlq.work");
        office.broker.advance(2_000);

        assertThat(office.values()).containsExactly("a", "b");
        assertThat(office.reported).containsExactly(1, 1);
    }

    @Test
    void theBrokersPrefixDecidesWhichTopicsTakeLetters() {
        PostOffice office = office(Map.of("errors.deadletterqueue.topic.name.prefix", "letters."));
        office.createTarget();
        office.reject(0);
        office.broker.advance(60_000);
        assertThat(office.values()).isEmpty();

        office.set(new ConfigResource(ConfigResource.Type.BROKER, ""), Destination.NAME_PREFIX, "dlq.w");
        office.broker.advance(2_000);

        assertThat(office.values()).containsExactly("a");
    }

    @Test
    void theLogNamesTheNextObstacleToo() {
        PostOffice office = office(Map.of());
        office.reject(0);
        office.broker.advance(60_000);
        try (LogLines log = new LogLines("io.ottla.broker.data.deadletter")) {
            office.broker.createTopic("dlq.work", 1);
            office.broker.advance(60_000);

            assertThat(log.warnings()).singleElement().asString().contains("takes no dead letters");
        }
    }

    @Test
    void waitingLettersAreDroppedWhenTheGroupNoLongerNamesATopic() {
        PostOffice office = office(Map.of());
        office.reject(0, 1);
        assertThat(office.reported).isEmpty();

        office.setOfGroup(Destination.TOPIC_NAME, null);
        office.broker.advance(2_000);

        assertThat(office.reported).containsExactly(0, 0);
    }

    @Test
    void aMissingTopicIsCreatedIfTheBrokerMay() {
        PostOffice office = office(Map.of("errors.deadletterqueue.auto.create.topics.enable", "true"));
        office.reject(0);
        office.broker.advance(100);
        assertThat(office.values()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC_AUTHORIZATION_FAILED",
        "INVALID_TIMESTAMP",
        "INVALID_RECORD",
        "POLICY_VIOLATION",
        "INVALID_TOPIC_EXCEPTION"
    })
    void aLetterWaitsForARightAClockOrASetting(ErrorCode refusal) {
        PostOffice office = office(Map.of());
        office.broker.elect(office.createTarget(), 0, 2);
        other.answers.addAll(List.of(refusal, ErrorCode.NONE));

        office.reject(0);
        office.broker.advance(100);

        assertThat(office.reported).containsExactly(1);
    }
}

package io.ottla.junit;

import static io.ottla.junit.Traffic.next;
import static io.ottla.junit.Traffic.send;
import static io.ottla.junit.Traffic.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's clients take a chosen fault for the real event. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"a:1", "b:1"})
class ControlledFaultsTest {
    private static final TopicPartition A = new TopicPartition("a", 0);

    private final OttlaControl kafka;

    ControlledFaultsTest(OttlaControl kafka) {
        this.kafka = kafka;
        kafka.reset();
    }

    @Test
    void aLostAnswerDoublesARecordOnlyWithoutIdempotence(
            Producer<String, String> idempotent,
            @ClientProperties("enable.idempotence=false") Producer<String, String> plain)
            throws Exception {
        kafka.on(ApiKey.PRODUCE).topic("a").times(1).loseAnswer();
        kafka.on(ApiKey.PRODUCE).topic("b").times(1).loseAnswer();
        send(plain, "b", "k", "twice");
        send(idempotent, "a", "k", "once");

        assertThat(valuesOf(kafka, "a")).containsExactly("once");
        assertThat(valuesOf(kafka, "b")).containsExactly("twice", "twice");
    }

    @Test
    void anErrorSparesTheOtherTopicsOfItsRequest(
            @ClientProperties("linger.ms=60000") Producer<String, String> producer) {
        kafka.on(ApiKey.PRODUCE).topic("a").fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        Future<?> refused = producer.send(new ProducerRecord<>("a", "refused"));
        Future<?> spared = producer.send(new ProducerRecord<>("b", "spared"));
        producer.flush();

        assertThatThrownBy(refused::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(spared).succeedsWithin(Duration.ZERO);
        assertThat(valuesOf(kafka, "a")).isEmpty();
        assertThat(valuesOf(kafka, "b")).containsExactly("spared");
    }

    @Test
    void anErrorHitsOnlyTheChosenClientAndOnlyAsOftenAsAsked(
            @ClientProperties("client.id=chosen") Producer<String, String> chosen, Producer<String, String> other)
            throws Exception {
        Fault fault = kafka.on(ApiKey.PRODUCE).clientId("chosen").times(2).fail(ErrorCode.NOT_ENOUGH_REPLICAS);
        send(other, "a", "k", "first");
        assertThat(fault.hits()).isZero();

        send(chosen, "a", "k", "retried");
        assertThat(fault.hits()).isEqualTo(2);
        assertThat(valuesOf(kafka, "a")).containsExactly("first", "retried");
    }

    @Test
    void aDelayedAnswerComesAfterItsTimeOrWhenTheFaultIsRemoved(Producer<String, String> producer) throws Exception {
        kafka.on(ApiKey.PRODUCE).times(1).delay(Duration.ofMillis(10));
        send(producer, "b", "k", "soon");

        Fault delay = kafka.on(ApiKey.PRODUCE).delay(Duration.ofDays(1));
        Future<?> sent = producer.send(new ProducerRecord<>("a", "late"));
        delay.awaitHit();
        assertThat(valuesOf(kafka, "a")).containsExactly("late");
        assertThat(sent).isNotDone();
        delay.remove();
        sent.get();
    }

    @Test
    void faultsReachAConsumerThatHasASession(
            Producer<String, String> producer,
            @ClientProperties("fetch.max.wait.ms=20") Consumer<String, String> consumer)
            throws Exception {
        consumer.assign(List.of(A));
        send(producer, "a", "k", "first");
        assertThat(next(consumer)).containsExactly("first");

        kafka.on(ApiKey.FETCH).topic("a").times(1).fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        kafka.on(ApiKey.FETCH).topic("a").times(1).loseAnswer();
        send(producer, "a", "k", "second");
        assertThatThrownBy(() -> next(consumer)).isInstanceOf(TopicAuthorizationException.class);
        assertThat(next(consumer)).containsExactly("second");
    }

    @Test
    void aCommitFailsOnlyForTheChosenGroup(
            @ClientProperties("group.id=chosen") Consumer<String, String> chosen, Consumer<String, String> other) {
        kafka.on(ApiKey.OFFSET_COMMIT).group("chosen").topic("a").fail(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        var offsets = Map.of(A, new OffsetAndMetadata(0));
        other.commitSync(offsets);
        assertThatThrownBy(() -> chosen.commitSync(offsets)).isInstanceOf(GroupAuthorizationException.class);
    }

    @Test
    void metadataFailsOnlyForTheChosenTopic(Producer<String, String> producer) {
        kafka.on(ApiKey.METADATA).topic("a").fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(producer.partitionsFor("b")).hasSize(1);
        assertThatThrownBy(() -> producer.partitionsFor("a")).isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void aFaultWithoutAHitIsReported() {
        Fault fault = kafka.on(ApiKey.PRODUCE).topic("typo").loseAnswer();
        assertThatThrownBy(() -> fault.awaitHit(Duration.ZERO)).hasMessageContaining("no such request came");
        assertThatThrownBy(kafka::endFaults)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("loseAnswer() on Produce of topic typo");
    }
}

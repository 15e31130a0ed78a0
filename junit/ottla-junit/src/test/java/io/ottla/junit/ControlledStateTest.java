package io.ottla.junit;

import static io.ottla.junit.Traffic.next;
import static io.ottla.junit.Traffic.send;
import static io.ottla.junit.Traffic.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.testing.GroupControl;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test reads and changes topics, groups and transactions. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = "a:1")
class ControlledStateTest {
    private static final TopicPartition A = new TopicPartition("a", 0);
    private static final String QUICK = "fetch.max.wait.ms=20";
    private static final String BY_HAND = "enable.auto.commit=false";

    private final OttlaControl kafka;

    ControlledStateTest(OttlaControl kafka) {
        this.kafka = kafka;
        kafka.reset();
    }

    @Test
    void compactionKeepsTombstonesUntilTheyExpire(Admin admin, Producer<String, String> producer) throws Exception {
        Traffic.createCompacted(admin, "table");
        kafka.topic("table").compact();
        send(producer, "table", "kept", "old");
        send(producer, "table", "gone", "old");
        send(producer, "table", "kept", "new");
        send(producer, "table", "gone", null);

        kafka.topic("table").compact();
        kafka.topic("table").compact();
        assertThat(valuesOf(kafka, "table")).containsExactly("new", null);
        kafka.topic("table").expire();
        assertThat(valuesOf(kafka, "table")).containsExactly("new");

        kafka.reset();
        send(producer, "table", "next", "old");
        send(producer, "table", "next", "test");
        kafka.topic("table").compact();
        assertThat(valuesOf(kafka, "table")).containsExactly("test");
        assertThatThrownBy(kafka.topic("a")::compact).hasMessageContaining("cleanup.policy");
    }

    @Test
    void expiredRecordsAreOutOfAConsumersRange(
            Producer<String, String> producer,
            @ClientProperties("auto.offset.reset=none") Consumer<String, String> consumer)
            throws Exception {
        consumer.assign(List.of(A));
        consumer.seek(A, send(producer, "a", "k", "unread").offset());
        kafka.topic("a").expire();
        assertThatThrownBy(() -> next(consumer)).hasMessageContaining("out of range");
    }

    @Test
    void onlyCommittedTransactionsAreReadAndAwaited(
            @ClientProperties({"transactional.id=t", "compression.type=gzip"}) Producer<String, String> producer,
            @ClientProperties("group.id=g") Consumer<String, String> consumer)
            throws Exception {
        producer.initTransactions();
        producer.beginTransaction();
        send(producer, "a", "k", "aborted");
        producer.abortTransaction();
        producer.beginTransaction();
        long offset = send(producer, "a", "k", "committed").offset();
        producer.commitTransaction();
        assertThat(valuesOf(kafka, "a")).containsExactly("committed");

        producer.beginTransaction();
        send(producer, "a", "k", "expired");
        kafka.expireTransaction("t");
        assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        assertThat(valuesOf(kafka, "a")).containsExactly("committed");

        consumer.commitSync(Map.of(A, new OffsetAndMetadata(offset + 1)));
        kafka.group("g").awaitCaughtUp();
    }

    @Test
    void aClassicGroupIsAwaitedAndExpires(
            Producer<String, String> producer,
            @ClientProperties({"group.id=classic", QUICK, BY_HAND}) Consumer<String, String> consumer)
            throws Exception {
        awaitAndExpire(kafka.group("classic"), producer, consumer);
    }

    @Test
    void aConsumerGroupIsAwaitedAndExpires(
            Producer<String, String> producer,
            @ClientProperties({"group.id=new", "group.protocol=consumer", QUICK, BY_HAND})
                    Consumer<String, String> consumer)
            throws Exception {
        awaitAndExpire(kafka.group("new"), producer, consumer);
    }

    private static void awaitAndExpire(
            GroupControl group, Producer<String, String> producer, Consumer<String, String> consumer) throws Exception {
        send(producer, "a", "k", "work");
        consumer.subscribe(List.of("a"));
        next(consumer);
        group.awaitStable(1);
        assertThatThrownBy(() -> group.awaitCaughtUp(Duration.ZERO)).hasMessageContaining("has not committed");
        consumer.commitSync();
        group.awaitCaughtUp();

        group.expireOffsets();
        assertThat(consumer.committed(Set.of(A)).get(A)).isNull();
        group.expireMembers();
        assertThatThrownBy(consumer::commitSync).isInstanceOf(CommitFailedException.class);
    }

    @Test
    @Tag("long")
    void aShareGroupIsAwaitedAndExpires(
            Producer<String, String> producer,
            @ClientProperties({"group.id=queue", QUICK}) ShareConsumer<String, String> worker)
            throws Exception {
        GroupControl group = kafka.group("queue");
        worker.subscribe(List.of("a"));
        for (int test = 0; test < 2; test++) {
            send(producer, "a", "k", "work");
            assertThat(worker.poll(Duration.ofSeconds(60))).hasSize(1);
            assertThatThrownBy(() -> group.awaitCaughtUp(Duration.ZERO)).hasMessageContaining("has not committed");
            worker.commitSync();
            group.awaitCaughtUp();
            kafka.reset();
        }
        group.expireMembers();
        group.awaitStable(0);
    }

    @Test
    void clientsGoOnAfterAReset(
            Producer<String, String> producer,
            @ClientProperties("transactional.id=open") Producer<String, String> unfinished,
            @ClientProperties({"isolation.level=read_committed", QUICK, BY_HAND}) Consumer<String, String> consumer)
            throws Exception {
        long before = send(producer, "a", "k", "before").offset();
        consumer.subscribe(List.of("a"));
        next(consumer);
        consumer.commitSync();
        unfinished.initTransactions();
        unfinished.beginTransaction();
        send(unfinished, "a", "k", "open");
        kafka.on(ApiKey.PRODUCE).fail(ErrorCode.INVALID_RECORD);

        kafka.reset();

        assertThat(consumer.committed(Set.of(A)).get(A)).isNull();
        assertThat(send(producer, "a", "k", "after").offset()).isGreaterThan(before);
        assertThat(valuesOf(kafka, "a")).containsExactly("after");
        assertThat(next(consumer)).containsExactly("after");
    }

    @Test
    void anIsolatedBrokerIsSilentUntilItIsRestored(Producer<String, String> producer, Admin admin) throws Exception {
        send(producer, "a", "k", "before");
        kafka.broker(1).isolate();
        Future<?> sent = producer.send(new ProducerRecord<>("a", "during"));
        assertThatThrownBy(
                        admin.listTopics(new ListTopicsOptions().timeoutMs(200)).names()::get)
                .hasCauseInstanceOf(TimeoutException.class);
        assertThat(valuesOf(kafka, "a")).containsExactly("before");

        kafka.broker(1).restore();
        sent.get();
        assertThat(valuesOf(kafka, "a")).containsExactly("before", "during");
    }
}

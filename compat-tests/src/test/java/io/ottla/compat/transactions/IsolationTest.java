package io.ottla.compat.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** Tests which records of interleaved transactions a consumer with {@code read_committed} gets. */
@Guarantee("read-committed")
class IsolationTest extends OnBothTargets {

    @Test
    void aTransactionIsReadAfterAllEarlierOnesAreDecided() {
        String topic = newTopic("interleaved");
        try (Admin admin = Clients.admin(target);
                Producer<String, String> plain = Clients.producer(target, Map.of());
                Producer<String, String> one = Transactional.ready(target, topic + "-one");
                Producer<String, String> other = Transactional.ready(target, topic + "-other")) {
            send(plain, topic, "p0");
            one.beginTransaction();
            send(one, topic, "a1");
            other.beginTransaction();
            send(other, topic, "b2");
            send(plain, topic, "p3");
            send(one, topic, "a4");
            other.abortTransaction();
            send(plain, topic, "p6");

            TopicPartition partition = new TopicPartition(topic, 0);
            assertThat(Transactional.end(admin, partition, IsolationLevel.READ_COMMITTED))
                    .isEqualTo(1);
            awaitEnd(admin, partition, IsolationLevel.READ_UNCOMMITTED, 7);
            assertThat(Transactional.committed(target, topic)).containsExactly("p0");

            one.commitTransaction();

            awaitEnd(admin, partition, IsolationLevel.READ_COMMITTED, 8);
            assertThat(Transactional.committed(target, topic)).containsExactly("p0", "a1", "p3", "a4", "p6");
            assertThat(Transactional.uncommitted(target, topic)).containsExactly("p0", "a1", "b2", "p3", "a4", "p6");
        }
    }

    /**
     * Waits for the end offset of a partition. The end of a transaction may be confirmed before its markers are
     * written.
     */
    private static void awaitEnd(Admin admin, TopicPartition partition, IsolationLevel isolation, long offset) {
        Await.until(
                Transactional.SOON,
                () -> partition + " to end at " + offset + " for " + isolation,
                () -> Transactional.end(admin, partition, isolation) == offset);
    }

    /**
     * The inner transaction begins last and ends first. A broker stores aborted transactions in the order in which they
     * ended. A consumer skips them in the order in which they began.
     */
    @Test
    void nestedAbortedTransactionsAreSkipped() {
        String topic = newTopic("aborted");
        try (Producer<String, String> outer = Transactional.ready(target, topic + "-outer");
                Producer<String, String> inner = Transactional.ready(target, topic + "-inner")) {
            List<String> expected = new ArrayList<>();
            for (int round = 0; round < 20; round++) {
                outer.beginTransaction();
                send(outer, topic, "outer-" + round);
                inner.beginTransaction();
                send(inner, topic, "inner-" + round);
                if (round % 3 == 0) {
                    inner.commitTransaction();
                    expected.add("inner-" + round);
                } else {
                    inner.abortTransaction();
                }
                send(outer, topic, "late-" + round);
                outer.abortTransaction();
            }
            assertThat(Transactional.committed(target, topic)).containsExactlyElementsOf(expected);
        }
    }

    @Test
    void aCommitWakesAWaitingFetch() {
        String topic = newTopic("woken");
        try (Producer<String, String> plain = Clients.producer(target, Map.of());
                Producer<String, String> producer = Transactional.ready(target, topic + "-tx");
                Consumer<String, String> consumer = Clients.consumer(
                        target,
                        Map.of(
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "fetch.max.wait.ms",
                                60_000,
                                "request.timeout.ms",
                                90_000))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            producer.beginTransaction();
            send(producer, topic, "value");
            assertThat(consumer.poll(Duration.ofMillis(300))).isEmpty();

            producer.commitTransaction();

            assertThat(Clients.poll(consumer, 1))
                    .singleElement()
                    .satisfies(record -> assertThat(record.value()).isEqualTo("value"));
            // After each answer, the consumer sends the next fetch. On close, it would wait up to a minute for the
            // answer to that fetch. So it is paused, which prevents further fetches. Then a last record makes the
            // broker answer the open fetch.
            send(plain, topic, "the end");
            Clients.poll(consumer, 1);
            consumer.pause(consumer.assignment());
            send(plain, topic, "after the end");
        }
    }

    @Test
    void anEmptyTransactionLeavesNoTrace() {
        String topic = newTopic("empty");
        try (Producer<String, String> producer = Transactional.ready(target, topic + "-tx")) {
            producer.beginTransaction();
            producer.commitTransaction();
            producer.beginTransaction();
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, topic, "value");
            producer.commitTransaction();
            assertThat(Transactional.committed(target, topic)).containsExactly("value");
        }
    }

    private String newTopic(String meaning) {
        String topic = uniqueTopic("isolation-" + meaning);
        Clients.createTopic(target, topic, 1, Map.of());
        return topic;
    }

    /** Sends a record and waits for its acknowledgement, so that records are in the log in the order of the calls. */
    private static void send(Producer<String, String> producer, String topic, String value) {
        try {
            producer.send(Transactional.record(topic, 0, value)).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            throw new AssertionError(e);
        }
    }
}

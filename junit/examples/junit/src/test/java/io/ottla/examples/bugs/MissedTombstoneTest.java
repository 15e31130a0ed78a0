package io.ottla.examples.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.OttlaTest;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bob unsubscribes while the application is down for so long that compaction removes his tombstone. */
@Timeout(60)
@OttlaTest(topics = "subscribers:1", properties = "log.cleanup.policy=compact")
class MissedTombstoneTest {
    private final MailingList list = new MailingList();

    @BeforeEach
    void bobLeavesDuringALongPause(OttlaControl kafka, Producer<String, String> site, Consumer<String, String> consumer)
            throws Exception {
        kafka.reset();
        site.send(new ProducerRecord<>("subscribers", "alice", "weekly")).get();
        site.send(new ProducerRecord<>("subscribers", "bob", "daily")).get();
        assertThat(list.resume(consumer)).containsOnly("alice", "bob");

        site.send(new ProducerRecord<>("subscribers", "bob", null)).get();
        kafka.topic("subscribers").expire();
    }

    @Test
    void theBuggyListStillWritesToBob(Consumer<String, String> consumer) {
        assertThat(list.resume(consumer)).containsOnly("alice", "bob");
    }

    @Test
    void theMendedListForgetsBob(Consumer<String, String> consumer) {
        assertThat(list.rebuild(consumer)).containsOnly("alice");
    }
}

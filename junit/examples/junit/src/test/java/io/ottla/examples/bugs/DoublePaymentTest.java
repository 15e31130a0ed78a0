package io.ottla.examples.bugs;

import static io.ottla.wire.api.ApiKey.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.junit.ClientProperties;
import io.ottla.junit.OttlaTest;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Test;

/** The broker stores a payment, but its answer is lost. The producer then sends the payment again. */
@OttlaTest(topics = "payments:1")
class DoublePaymentTest {
    @Test
    void theBuggyShopPaysTwice(
            OttlaControl kafka, @ClientProperties("enable.idempotence=false") Producer<String, String> producer) {
        assertThat(paymentsAfterALostAnswer(kafka, new Shop(producer))).hasSize(2);
    }

    @Test
    void theMendedShopPaysOnce(
            OttlaControl kafka, @ClientProperties("enable.idempotence=true") Producer<String, String> producer) {
        assertThat(paymentsAfterALostAnswer(kafka, new Shop(producer))).hasSize(1);
    }

    private static List<StoredRecord> paymentsAfterALostAnswer(OttlaControl kafka, Shop shop) {
        kafka.reset();
        Fault lost = kafka.on(PRODUCE).topic("payments").times(1).loseAnswer();
        shop.pay("order-7");
        lost.awaitHit();
        return kafka.topic("payments").records();
    }
}

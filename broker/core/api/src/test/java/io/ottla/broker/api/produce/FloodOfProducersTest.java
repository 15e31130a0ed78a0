package io.ottla.broker.api.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.storage.budget.Holding;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ProduceResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** One application takes a new producer id for each record. Another one writes to the same partition. */
class FloodOfProducersTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private final StateBudget budget = new StateBudget(1 << 17, kind -> {});
    private final ConnectionInfo connection = new ConnectionInfo(1, SimulatedBroker.LISTENER, ADDRESS, ADDRESS);
    private long producerId;

    private ErrorCode writeAsNewProducer(String clientId) {
        var batch = Records.records(Records.builder(broker.nowMs(), "a").producer(producerId++, (short) 0, 0));
        var context = new RequestContext(
                connection,
                Principal.ANONYMOUS,
                (short) Requests.PRODUCE,
                1,
                clientId,
                100,
                broker.nowMs(),
                Access.UNLIMITED);
        Answered<ProduceResponse> answer = new Answered<>(Requests.PRODUCE);
        requests.produce.handle(context, Requests.produceRequest(1, "topic", 0, batch), answer);
        broker.settle();
        return ErrorCode.forCode(answer.response()
                .responses()
                .getFirst()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }

    @Test
    void theFloodIsRefusedAndNamedWhileTheOtherStartsNewProducers() {
        broker.createTopic("topic", 1);
        ProducerStateTable producers = broker.partition("topic", 0).log().producers();
        producers.countIn(budget);
        ErrorCode error = ErrorCode.NONE;
        while (error == ErrorCode.NONE && producerId < 10_000) {
            error = writeAsNewProducer("producer-" + producerId);
        }
        assertThat(error).isEqualTo(ErrorCode.POLICY_VIOLATION);

        assertThat(writeAsNewProducer("shop")).isEqualTo(ErrorCode.NONE);
        Holding most = budget.largestHolding().orElseThrow();
        assertThat(most.holder()).isEqualTo("client producer-* at 127.0.0.1");
        assertThat(most.bytes()).isBetween(budget.limitBytes() * 9 / 10, budget.usedBytes());

        producers.endCounting();
        assertThat(budget.largestHolding()).isEmpty();
    }
}

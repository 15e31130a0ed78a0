package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.Future;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.wire.io.EncodedMessage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * When memory runs out for one client's request or response, only this client's connection ends. The answering thread
 * must not get the error, because this thread also works for other clients.
 */
@Timeout(60)
class OutOfMemoryTest {

    private static void answerOnLoop(Exchange exchange, Answer answer) throws InterruptedException {
        Future<?> answered =
                exchange.connectionLoop().submit(() -> exchange.answer(answer)).await();
        assertThat(answered.cause())
                .as("the error that the answering thread sees")
                .isNull();
    }

    @Test
    void aResponseWithoutMemoryClosesItsConnection() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class);
                TestServer server = new TestServer();
                FrameClient unlucky = server.connect();
                FrameClient other = server.connect()) {
            unlucky.send("large answer");

            answerOnLoop(server.next(), new Answer.Send(new TooLarge(), 0));

            assertThat(unlucky.isClosedByBroker()).isTrue();
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("127.0.0.1:" + unlucky.socket().getLocalPort());
            other.send("echo");
            assertThat(other.readText()).isEqualTo("echo");
        }
    }

    /**
     * Only one request may be in flight, so the second waits for the answer to the first. The thread that gives this
     * answer then handles the second request.
     */
    @Test
    void aRequestWithoutMemoryClosesItsConnection() throws Exception {
        BlockingQueue<Exchange> first = new LinkedBlockingQueue<>();
        RequestHandler handler = exchange -> {
            if (TestServer.text(exchange).equals("first")) {
                first.add(exchange);
            } else {
                throw new OutOfMemoryError("simulated");
            }
        };
        try (TestServer server = new TestServer(new InFlightLimits(1, 1 << 20, 1 << 20), handler);
                FrameClient unlucky = server.connect()) {
            unlucky.sendTogether(List.of("first", "second"));

            answerOnLoop(first.take(), new Answer.Nothing(0));

            assertThat(unlucky.isClosedByBroker()).isTrue();
        }
    }

    private static final class TooLarge implements ResponseBody {
        @Override
        public int size() {
            return Integer.MAX_VALUE;
        }

        @Override
        public int externalSize() {
            return 0;
        }

        @Override
        public EncodedMessage encode(IntFunction<ByteBuffer> allocator) {
            throw new OutOfMemoryError("simulated");
        }
    }
}

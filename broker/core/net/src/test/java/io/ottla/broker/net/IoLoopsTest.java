package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four clients with equal work use a server with up to three loops, whose loads the test makes up. */
class IoLoopsTest {
    private final List<FrameClient> clients = new ArrayList<>();
    private TestServer server;

    @BeforeEach
    void connect() throws Exception {
        server = new TestServer(1, 3);
        while (clients.size() < 4) {
            clients.add(server.connect());
        }
        assertThat(talk()).containsOnly(loop(0));
    }

    @AfterEach
    void close() throws Exception {
        for (FrameClient client : clients) {
            client.close();
        }
        server.close();
        for (int index = 0; index < 3; index++) {
            Await.until(loop(index)::isTerminated);
        }
    }

    @Test
    void connectionsSpreadUnderLoadAndJoinAfterIt() throws Exception {
        balance(1, 1.0, 0.0, 0.0);
        assertThat(talk()).containsExactlyInAnyOrder(loop(0), loop(0), loop(1), loop(1));

        balance(LoopPlan.LIGHT_CHECKS, 0, 0, 0);
        assertThat(talk()).containsOnly(loop(0));
        assertThat(server.loops().serving()).isOne();
    }

    @Test
    void aConnectionThatWasSilentWhileLoopsJoinedCatchesUp() throws Exception {
        balance(1, 1.0, 0.0, 0.0);
        talk();
        balance(1, 0.5, 1, 0);
        assertThat(talk()).contains(loop(2));

        balance(2 * LoopPlan.LIGHT_CHECKS, 0.1, 0, 0);
        assertThat(talk()).contains(loop(1));

        balance(1, 0.1, 0.1, 0);
        assertThat(talk()).containsOnly(loop(0));
    }

    @Test
    void aServerWithOneLoopHasASecondOneOnlyForCopies() throws IOException {
        try (TestServer small = new TestServer(1, 1)) {
            IoLoops loops = small.loops();
            IoLoop second = loops.besideFirst(0);
            assertThat(loops.besideFirst(1)).isSameAs(second);
            assertThat(List.of(loops.inTurn(), loops.inTurn(), loops.at(1).eventLoop()))
                    .doesNotContain(second.eventLoop());
        }
    }

    private EventLoop loop(int index) {
        return server.loops().at(index).eventLoop();
    }

    private void balance(int checks, double... loads) throws Exception {
        for (int check = 0; check < checks; check++) {
            loop(0).submit(() -> server.loops().balance(loads)).get();
        }
        for (int index = 0; index < loads.length; index++) {
            loop(index).submit(() -> {}).get();
        }
    }

    /** Returns the loop of each client. A first request lets its connection move. */
    private List<EventLoop> talk() throws Exception {
        List<EventLoop> loops = new ArrayList<>();
        for (FrameClient client : clients) {
            client.send("echo");
            client.readText();
            client.send("where");
            Exchange exchange = server.next();
            loops.add(exchange.connectionLoop());
            exchange.connectionLoop()
                    .submit(() -> exchange.answer(RawResponse.of("here")))
                    .get();
            client.readText();
        }
        return loops;
    }
}

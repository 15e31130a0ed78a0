package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes 1 and 2 have the same port, at 127.0.0.1 and 127.0.0.2. At first, the name of node 2 leads to node 1. */
@Tag("full")
@Timeout(60)
class SwappedAddressesTest {
    private static final String CLUSTER = "mHe2kCF7SS-2sNbl2XVqRA";
    private static final int PORT = FreePorts.pick();
    private static final PeerAddress ANY = new PeerAddress("two", PORT);
    private static final PeerAddress TWO = ANY.ofNode(CLUSTER, 2);
    private static final List<Ottla> NODES = new ArrayList<>();

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private volatile InetAddress[] found;
    private final Peers peers =
            new Peers(new SocketLoop(loops.next()), PeerSettings.defaults("test"), new Random(1), host -> found);

    @BeforeAll
    static void startNodes() {
        for (int id = 1; id <= 2; id++) {
            NODES.add(Ottla.start(Settings.builder()
                    .set("node.id", Integer.toString(id))
                    .listen("127.0.0." + id, PORT)
                    .newClusterId(CLUSTER)
                    .temporaryData()
                    .build()));
        }
    }

    @AfterAll
    static void stopNodes() {
        NODES.forEach(Ottla::close);
    }

    @AfterEach
    void end() throws Exception {
        peers.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    private void nameLeadsTo(int... nodes) throws UnknownHostException {
        InetAddress[] addresses = new InetAddress[nodes.length];
        for (int index = 0; index < nodes.length; index++) {
            addresses[index] = InetAddress.getByName("127.0.0." + nodes[index]);
        }
        found = addresses;
    }

    /** Returns the node that has answered, or the cause of the refusal. */
    private String ask(PeerAddress node) throws Exception {
        CompletableFuture<Outcome<DescribeClusterResponse>> outcome = new CompletableFuture<>();
        peers.call(
                node,
                new PeerCall<>(
                        ApiKey.DESCRIBE_CLUSTER,
                        new VersionRange(0, 1),
                        version -> new DescribeClusterRequest(),
                        DescribeClusterResponse::read,
                        60_000),
                outcome::complete);
        return outcome.get() instanceof Outcome.Answered<DescribeClusterResponse> answered
                ? "node " + answered.response().brokers().getFirst().brokerId()
                : ((Outcome.Refused<DescribeClusterResponse>) outcome.get())
                        .refusal()
                        .cause()
                        .name();
    }

    private String askWhile(String outcome, PeerAddress node) throws Exception {
        String next = ask(node);
        while (next.equals(outcome)) {
            next = ask(node);
        }
        return next;
    }

    @Test
    void anotherNodeIsRefusedUntilTheNameLeadsToTheRightOne() throws Exception {
        nameLeadsTo(1);
        assertThat(ask(TWO)).isEqualTo("WRONG_NODE");

        nameLeadsTo(2);
        assertThat(askWhile("WRONG_NODE", TWO)).isEqualTo("node 2");
    }

    @Test
    void aNodeWithTheSameIdInAnotherClusterIsRefused() throws Exception {
        nameLeadsTo(2);
        assertThat(ask(ANY.ofNode("another", 2))).isEqualTo("WRONG_NODE");
    }

    @Test
    void theNodeIsFoundAmongSeveralAddressesOfItsName() throws Exception {
        nameLeadsTo(1, 2);
        assertThat(askWhile("WRONG_NODE", TWO)).isEqualTo("node 2");
    }

    @Test
    void anUncheckedConnectionFollowsItsNameAfterAWrongAnswer() throws Exception {
        nameLeadsTo(1);
        assertThat(ask(ANY)).isEqualTo("node 1");
        nameLeadsTo(2);
        assertThat(ask(ANY)).isEqualTo("node 1");

        peers.lookAgain(ANY);

        assertThat(askWhile("node 1", ANY)).isEqualTo("node 2");
    }
}

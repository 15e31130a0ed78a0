package io.ottla.broker.control.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.peer.SocketLoop;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Doubt;
import io.ottla.controller.decide.DoubtBroker;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageBuilder;
import io.ottla.controller.image.ImageDelta;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.UnfenceBrokerRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests what a controller that is not active yet reports about a broker. Server sockets on the loopback address stand
 * for the broker's listeners. EXTERNAL comes first by name.
 */
@Tag("full")
@Timeout(60)
class BrokerWatchTest {
    private static final int BROKER = 2;
    private static final int EPOCH = 5;
    private static final int SESSION_MS = 9_000;
    private static final DoubtBroker FENCE = new DoubtBroker(BROKER, EPOCH, Doubt.PORT_CLOSED);

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Standby controller = new Standby();
    private final ImageBuilder images = new ImageBuilder(ClusterImage.empty("cluster"));
    private volatile long nowMs;
    private BrokerWatch watch;
    private ServerSocket external;
    private ServerSocket internal;

    /** Keeps the commands, and refuses the last one when the test says so. */
    private static final class Standby implements ActiveController {
        private final BlockingQueue<Command<?>> commands = new LinkedBlockingQueue<>();
        private volatile CommandReply<?> last;

        @Override
        public <R> void submit(Command<R> command, CommandReply<R> reply) {
            last = reply;
            commands.add(command);
        }

        void refuse() {
            last.refused(new ApiError(ErrorCode.NOT_CONTROLLER, null));
        }
    }

    @BeforeEach
    void registerBroker() throws Exception {
        external = listen(FreePorts.pick());
        internal = listen(FreePorts.pick());
        images.apply(new RegisterBrokerRecord()
                .brokerId(BROKER)
                .brokerEpoch(EPOCH)
                .incarnationId(new Uuid(1, 1))
                .endPoints(List.of(endpoint("EXTERNAL", external), endpoint("INTERNAL", internal)))
                .fenced(true));
        images.apply(new UnfenceBrokerRecord().id(BROKER).epoch(EPOCH));
    }

    private static ServerSocket listen(int port) throws IOException {
        ServerSocket socket = new ServerSocket(port, 10, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(20_000);
        return socket;
    }

    private static RegisterBrokerRecord.BrokerEndpoint endpoint(String name, ServerSocket port) {
        return new RegisterBrokerRecord.BrokerEndpoint()
                .name(name)
                .host("127.0.0.1")
                .port(port.getLocalPort());
    }

    private void watch(String listener) {
        watch = new BrokerWatch(
                new PortWatches(new SocketLoop(loops.next())), 1, controller, listener, SESSION_MS, () -> nowMs);
        publish();
    }

    private void publish() {
        ClusterImage image = images.image();
        watch.onImage(image, image, ImageDelta.between(image, image));
    }

    private static void kill(ServerSocket port) throws IOException {
        try (Socket connection = port.accept()) {
            port.close();
        }
    }

    /** The commands after a time in which the watch would have noticed a change, or repeated its report. */
    private List<Command<?>> laterCommands() throws Exception {
        return loops.schedule(() -> List.copyOf(controller.commands), 200, TimeUnit.MILLISECONDS)
                .get();
    }

    @AfterEach
    void end() throws Exception {
        watch.close();
        external.close();
        internal.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    @Test
    void aBrokerWhosePortForBrokersHasClosedIsFencedByTheNextActiveController() throws Exception {
        watch("INTERNAL");
        kill(internal);
        assertThat(controller.commands.take()).isEqualTo(FENCE);

        nowMs = 10 * SESSION_MS;
        controller.refuse();

        assertThat(controller.commands.take()).isEqualTo(FENCE);
    }

    @Test
    void aBrokerThatOnlyClosesTheConnectionIsNotFenced() throws Exception {
        watch("INTERNAL");
        internal.accept().close();

        try (Socket again = internal.accept()) {
            assertThat(controller.commands).isEmpty();
        }
    }

    @Test
    void allPortsHaveToCloseIfTheListenerBetweenBrokersIsUnknown() throws Exception {
        watch("");
        try (Socket connection = internal.accept()) {
            kill(external);
            assertThat(laterCommands()).isEmpty();
            internal.close();
        }

        assertThat(controller.commands.take()).isEqualTo(FENCE);
    }

    @Test
    void aListenerThatWasNeverReachedDoesNotCount() throws Exception {
        external.close();
        watch("");
        kill(internal);

        assertThat(controller.commands.take()).isEqualTo(FENCE);
    }

    @Test
    void aBrokerWhosePortIsOpenAgainIsOnlyDoubted() throws Exception {
        watch("INTERNAL");
        kill(internal);
        assertThat(controller.commands.take()).isEqualTo(FENCE);

        internal = listen(internal.getLocalPort());
        // The second connection shows that the watch has noticed the first.
        internal.accept().close();
        try (Socket again = internal.accept()) {
            controller.refuse();
            assertThat(controller.commands.take()).isEqualTo(new DoubtBroker(BROKER, EPOCH, Doubt.PORT_REOPENED));
        }
    }

    @Test
    void theReportEndsWhenTheActiveControllerHasKeptTheBrokerForASession() throws Exception {
        watch("INTERNAL");
        kill(internal);
        assertThat(controller.commands.take()).isEqualTo(FENCE);

        nowMs = SESSION_MS + 1;
        publish();
        controller.refuse();

        assertThat(laterCommands()).isEmpty();
    }
}

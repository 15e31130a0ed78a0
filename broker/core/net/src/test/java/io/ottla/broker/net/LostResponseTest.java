package io.ottla.broker.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import io.ottla.broker.metrics.MetricsRegistry;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** With TLS, memory can run out while a response is encrypted. Its connection is then closed. */
class LostResponseTest {
    private static final class NoMemory extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
            promise.setFailure(new OutOfMemoryError("simulated"));
        }
    }

    @Test
    void aResponseThatCannotBeSentClosesItsConnection() throws Exception {
        EmbeddedChannel channel = new EmbeddedChannel(new NoMemory());
        InFlightLimits limits = InFlightLimits.of(1 << 20);
        NetworkContext network = new NetworkContext(
                exchange -> {},
                limits,
                new Backpressure(limits, () -> false),
                NetworkMetrics.of(new MetricsRegistry()),
                1 << 20,
                null,
                Set.of());
        ResponseWriter writer = new ResponseWriter(channel, network, Unpooled::buffer, () -> {});

        writer.write(RawResponse.of("answer").body());
        writer.flush();

        assertThat(channel.isOpen()).isFalse();
    }
}

package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.security.Security;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests after how many bytes a connection is to be replaced. */
class KeyWearTest {
    private static final String LIMITS = "jdk.tls.keyLimits";
    private static final int MIB_IN_GIB = 1024;

    private final String javasLimits = Security.getProperty(LIMITS);
    private final ByteBuf mebibyte = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(new byte[1 << 20]));
    private final AtomicInteger told = new AtomicInteger();

    @AfterEach
    void restore() {
        Security.setProperty(LIMITS, javasLimits);
    }

    @ParameterizedTest
    @CsvSource({
        "'AES/GCM/NoPadding KeyUpdate 2^37, ChaCha20-Poly1305 KeyUpdate 2^37', 131072",
        "'', 131072",
        "AES/GCM/NoPadding KeyUpdate 2^99, 131072",
        "'ChaCha20-Poly1305 KeyUpdate 2^21, aes/gcm/nopadding keyupdate 2^23', 8",
        "AES/GCM/NoPadding KeyUpdate 3145728, 3",
        "AES/GCM/NoPadding KeyUpdate 0, 1"
    })
    void anAcceptedConnectionSendsNoMoreThanJavaWouldWithOneKey(String limits, int mebibytes) {
        Security.setProperty(LIMITS, limits);
        EmbeddedChannel channel = new EmbeddedChannel(KeyWear.ofAccepted(told::incrementAndGet));
        receive(channel, mebibytes);
        send(channel, mebibytes - 1);
        assertThat(told).hasValue(0);

        send(channel, 1);
        assertThat(told).hasValue(1);

        send(channel, 1);
        assertThat(told).hasValue(1);
    }

    @Test
    void aConnectionToANodeCountsBothDirectionsUpToHalfOfThat() {
        EmbeddedChannel channel = new EmbeddedChannel(KeyWear.toNode(told::incrementAndGet));
        send(channel, 32 * MIB_IN_GIB);
        receive(channel, 32 * MIB_IN_GIB - 1);
        assertThat(told).hasValue(0);

        receive(channel, 1);

        assertThat(told).hasValue(1);
    }

    private void send(EmbeddedChannel channel, int mebibytes) {
        for (int i = 0; i < mebibytes; i++) {
            channel.writeOutbound(mebibyte);
            channel.releaseOutbound();
        }
    }

    private void receive(EmbeddedChannel channel, int mebibytes) {
        for (int i = 0; i < mebibytes; i++) {
            channel.writeInbound(mebibyte);
            channel.releaseInbound();
        }
    }
}

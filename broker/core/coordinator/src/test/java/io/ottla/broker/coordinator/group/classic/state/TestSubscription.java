package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.List;

/** For tests: encodes the list of topics that a consumer sends when it joins a classic group. */
public final class TestSubscription {
    private TestSubscription() {}

    public static ByteBuffer of(List<String> topics) {
        return written(new ConsumerProtocolSubscription().topics(topics), 1);
    }

    static ByteBuffer written(ConsumerProtocolSubscription subscription, int version) {
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + subscription.size(version));
        bytes.putShort((short) version);
        subscription.write(new WireWriter(bytes), version);
        return bytes.flip();
    }
}

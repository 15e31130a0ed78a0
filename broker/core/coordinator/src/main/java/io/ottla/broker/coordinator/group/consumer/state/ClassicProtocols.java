package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.ottla.wire.record.group.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The session timeout and the assignors that a member declared when it joined by the classic protocol. Immutable.
 *
 * @param supported the member's assignors in order of preference. If a name occurs twice, the first entry counts
 */
public record ClassicProtocols(int sessionTimeoutMs, List<Protocol> supported) {

    public ClassicProtocols {
        Set<String> names = new HashSet<>();
        supported = supported.stream()
                .filter(protocol -> names.add(protocol.name()))
                .toList();
    }

    /**
     * An assignor of the member, with the metadata for it.
     *
     * @param metadata must not be changed
     */
    public record Protocol(String name, byte[] metadata) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Protocol that && name.equals(that.name) && Arrays.equals(metadata, that.metadata);
        }

        @Override
        public int hashCode() {
            return 31 * name.hashCode() + Arrays.hashCode(metadata);
        }

        @Override
        public String toString() {
            return name + Arrays.toString(metadata);
        }
    }

    /** Copies a buffer, whose memory may be reused after the request. */
    public static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    static ClassicProtocols read(ClassicMemberMetadata stored) {
        List<Protocol> supported = new ArrayList<>();
        for (ClassicProtocol protocol : stored.supportedProtocols()) {
            supported.add(new Protocol(protocol.name(), bytesOf(protocol.metadata())));
        }
        return new ClassicProtocols(stored.sessionTimeoutMs(), supported);
    }

    ClassicMemberMetadata toStored() {
        List<ClassicProtocol> protocols = new ArrayList<>();
        for (Protocol protocol : supported) {
            protocols.add(new ClassicProtocol().name(protocol.name()).metadata(ByteBuffer.wrap(protocol.metadata())));
        }
        return new ClassicMemberMetadata().sessionTimeoutMs(sessionTimeoutMs).supportedProtocols(protocols);
    }
}

package io.ottla.broker.control.link;

import io.ottla.broker.net.session.Principal;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.DefaultPrincipalData;
import java.nio.ByteBuffer;

/**
 * Encodes the identity of a client whose request is forwarded in an Envelope (KIP-590). The bytes have the form of
 * Kafka's default principals: the version in two bytes, then {@code DefaultPrincipalData}.
 */
public final class PrincipalBytes {
    private PrincipalBytes() {}

    /** Waits for the principal builder, if the principal comes from one. */
    static ByteBuffer write(Principal principal) {
        if (principal.origin().isPresent()) {
            return principal.origin().get().write();
        }
        short version = DefaultPrincipalData.HIGHEST_VERSION;
        ByteBuffer data = Encoder.encode(
                new DefaultPrincipalData()
                        .type(principal.type())
                        .name(principal.name())
                        .tokenAuthenticated(principal.byToken()),
                version);
        return ByteBuffer.allocate(Short.BYTES + data.remaining())
                .putShort(version)
                .put(data)
                .flip();
    }

    /** @throws MalformedMessage if the bytes have another form */
    public static Principal read(ByteBuffer bytes) {
        WireReader in = new WireReader(bytes);
        short version = in.readInt16();
        if (version < DefaultPrincipalData.LOWEST_VERSION || version > DefaultPrincipalData.HIGHEST_VERSION) {
            throw new MalformedMessage("a principal of version " + version);
        }
        DefaultPrincipalData data = DefaultPrincipalData.read(in, version);
        return new Principal(data.type(), data.name(), data.tokenAuthenticated());
    }
}

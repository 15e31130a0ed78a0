package io.ottla.broker.observe.telemetry;

import io.ottla.wire.batch.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Unpacks and decodes the payloads of pushes. */
final class Payloads {
    private static final Logger LOG = LoggerFactory.getLogger(Payloads.class);

    /** An embedded broker leaves the library to the application, whose generated code needs a certain version. */
    private static final boolean HAS_PROTOBUF = findProtobuf();

    private Payloads() {}

    /** @throws IOException when the payload is malformed, or unpacks to more than {@code bytesMax} */
    static Payload read(ByteBuffer packed, Compression compression, int bytesMax) throws IOException {
        return packed.hasRemaining() && HAS_PROTOBUF
                ? OtlpReader.read(compression.unpack(packed, bytesMax))
                : Payload.EMPTY;
    }

    private static boolean findProtobuf() {
        try {
            Class.forName("com.google.protobuf.CodedInputStream");
            return true;
        } catch (ClassNotFoundException e) {
            LOG.warn("The metrics of clients are discarded: add com.google.protobuf:protobuf-java to the class path");
            return false;
        }
    }
}

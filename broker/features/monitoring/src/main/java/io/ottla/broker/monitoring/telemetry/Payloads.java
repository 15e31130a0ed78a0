package io.ottla.broker.monitoring.telemetry;

import io.ottla.wire.batch.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Unpacks and decodes the payloads of pushes. */
final class Payloads {
    private Payloads() {}

    /** @throws IOException when the payload is malformed, or unpacks to more than {@code bytesMax} */
    static Payload read(ByteBuffer packed, Compression compression, int bytesMax) throws IOException {
        return packed.hasRemaining() ? OtlpReader.read(compression.unpack(packed, bytesMax)) : Payload.EMPTY;
    }
}

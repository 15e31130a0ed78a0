package io.ottla.bench.soak.fault;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A bit flips in a stored batch, in the part that its CRC covers. */
final class FlippedBit implements Fault {
    private static final int LENGTH_AT = 8;
    private static final int LENGTH_COUNTS_FROM = 12;
    private static final int CRC_COVERS_FROM = 21;

    private record Span(int from, int to) {}

    @Override
    public void cause(Strike strike) throws IOException, InterruptedException {
        strike.endNode();
        Path segment = strike.pick(Strike.segments(strike.pick(strike.logs())));
        byte[] bytes = Files.readAllBytes(segment);
        Span span = strike.pick(covered(ByteBuffer.wrap(bytes)));
        int at = strike.random().nextInt(span.from(), span.to());
        bytes[at] = (byte) (bytes[at] ^ (1 << strike.random().nextInt(Byte.SIZE)));
        Files.write(segment, bytes);
        strike.remark("flipped a bit of byte " + at + " in " + segment);
        strike.node().launch();
        strike.last(2, 10);
    }

    private static List<Span> covered(ByteBuffer segment) {
        List<Span> spans = new ArrayList<>();
        for (int at = 0; at + CRC_COVERS_FROM < segment.limit(); ) {
            int end = Math.min(segment.limit(), at + LENGTH_COUNTS_FROM + segment.getInt(at + LENGTH_AT));
            spans.add(new Span(at + CRC_COVERS_FROM, end));
            at = end;
        }
        return spans;
    }
}

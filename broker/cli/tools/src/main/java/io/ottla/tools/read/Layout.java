package io.ottla.tools.read;

import io.ottla.tools.decode.ByteText;
import io.ottla.tools.decode.Decoded;
import io.ottla.tools.decode.JsonLine;
import io.ottla.tools.registry.Part;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Writes one record's output. */
interface Layout {
    void write(ConsumerRecord<byte[], byte[]> record, ByteText out);

    /** Looks at the records before the first is written, if it must. Returns the source of the same records. */
    default Source survey(Source source, long countMax) {
        return source;
    }

    /** Writes what it has held back, after the last of the present records. */
    default void end(ByteText out) {}

    /** The fields that none of the written records had. A name may be misspelt. */
    default Set<String> missedFields() {
        return Set.of();
    }

    /** @param partitionCounts of each topic. A writer needs them to tell if its topic has the same partitions */
    static Layout json(Decoder decoder, Map<String, Integer> partitionCounts, Screen screen) {
        ByteText forScreen = new ByteText();
        return (record, out) -> {
            // Decoding may fail, which must not leave half a line.
            Optional<Decoded> key = decoder.decoded(record, Part.KEY);
            Optional<Decoded> value = decoder.decoded(record, Part.VALUE);
            JsonLine line = new JsonLine(screen.isPresent() ? forScreen : out);
            line.begin(record);
            addPart(line, Part.KEY, record.key(), key);
            addPart(line, Part.VALUE, record.value(), value);
            int partitionCount = partitionCounts.get(record.topic());
            line.number("partitionCount", partitionCount);
            if (record.key() != null && partitionCount > 1) {
                line.number("keyChecksum", JsonLine.checksumOfKey(record.key()));
            }
            line.end(record.headers());
            if (screen.isPresent()) {
                out.add(screen.json(forScreen.drain()));
            }
        };
    }

    private static void addPart(JsonLine line, Part part, byte[] bytes, Optional<Decoded> decoded) {
        if (decoded.isPresent()) {
            line.decoded(part.field(), decoded.get());
            line.original(part.field(), bytes, decoded.get());
        } else {
            line.bytes(part.field(), bytes);
        }
    }
}

package io.ottla.tools.encode;

import io.ottla.broker.text.json.JsonSource;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.async.ByteArrayFeeder;

/** Follows one JSON value line by line, to find the line on which its brackets close. */
final class UnfinishedJson implements AutoCloseable {
    private final JsonParser parser = JsonSource.PARSERS.createNonBlockingByteArrayParser(ObjectReadContext.empty());

    /** Returns true if a bracket is still open after this line. A syntax error ends the value. */
    boolean continuesAfter(String line) {
        byte[] bytes = (JsonSource.withoutHalfPairs(line) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            ((ByteArrayFeeder) parser.nonBlockingInputFeeder()).feedInput(bytes, 0, bytes.length);
            while (parser.nextToken() != JsonToken.NOT_AVAILABLE) {
                // Only the depth at the end of the line counts.
            }
            return !parser.streamReadContext().inRoot();
        } catch (JacksonException _) {
            // The reader of the record reports the error.
            return false;
        }
    }

    @Override
    public void close() {
        parser.close();
    }
}

package io.ottla.tools.write;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.encode.Draft;
import io.ottla.tools.encode.RecordJson;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Reads a line that the console of release 1.2 has saved. Such a file has the newest record first.
 *
 * <pre>
 * {"topic":"orders","partition":0,"offset":7,"time":1798369764000,"key":null,"value":{"bytes":2,"text":"17"},
 *  "headers":[{"name":"h","value":{"bytes":1,"base64":"/w=="}}],"moreHeaders":0}
 * </pre>
 */
final class FormerLine {
    /** Only these lines have this field. */
    static final String MARK = "moreHeaders";

    private FormerLine() {}

    static Draft draftOf(String text) {
        try {
            JsonFields line = new JsonFields(Json.object(text));
            if (line.number(MARK) > 0) {
                throw new FailedException(RecordJson.INCOMPLETE);
            }
            List<Header> headers = line.objects(
                    "headers", header -> new RecordHeader(whole(header).text("name"), bytesOf(header, "value")));
            return new Draft(
                    new Draft.Bytes(bytesOf(line, "key")),
                    new Draft.Bytes(bytesOf(line, "value")),
                    headers,
                    Optional.of(new Draft.Place(
                            line.integer("partition"),
                            Optional.of(line.number("offset")),
                            Optional.empty(),
                            Optional.empty())),
                    Optional.of(line.number("time")).filter(timestampMs -> timestampMs >= 0));
        } catch (Json.InvalidJsonException
                | IllegalArgumentException
                | ClassCastException
                | ArithmeticException wrong) {
            throw new FailedException("it is no message that the console has saved: " + wrong.getMessage());
        }
    }

    private static byte[] bytesOf(JsonFields owner, String name) {
        if (!owner.has(name)) {
            return null;
        }
        JsonFields part = whole(owner.object(name));
        return part.has("base64")
                ? Base64.getDecoder().decode(part.text("base64"))
                : Draft.Bytes.of(part.text("text")).bytes();
    }

    private static JsonFields whole(JsonFields part) {
        if (part.has("cut")) {
            throw new FailedException(RecordJson.INCOMPLETE);
        }
        return part;
    }
}

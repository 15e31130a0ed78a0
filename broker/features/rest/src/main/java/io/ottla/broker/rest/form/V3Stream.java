package io.ottla.broker.rest.form;

import io.ottla.broker.text.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;

/** {@code POST /v3/clusters/ID/topics/NAME/records}: records one after the other, and a line with a report for each. */
public final class V3Stream {
    private static final byte[] LINE_END = {'\r', '\n'};

    private V3Stream() {}

    /** @param isBroken true after wrong syntax. The start of the next record is then unknown, and the stream must end */
    public record Reports(ByteArrayOutputStream lines, boolean isBroken) {}

    /** @param portion a result of {@link RecordSplitter#next} */
    public static Reports answer(ByteBuffer portion, Target target) throws InterruptedException {
        List<V3Record> records = new ArrayList<>();
        boolean isBroken = false;
        try (JsonInput in = new JsonInput(portion, Problem.MALFORMED)) {
            while (in.hasNextValue()) {
                records.add(read(in));
            }
        } catch (JacksonException e) {
            records.add(V3Record.failed(JsonInput.malformed(e)));
            isBroken = true;
        }
        V3Record.storeAll(records, target);
        var lines = new ByteArrayOutputStream();
        records.forEach(record -> writeLine(record.report(target), lines));
        return new Reports(lines, isBroken);
    }

    private static V3Record read(JsonInput in) {
        try {
            return V3Record.read(in, false);
        } catch (Problem problem) {
            // Wrong syntax in the rest of the record must not give it a second report.
            in.skipRest();
            return V3Record.failed(problem);
        }
    }

    /** The last line of a stream that cannot go on. */
    public static byte[] lineFor(Problem problem) {
        var line = new ByteArrayOutputStream();
        writeLine(problem.toJson(), line);
        return line.toByteArray();
    }

    private static void writeLine(JsonObject report, ByteArrayOutputStream lines) {
        lines.writeBytes(report.toBytes());
        lines.writeBytes(LINE_END);
    }
}

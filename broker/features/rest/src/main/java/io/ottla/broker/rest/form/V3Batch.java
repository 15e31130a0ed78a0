package io.ottla.broker.rest.form;

import io.ottla.broker.text.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code POST /v3/clusters/ID/topics/NAME/records:batch}. Each entry has an id, under which the response reports on it. */
public final class V3Batch {
    private static final int ID_LENGTH_MAX = 80;

    private List<V3Record> entries = List.of();

    private V3Batch(JsonInput in) {
        in.fields("The body", name -> {
            if (!name.equals("entries")) {
                throw in.unknownField("only entries");
            }
            entries = in.list(_ -> V3Record.read(in, true));
        });
        if (entries.isEmpty()) {
            throw in.mistake("\"entries\" must have at least one record");
        }
        Set<String> ids = new HashSet<>();
        for (V3Record entry : entries) {
            String id = entry.id().orElse("");
            if (id.isEmpty() || id.length() > ID_LENGTH_MAX || !ids.add(id)) {
                throw in.mistake("Each entry needs an \"id\" of its own, with 1 to " + ID_LENGTH_MAX + " characters");
            }
        }
    }

    public static byte[] answer(ByteBuffer body, Target target) throws InterruptedException {
        List<V3Record> entries = JsonInput.whole(body, Problem.MALFORMED, V3Batch::new).entries;
        V3Record.storeAll(entries, target);
        Map<Boolean, List<V3Record>> byOutcome =
                entries.stream().collect(Collectors.partitioningBy(V3Record::isStored));
        return new JsonObject()
                .put("successes", byOutcome.get(true), entry -> entry.report(target))
                .put("failures", byOutcome.get(false), entry -> entry.report(target))
                .toBytes();
    }
}

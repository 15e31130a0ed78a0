package io.ottla.bench.soak.check;

import io.ottla.bench.soak.history.Event;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants the anomalies of a group that keeps each key's order, and of the schema registry. */
class OrderAndSchemasTest {
    private static final String GROUP = "ordered";

    private final Script script = new Script();

    private List<Long> writeKeys(long... keys) {
        script.add(new Event.KeepsOrder(GROUP));
        return IntStream.range(0, keys.length)
                .mapToObj(offset -> script.acked(
                        script.send("writer", Script.LOG, keys[offset], false, Event.NONE, Event.NONE), offset))
                .toList();
    }

    private long work(List<Long> ids, Long... offsets) {
        List<Long> got =
                Stream.of(offsets).map(offset -> ids.get(offset.intValue())).toList();
        long line = script.add(new Event.Delivered("a", GROUP, Script.LOG, List.of(offsets), got));
        script.add(new Event.Accepting(GROUP, Script.LOG, List.of(offsets)));
        return line;
    }

    @Test
    void otherKeysMayOvertake() {
        List<Long> ids = writeKeys(7, 7, 8, Event.NONE, Event.NONE);
        work(ids, 2L, 4L);
        work(ids, 0L, 3L);
        work(ids, 1L);

        script.assertClean();
    }

    @Test
    void twoRecordsOfAKeyMustNotBeOutAtOnce() {
        script.assertOnly(Anomaly.Kind.KEY_OUT_OF_ORDER, work(writeKeys(7, 7), 0L, 1L));
    }

    @ParameterizedTest
    @ValueSource(longs = {Event.NONE, 6})
    void anIdKeepsItsSchema(long later) {
        long first = script.add(new Event.SchemaSeen(1, 5));
        script.add(new Event.SchemaSeen(1, 5));

        script.assertOnly(Anomaly.Kind.SCHEMA_CHANGED, first, script.add(new Event.SchemaSeen(1, later)));
    }
}

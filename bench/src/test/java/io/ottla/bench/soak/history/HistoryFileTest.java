package io.ottla.bench.soak.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.bench.soak.history.Event.Accepting;
import io.ottla.bench.soak.history.Event.Calm;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Remark;
import io.ottla.bench.soak.history.Event.Sampled;
import io.ottla.bench.soak.history.Event.Sent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a history comes back from its file. */
class HistoryFileTest {
    @TempDir
    private Path folder;

    @Test
    void eventsComeBackWithTheirLines() throws IOException {
        List<Event> events = List.of(
                new Sent("writer.1", 5, "plain-0", Event.NONE, true, 4, Event.NONE),
                new Read("reader", "plain-0", List.of(0L, 7L), List.of(5L, Event.NONE)),
                new Accepting("workers", "plain-0", List.of()),
                new Sampled(2, Gauge.THREADS, 31, false),
                new Calm());
        Path file = folder.resolve("history");
        try (Recorder recorder = new Recorder(file)) {
            events.forEach(recorder::note);
            recorder.note(new Remark("two\nlines\tand a tab"));
        }
        List<Entry> entries = new ArrayList<>();
        History.in(file).replay(entries::add);
        assertThat(entries).extracting(Entry::event).startsWith(events.toArray(Event[]::new));
        assertThat(entries.getLast().event()).isEqualTo(new Remark("two lines and a tab"));
        assertThat(entries.getLast().line()).isEqualTo(6);
    }

    @Test
    void aBrokenLineIsNamed() throws IOException {
        for (String broken : List.of("", "2\tAcked\t5", "2\tAcked\t5\tx", "2\tUnheard")) {
            Path file = Files.writeString(folder.resolve("history"), "1\tCalm\n" + broken + "\n");
            assertThatThrownBy(() -> History.in(file).replay(entry -> {})).hasMessageContaining("line 2");
        }
    }
}

package io.ottla.broker.letters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final Uuid ID = new Uuid(7, 7);

    private final Progress progress = new Progress(ID);

    private static Progress loaded(Uuid id, List<BatchRecord> records) throws IOException {
        Progress loaded = new Progress(id);
        for (BatchRecord record : records) {
            loaded.load(record);
        }
        return loaded;
    }

    @Test
    void scatteredLettersTakeABitEach() throws IOException {
        for (long offset = 0; offset < 100_000; offset += 3) {
            progress.add(new Position(1, offset));
        }
        List<BatchRecord> stored = progress.takeChanges();
        Progress again = loaded(ID, stored);

        assertThat(stored.stream()
                        .mapToInt(record -> record.value().remaining())
                        .sum())
                .isEqualTo(12_500);
        assertThat(LongStream.range(0, 100_000))
                .allMatch(offset ->
                        again.has(new Position(1, offset)) == (offset % 3 == 0) && !again.has(new Position(0, offset)));
        assertThat(loaded(new Uuid(7, 8), stored).has(new Position(1, 0))).isFalse();
    }

    @Test
    void aPageGoesOnlyWithItsLastLetter() throws IOException {
        Position last = new Position(0, Progress.PAGE_OFFSETS - 1);
        progress.add(last);
        List<BatchRecord> stored = new ArrayList<>(progress.takeChanges());

        progress.dropBefore(List.of(last.offset()));
        assertThat(progress.takeChanges()).isEmpty();

        progress.dropBefore(List.of(last.offset() + 1));
        stored.addAll(progress.takeChanges());
        assertThat(loaded(ID, stored).has(last)).isFalse();
    }

    @Test
    void thePagesHaveALimit() throws IOException {
        for (int partition = 0; partition < Progress.PAGES_MAX; partition++) {
            progress.add(new Position(partition, 0));
        }

        assertThatThrownBy(() -> progress.add(new Position(0, Progress.PAGE_OFFSETS)))
                .hasMessageContaining("limit");
    }
}

package io.ottla.storage.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.api.recursive.comparison.ComparingFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedProducersTest {
    private final ProducerTestBed bed = new ProducerTestBed();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMapKeepsAllThatPlainObjectsKeep(long seed) {
        Random random = new Random(seed);
        long[] ids = random.longs(700).map(id -> id >> random.nextInt(64)).toArray();
        Map<Long, ProducerState> model = new TreeMap<>();
        ProducerMap map = new ProducerMap();
        for (int step = 0; step < 6_000; step++) {
            long id = ids[random.nextInt(ids.length)];
            long offset = random.nextLong(1L << 62);
            int choice = random.nextInt(20);
            if (choice == 0) {
                model.remove(id);
                map.remove(id);
            } else if (choice == 1) {
                var marker =
                        new ProducerAppend.Marker(id, (short) random.nextInt(), random.nextInt(), true, offset, -1);
                model.computeIfAbsent(id, ProducerState::new).append(marker);
                map.edit(id).append(marker);
            } else {
                var records = new ProducerAppend.Records(
                        id, (short) 1, 0, random.nextInt(), offset, offset + step, random.nextLong(), choice == 2);
                model.computeIfAbsent(id, ProducerState::new).append(records, -1);
                map.edit(id).append(records, -1);
            }
            map.packIfDue(true);
            assertThat(map.size()).isEqualTo(model.size());
        }

        model.forEach((id, state) -> assertThat(map.get(id).copy())
                .usingRecursiveComparison()
                .withEqualsForType(AppendedBatch::equals, AppendedBatch.class)
                .withIntrospectionStrategy(ComparingFields.COMPARING_FIELDS)
                .isEqualTo(state.copy()));
        assertThat(PackedEntries.of(map.all()))
                .isEqualTo(
                        model.values().stream().map(ProducerState::toSnapshot).toList());
    }

    @Test
    void aLargeSnapshotInAnyOrderIsReadWholeAndChecked() throws ProducerSnapshot.Corrupt {
        IntStream.range(0, 20_000).forEach(id -> bed.append(id, 0, 0, 1));
        List<ProducerSnapshot.Entry> entries =
                new ArrayList<>(bed.table.snapshot().entries());
        Collections.shuffle(entries, new Random(1));
        ByteBuffer file = new ProducerSnapshot(entries).encode();

        assertThat(ProducerSnapshot.decode(file)).isEqualTo(bed.table.snapshot());

        file.put(file.limit() - 1, (byte) 7);
        assertThatThrownBy(() -> ProducerSnapshot.decode(file)).hasMessageContaining("CRC");
    }

    @ParameterizedTest
    @ValueSource(ints = {20_000, 200_000})
    void expiryGoesInStepsAndLeavesASnapshotAsItWas(int producers) {
        IntStream.range(0, producers).forEach(id -> bed.table.apply(bed.records(id, 0, 0, 1, false)));
        ProducerSnapshot snapshot = bed.table.snapshot();

        while (bed.table.hasExpired(bed.nowMs + 60_000)) {
            int before = bed.table.producerCount();
            bed.table.removeExpired(bed.nowMs + 60_000);
            assertThat(before - bed.table.producerCount()).isBetween(1, 17_000);
        }

        assertThat(bed.table.heapBytes()).isZero();
        assertThat(snapshot.entries().getLast().producerId()).isEqualTo(producers - 1);
    }

    @Test
    void manyUnreplicatedTransactionsCountAsOneAndStillHoldReadersBack() {
        for (int sequence = 0; sequence < 3 * TransactionTable.UNREPLICATED_MAX; sequence++) {
            bed.appendInTransaction(1, 0, sequence, 1);
            bed.end(1, 0, true);
        }

        bed.table.highWatermarkAdvanced(101);
        assertThat(bed.table.firstUnstableOffset()).hasValue(0);
        bed.table.highWatermarkAdvanced(bed.nextOffset() - 101);
        assertThat(bed.table.firstUnstableOffset()).hasValue(bed.nextOffset() - 102);
        bed.table.highWatermarkAdvanced(bed.nextOffset());
        assertThat(bed.table.firstUnstableOffset()).isEmpty();
    }
}

package io.ottla.wire.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damages compressed records at each of their bytes, under a sound header. Ottla must answer with Kafka's error. */
@Tag("full")
class DamagedCompressionTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int VERSION = 13;
    private static final BatchRules KEPT = BatchRules.DEFAULTS.unpacking(BatchRules.Unpack.ALWAYS);
    private static final BatchRules REPACKED = new BatchRules(
            KEPT.batchBytesMax(),
            false,
            KEPT.timestamps(),
            Optional.of(new BatchRules.Packing(Compression.NONE, 0)),
            KEPT.unpacking());

    private enum Damage {
        EIGHT_BYTES_SET,
        EIGHT_BYTES_CLEARED,
        BIT_FLIPPED,
        CUT_OFF;

        ByteBuffer at(int position, ByteBuffer sound) {
            ByteBuffer bytes = ByteBuffer.wrap(ReferenceBatches.bytes(sound));
            switch (this) {
                case EIGHT_BYTES_SET -> overwrite(bytes, position, (byte) 0xFF);
                case EIGHT_BYTES_CLEARED -> overwrite(bytes, position, (byte) 0);
                case BIT_FLIPPED -> bytes.put(position, (byte) (bytes.get(position) ^ (1 << (position % 8))));
                case CUT_OFF -> bytes.limit(position).putInt(Long.BYTES, position - Long.BYTES - Integer.BYTES);
            }
            RecordBatch.at(bytes, 0).stampCrc();
            return bytes;
        }

        private static void overwrite(ByteBuffer bytes, int from, byte value) {
            for (int i = from; i < Math.min(from + 8, bytes.limit()); i++) {
                bytes.put(i, value);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void damagedRecordsGetKafkasError(Compression compression) {
        List<String> differences = new ArrayList<>();
        for (int records : new int[] {1, 5}) {
            ByteBuffer sound = batch(compression, records);
            for (int position = RecordBatch.HEADER_SIZE; position < sound.limit(); position++) {
                for (Damage damage : Damage.values()) {
                    String where = records + " records, " + damage + " at " + position;
                    difference(damage.at(position, sound), KEPT)
                            .ifPresent(text -> differences.add(where + ": " + text));
                    difference(damage.at(position, sound), REPACKED)
                            .ifPresent(text -> differences.add(where + ", repacked: " + text));
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    private static Optional<String> difference(ByteBuffer bytes, BatchRules rules) {
        ReferenceValidator.Outcome kafka =
                ReferenceValidator.validate(ByteBuffer.wrap(ReferenceBatches.bytes(bytes)), VERSION, rules, NOW);
        return difference(kafka, BatchAdmission.decide(ReferenceBatches.direct(bytes), VERSION, rules, NOW))
                .or(() -> difference(kafka, BatchAdmission.decide(bytes, VERSION, rules, NOW)));
    }

    private static Optional<String> difference(ReferenceValidator.Outcome kafka, Admission ottla) {
        boolean isRight = switch (ottla) {
            case Admission.Admitted admitted -> kafka.error() == ErrorCode.NONE;
            case Admission.Refused refused ->
                kafka.error() == refused.error() || (kafka.error() == ErrorCode.NONE && stopsConsumers(kafka.batch()));
        };
        return isRight ? Optional.empty() : Optional.of(ottla + ", but Kafka: " + kafka);
    }

    /** Kafka's broker overlooks a record that states a wrong size. Its consumer fails at that record. */
    private static boolean stopsConsumers(ByteBuffer batch) {
        try {
            ReferenceBatches.read(batch);
            return false;
        } catch (KafkaException e) {
            return true;
        }
    }

    private static ByteBuffer batch(Compression compression, int records) {
        BatchBuilder builder = new BatchBuilder().compression(compression);
        for (int i = 0; i < records; i++) {
            builder.append(
                    NOW + i, "k".getBytes(UTF_8), "some value ".repeat(20 + i).getBytes(UTF_8));
        }
        return builder.build();
    }
}

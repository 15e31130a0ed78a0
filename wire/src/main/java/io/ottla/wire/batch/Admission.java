package io.ottla.wire.batch;

import io.ottla.wire.api.ErrorCode;
import java.util.List;

/** The result of checking a batch that a client produced. Immutable. */
public sealed interface Admission {
    /**
     * The batch may be appended. The partition still has to write the offset and the leader epoch into the batch. With
     * {@code LogAppendTime}, it also writes the append time.
     *
     * @param repacked whether the records were copied into a new batch, for example to compress them
     * @param corrected whether the producer had written wrong offsets, a wrong largest timestamp or an irregular form
     * @param unpackedBytes the size to which the check has unpacked the records; 0 if it has not
     */
    record Admitted(RecordBatch batch, boolean repacked, boolean corrected, int unpackedBytes) implements Admission {}

    /**
     * The batch is refused.
     *
     * @param faults the invalid records, at most {@value #FAULTS_MAX}. Empty if the batch as a whole is invalid.
     */
    record Refused(ErrorCode error, String reason, List<RecordFault> faults) implements Admission {
        /** Limits the size of the response to a batch with millions of invalid records. */
        static final int FAULTS_MAX = 1_000;

        Refused(ErrorCode error, String reason) {
            this(error, reason, List.of());
        }
    }
}

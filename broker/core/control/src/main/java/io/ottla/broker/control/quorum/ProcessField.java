package io.ottla.broker.control.quorum;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * The tagged field with which ApiVersions tells two processes of one node apart. The request has a number that its
 * process drew at its start. The response has the field only if its process drew another. Kafka and older releases ignore
 * it.
 */
public final class ProcessField {
    private static final int TAG = PrivateTags.PROCESS;

    private ProcessField() {}

    static List<RawTaggedField> question(long process) {
        return List.of(new RawTaggedField(
                TAG, ByteBuffer.allocate(Long.BYTES).putLong(process).array()));
    }

    /** Adds the answer to the fields of a response, whose tags are all lower. */
    public static List<RawTaggedField> answer(
            List<RawTaggedField> request, long process, List<RawTaggedField> response) {
        boolean isFromAnother = request.stream()
                .anyMatch(field -> field.tag() == TAG
                        && field.data().length == Long.BYTES
                        && ByteBuffer.wrap(field.data()).getLong() != process);
        return isFromAnother
                ? Stream.concat(response.stream(), Stream.of(new RawTaggedField(TAG, new byte[0])))
                        .toList()
                : response;
    }

    static boolean isFromAnotherProcess(List<RawTaggedField> response) {
        return response.stream().anyMatch(field -> field.tag() == TAG);
    }
}

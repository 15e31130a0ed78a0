package io.ottla.broker.coordinator.orphan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Ottla's own tagged field in ListTransactions, which carries questions and their answers. A broker that does not know
 * the field answers without it. Its plain list proves nothing: it does not name the coordinators that have answered,
 * and silently leaves out the ids that the asker may not see.
 *
 * <pre>
 *   request, for each question           response
 *     topic            string              coordinators  array of int32
 *     partition        int32               verdicts      array of int8
 *     leaderEpoch      int32
 *     producerId       int64
 *     producerEpoch    int16
 *     lastTimestampMs  int64
 *     isRepeated       bool
 * </pre>
 */
public final class OrphanField {

    private static final int TAG = PrivateTags.ORPHANS;

    /** The size of a question without the letters of its topic. */
    private static final int QUESTION_BYTES = 29;

    private OrphanField() {}

    static ListTransactionsRequest request(List<Question> questions) {
        ByteBuffer data = ByteBuffer.allocate(questions.stream()
                .mapToInt(one -> QUESTION_BYTES + one.partition().topic().getBytes(UTF_8).length)
                .sum());
        WireWriter out = new WireWriter(data);
        for (Question question : questions) {
            out.writeString(false, false, question.partition().topic(), "topic");
            out.writeInt32(question.partition().partition());
            out.writeInt32(question.leaderEpoch());
            out.writeInt64(question.producer().id());
            out.writeInt16(question.producer().epoch());
            out.writeInt64(question.lastTimestampMs());
            out.writeBool(question.isRepeated());
        }
        // The filter keeps the list of a broker that does not know the field empty.
        return new ListTransactionsRequest()
                .producerIdFilters(List.of(ProducerIdAndEpoch.NO_ID))
                .unknownTaggedFields(fields(data));
    }

    /** Empty for an ordinary request, and if the field is malformed or has too many questions. */
    public static Optional<List<Question>> questionsIn(ListTransactionsRequest request) {
        return read(request.unknownTaggedFields(), in -> {
            List<Question> questions = new ArrayList<>();
            while (in.remaining() > 0) {
                if (questions.size() == Inquiry.QUESTIONS_MAX) {
                    throw new MalformedMessage("too many questions");
                }
                questions.add(new Question(
                        new TopicPartition(in.readString(false, false, "topic"), in.readInt32()),
                        in.readInt32(),
                        new ProducerIdAndEpoch(in.readInt64(), in.readInt16()),
                        in.readInt64(),
                        in.readBool()));
            }
            return questions;
        });
    }

    public static ListTransactionsResponse response(Answers answers) {
        ByteBuffer data =
                ByteBuffer.allocate(Integer.BYTES * (2 + answers.coordinators().size())
                        + answers.verdicts().size());
        WireWriter out = new WireWriter(data);
        out.writeInt32List(false, false, answers.coordinators(), "coordinators");
        out.writeInt8List(
                false, false, answers.verdicts().stream().map(one -> one.id).toList(), "verdicts");
        return new ListTransactionsResponse().unknownTaggedFields(fields(data));
    }

    static Optional<Answers> answersIn(ListTransactionsResponse response) {
        return read(
                response.unknownTaggedFields(),
                in -> new Answers(
                        in.readInt32List(false, false, "coordinators"),
                        in.readInt8List(false, false, "verdicts").stream()
                                .map(Verdict::of)
                                .toList()));
    }

    private static List<RawTaggedField> fields(ByteBuffer written) {
        byte[] data = new byte[written.position()];
        written.get(0, data);
        return List.of(new RawTaggedField(TAG, data));
    }

    private static <T> Optional<T> read(List<RawTaggedField> fields, Function<WireReader, T> reading) {
        try {
            return fields.stream()
                    .filter(field -> field.tag() == TAG)
                    .findFirst()
                    .map(field -> reading.apply(new WireReader(ByteBuffer.wrap(field.data()))));
        } catch (MalformedMessage unreadable) {
            return Optional.empty();
        }
    }
}

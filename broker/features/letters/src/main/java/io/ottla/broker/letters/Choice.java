package io.ottla.broker.letters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.text.condition.Search;
import io.ottla.broker.text.condition.Where;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The conditions that a letter must meet. For use by one thread.
 *
 * @param error a part of "ERROR: MESSAGE", in any case
 * @param group the group or connector; empty text for any
 * @param sources empty for any
 * @param untilMs the first timestamp that is too late
 */
public record Choice(
        String error, String group, Set<String> sources, long sinceMs, long untilMs, Optional<Search> search) {
    public static final Choice ALL = new Choice("", "", Set.of(), Long.MIN_VALUE, Long.MAX_VALUE, Optional.empty());

    boolean includes(DeadLetter letter) {
        long timestamp = letter.record().timestamp();
        return timestamp >= sinceMs
                && timestamp < untilMs
                && (sources.isEmpty() || sources.contains(letter.source()))
                && (group.isEmpty() || group.equals(letter.group()))
                && (error.isEmpty() || hasError(letter.failure()))
                && (search.isEmpty() || search.get().judge(new Parts(letter)) == Where.Verdict.HOLDS);
    }

    private boolean hasError(DeadLetter.Failure failure) {
        return (failure.error() + ": " + failure.message())
                .toLowerCase(Locale.ROOT)
                .contains(error.toLowerCase(Locale.ROOT));
    }

    /** Tells why the condition on fields may have missed letters. */
    List<String> doubts() {
        return search.stream()
                .flatMap(it -> Stream.concat(
                        it.missedFields().stream().map(field -> "no letter has the field " + field),
                        it.doubts().stream()))
                .toList();
    }

    private record Parts(DeadLetter letter) implements Search.Parts {
        @Override
        public Optional<String> text(boolean isKey) {
            return Optional.of(isNull(isKey) ? "null" : textOf(bytes(isKey)));
        }

        @Override
        public boolean isNull(boolean isKey) {
            return bytes(isKey) == null;
        }

        @Override
        public List<String> headers(String name) {
            return letter.valuesOf(name).stream()
                    .map(value -> value == null ? null : textOf(value))
                    .toList();
        }

        private ByteBuffer bytes(boolean isKey) {
            return isKey ? letter.record().key() : letter.record().value();
        }

        private static String textOf(ByteBuffer bytes) {
            return UTF_8.decode(bytes.duplicate()).toString();
        }
    }
}

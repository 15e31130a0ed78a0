package io.ottla.broker.rest.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordSplitterTest {
    private final RecordSplitter splitter = new RecordSplitter(100);

    private List<String> portionsAfter(String more) {
        splitter.add(more.getBytes(UTF_8));
        return portions();
    }

    private List<String> portions() {
        return Stream.generate(splitter::next)
                .takeWhile(Optional::isPresent)
                .map(portion -> UTF_8.decode(portion.orElseThrow()).toString())
                .toList();
    }

    @Test
    void recordsAreWholeWhereverTheBytesAreCut() {
        String first = "{\"a\":{\"b\":\"}\\\"}\\\\\"}}";
        String second = "{\"c\":[{},\"{\"]}";
        String stream = first + "\r\n" + second + " ";
        for (int size = 1; size <= first.length(); size++) {
            List<String> portions = new ArrayList<>();
            for (int at = 0; at < stream.length(); at += size) {
                portions.addAll(portionsAfter(stream.substring(at, Math.min(at + size, stream.length()))));
            }
            assertThat(portions).isIn(List.of(first, second), List.of(first + "\r\n" + second));
            assertThat(splitter.keptBytes()).isZero();
        }
    }

    @Test
    void manySmallRecordsComeInPortions() {
        assertThat(portionsAfter("{}".repeat(5_000))).map(String::length).containsExactly(4_000, 4_000, 2_000);
    }

    @Test
    void aRecordThatNeverEndsIsRefusedAtTheLimit() {
        assertThat(portionsAfter("{\"a\":\"" + "x".repeat(90))).isEmpty();
        assertThatThrownBy(() -> portionsAfter("x".repeat(10))).hasMessageContaining("at most 100 bytes");
    }

    @Test
    void anUnfinishedRecordGoesToTheParserAtTheEnd() {
        assertThat(portionsAfter("{} {\"a\"")).containsExactly("{}");
        splitter.end();

        assertThat(portions()).containsExactly("{\"a\"");
        assertThat(splitter.isDone()).isTrue();
    }

    @Test
    void recordsBeforeOtherTextAreTaken() {
        splitter.add("{},{}".getBytes(UTF_8));

        assertThat(splitter.next()).isPresent();
        assertThatThrownBy(splitter::next).hasMessageContaining("only blanks between them");
    }
}

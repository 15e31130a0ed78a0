package io.ottla.registry.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.fake.WordsFormat;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Users of parsed schemas hold no memory that the heap needs, and large schemas are in use one thread at a time. */
class ParsedHeapTest {
    private static final long HEAP_BYTES = 128 << 20;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<String> parsed = new CopyOnWriteArrayList<>();
    private final ParsedHeap heap = new ParsedHeap(HEAP_BYTES);

    /** A schema's first word is the number of KiB that it needs. */
    private final Format format = new Format() {
        @Override
        public String type() {
            return "AVRO";
        }

        @Override
        public Outline outlineOf(String text) {
            return new WordsFormat().outlineOf(text);
        }

        @Override
        public ParsedSchema parse(Source source, Strictness strictness, Footprint footprint)
                throws InvalidSchemaException {
            footprint.keep(Long.parseLong(source.text().split(" ", 2)[0]) << 10);
            parsed.add(source.text());
            return new WordsFormat().parse(source, strictness, footprint);
        }
    };

    @Test
    void aLargeSchemaEvictsTheLargeOnesThatOthersHoldAndNoSmallOne() throws Exception {
        Handle small = parse("1 a");
        Handle first = parse("10000 b");
        parse("10000 c");
        parsed.clear();
        first.slot().release();

        assertThat(small.text()).isEqualTo("1 a");
        assertThat(first.text()).isEqualTo("10000 b");
        assertThat(first.text()).isEqualTo("10000 b");
        assertThat(parsed).containsExactly("10000 b");
    }

    @Test
    void anEvictedSchemaServesItsHolderWhileTheHeapHasRoom() throws Exception {
        Handle first = parse("10000 a");
        Handle second = parse("10000 b");

        assertThat(List.of(first.text(), second.text())).containsExactly("10000 a", "10000 b");
        assertThat(parsed).containsExactly("10000 a", "10000 b");
    }

    @Test
    void aKeptSchemaIsStillTooLargeForALowerLimit() throws Exception {
        parse("20000 a");

        assertThat(heap.parse(job("20000 a"), heap.newBytesMax())).isEmpty();
    }

    @Test
    void aLargeSchemaWaitsForItsTurnAndASmallOneDoesNot() throws Exception {
        FutureTask<Handle> small = new FutureTask<>(() -> parse("1 b"));
        FutureTask<Handle> large = new FutureTask<>(() -> parse("2000 c"));

        heap.inTurn(parse("2000 a"), inUse -> {
            Thread waiter = Thread.ofPlatform().start(large);
            Thread.ofPlatform().start(small);
            small.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            while (waiter.isAlive() && waiter.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            return assertThat(parsed).containsExactly("2000 a", "1 b");
        });

        assertThat(large.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).text()).isEqualTo("2000 c");
    }

    private Handle parse(String text) throws InvalidSchemaException {
        return heap.parse(job(text), heap.storedBytesMax()).orElseThrow();
    }

    private Job job(String text) {
        return new Job(format, Source.of(text), Format.Strictness.LENIENT);
    }
}

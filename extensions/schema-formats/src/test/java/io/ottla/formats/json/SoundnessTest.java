package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.fault;
import static io.ottla.formats.json.Schemas.parse;
import static io.ottla.formats.json.Schemas.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.format.ParsedSchema;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** A reader that is called compatible accepts the writer's values. Defaults are the one exception, and are left out. */
class SoundnessTest {
    private static final int CHANGES = 6;
    private static final int VALUES = 60;

    @Test
    @Seeded(3_000)
    void compatibleReaderAcceptsTheValuesOfTheWriter(Seeds seeds) {
        long checked = seeds.sum(seed -> {
            RandomJson random = new RandomJson(new Random(seed));
            ObjectNode json = random.schema();
            ParsedSchema first = parse(json.toString());
            List<String> values = Stream.generate(() -> random.value(2).toString())
                    .limit(VALUES)
                    .toList();
            assertThat(problems(first, parse(first.normalizedText()))).isEmpty();
            long count = 0;
            for (int i = 0; i < CHANGES; i++) {
                ParsedSchema second = parse(random.changed(json).toString());
                count += checkedValues(first, second, values) + checkedValues(second, first, values);
            }
            return count;
        });

        assertThat(checked).isGreaterThanOrEqualTo(seeds.count() < 20 ? 0 : seeds.count() * VALUES);
    }

    private static long checkedValues(ParsedSchema writer, ParsedSchema reader, List<String> values) {
        if (!problems(writer, reader).isEmpty()) {
            return 0;
        }
        List<String> written =
                values.stream().filter(value -> fault(writer, value).isEmpty()).toList();
        for (String value : written) {
            assertThat(fault(reader, value))
                    .as("%s of %s in %s", value, writer.text(), reader.text())
                    .isEmpty();
        }
        return written.size();
    }
}

package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.placement.Partitioner;
import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page shows the examples as the other tests of this package run them. */
class ApplicationsPageTest {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```");
    private static final Pattern METHOD = Pattern.compile("(?ms)^(?:public )?static .*?^}$");
    private static final Path EXAMPLES =
            Checkout.root().resolve("junit/ottla-junit/src/test/java/io/ottla/junit/manual");

    private final String page;

    ApplicationsPageTest() throws IOException {
        page = Files.readString(Checkout.root().resolve("docs/applications.md"));
    }

    @Test
    void thePageHasEachMethodOfTheExamplesAndNoOtherCode() throws IOException {
        List<String> tested = new ArrayList<>();
        try (Stream<Path> files = Files.list(EXAMPLES)) {
            for (Path file : files.filter(each -> each.toString().endsWith("Example.java"))
                    .toList()) {
                METHOD.matcher(Files.readString(file).indent(-4))
                        .results()
                        .forEach(method -> tested.add(method.group()));
            }
        }
        Stream<String> shown = JAVA_BLOCK
                .matcher(page)
                .results()
                .flatMap(block -> Stream.of(block.group(1).strip().split("\n\n", -1)));

        assertThat(shown).isNotEmpty().containsExactlyInAnyOrderElementsOf(tested);
    }

    @Test
    void thePageNamesThePartitionOfItsKeyForEachHash() {
        byte[] key = "customer-17".getBytes(UTF_8);

        assertThat(page)
                .contains("the key `customer-17` goes to partition %d by murmur2, to %d by CRC32, and to %d by FNV-1a"
                        .formatted(
                                Partitioner.MURMUR2.partitionOf(key, 6),
                                Partitioner.CRC32.partitionOf(key, 6),
                                Partitioner.FNV1A.partitionOf(key, 6)));
    }
}

package io.ottla.bench.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new route or command needs a case in {@code bench/growth}, or a reason in {@link Untimed}. */
@Tag("full")
class GrowthCasesTest {
    @Test
    void eachRouteAndCommandHasACase(@TempDir Path folder) throws IOException {
        try (Shell shell = new Shell(folder)) {
            assertThat(Offer.subjects(shell))
                    .contains("GET topics/NAME/users", "POST acls", "status", "backup restore", "schemas list");
            assertThat(Growth.uncovered(shell)).isEmpty();
        }
    }
}

package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the console's routes from its sources, so that a new one cannot lack its row in {@link CostlyRoutes}. */
class CostlyRoutesAreCompleteTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Api.java            ; GET  ; "([^"]+)"(?=(?:, "[^"]+")* ->)
            Posts.java          ; POST ; kind[(][)][.]equals[(]"([^"]+)"
            action/Actions.java ; POST ; "([^"]+)"(?=(?:, "[^"]+")* ->)
            Entrance.java       ; POST ; = "(/[^"]+)"
            LiveAnswers.java    ; GET  ; = "(/[^"]+)"
            """)
    void eachRouteHasARow(String file, String method, String pattern) throws IOException {
        String source = Files.readString(
                Checkout.root().resolve("broker/features/console/src/main/java/io/ottla/broker/console/" + file));
        List<String> routes = Pattern.compile(pattern)
                .matcher(source)
                .results()
                .map(found -> method + " " + found.group(1))
                .toList();

        assertThat(routes).isNotEmpty();
        assertThat(CostlyRoutes.all()).map(CostlyRoutes.Row::route).containsAll(routes);
    }
}

package io.ottla.broker.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the censor with JSON. {@link LogFilterTest} has the forms of secrets. */
class CensorTest {
    @Test
    void jsonLosesItsSecretsAndKeepsItsForm() throws Exception {
        Censor censor = new Censor();
        censor.learn(Map.of("ssl.key.password", "sésame<\\", "ssl.keystore.password", "causes"));
        JsonObject status = new JsonObject()
                .putTexts(
                        "causes",
                        List.of("got sésame<\\ back", "got \"sesame\": no", "org.example.VaultException: sesame"))
                .put("group", "it's $1 \\")
                .put("node", 1);

        assertThat(Json.object(censor.apply(status)))
                .isEqualTo(Map.of(
                        "causes",
                        List.of("got [hidden] back", "got [hidden]: no", "org.example.VaultException: [hidden]"),
                        "group",
                        "it's $1 \\",
                        "node",
                        1L));
    }
}

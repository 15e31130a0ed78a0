package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("full")
@Timeout(120)
class BalanceConnectionsTest {
    @Test
    void aCommandStaysWithinASmallQuotaOfConnections() throws Exception {
        // The quota allows three connections a second.
        Settings settings = Settings.builder()
                .temporaryData()
                .set("listeners", "PLAINTEXT://127.0.0.1:0")
                .set("quota.window.num", "2")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
                var quota = new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.IP, "127.0.0.1")),
                        List.of(new ClientQuotaAlteration.Op("connection_creation_rate", 3.0)));
                admin.alterClientQuotas(List.of(quota)).all().get();
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
            new BalanceProgram(out, out).run("balance", "--apply", "--bootstrap-server=" + broker.bootstrapServers());
            assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("Nothing to do.");
        }
    }
}

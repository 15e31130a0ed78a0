package io.ottla.compat.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code kafka-delegation-tokens} against a broker whose clients log in with SASL/PLAIN. */
@Tag("long")
class DelegationTokenCommandTest {
    private static final String ADMIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"admin\" password=\"admin-secret\"";

    /** An HMAC of 64 bytes in base64. */
    private static final Pattern HMAC = Pattern.compile("[A-Za-z0-9+/]{86}==");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aTokenIsCreatedListedRenewedAndEnded(TargetKind kind) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("listener.name.plaintext.plain.sasl.jaas.config", ADMIN + " user_admin=\"admin-secret\";")
                .with("delegation.token.secret.key", "token-secret");
        try (Target target = kind.create(settings)) {
            target.start();

            Matcher hmac = HMAC.matcher(tokens(target, "--create", "--max-life-time-period", "-1"));
            assertThat(hmac.find()).isTrue();
            assertThat(tokens(target, "--renew", "--renew-time-period", "-1", "--hmac", hmac.group()))
                    .contains("Completed renew operation");
            assertThat(tokens(target, "--describe", "--owner-principal", "User:admin"))
                    .contains(hmac.group())
                    .contains("User:admin");
            assertThat(tokens(target, "--expire", "--expiry-time-period", "-1", "--hmac", hmac.group()))
                    .contains("Completed expire operation");
        }
    }

    private String tokens(Target target, String... arguments) throws IOException {
        Path login = Files.write(
                folder.resolve("client.properties"),
                List.of("security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN", "sasl.jaas.config=" + ADMIN + ";"));
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--bootstrap-server", target.bootstrap(), "--command-config", login.toString()));
        ToolResult result = ReferenceTool.run("org.apache.kafka.tools.DelegationTokenCommand", all);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.toString();
    }
}

package io.ottla.compat.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code kafka-acls} on a broker with an authorizer. */
@Tag("long")
class AclCommandTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void aclsAreAddedListedAndRemovedAndOutliveARestart(TargetKind kind) {
        TargetSettings settings = TargetSettings.in(folder)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
        try (Target target = kind.create(settings)) {
            target.start();
            acls(target, "--add", "--allow-principal", "User:alice", "--consumer", "--topic", "orders", "--group", "g");
            assertThat(acls(target, "--list", "--topic", "orders"))
                    .contains("principal=User:alice, host=*, operation=READ, permissionType=ALLOW")
                    .contains("operation=DESCRIBE")
                    .doesNotContain("resourceType=GROUP");

            target.stop();
            target.start();
            assertThat(acls(target, "--list")).contains("resourceType=GROUP").contains("resourceType=TOPIC");

            acls(target, "--remove", "--force", "--topic", "orders");
            assertThat(acls(target, "--list")).contains("resourceType=GROUP").doesNotContain("resourceType=TOPIC");
        }
    }

    private static String acls(Target target, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--bootstrap-server", target.bootstrap()));
        ToolResult result = ReferenceTool.run("org.apache.kafka.tools.AclCommand", all);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.toString();
    }
}

package io.ottla.broker.cli;

import static io.ottla.broker.cli.RangeSites.GUARDED;
import static io.ottla.broker.cli.RangeSites.aclsOf;
import static io.ottla.broker.cli.RangeSites.authorization;
import static io.ottla.broker.cli.RangeSites.denial;
import static io.ottla.broker.cli.RangeSites.grant;
import static io.ottla.broker.cli.RangeSites.withoutRanges;
import static io.ottla.broker.provision.Resources.SCRAM;
import static io.ottla.broker.provision.Resources.secret;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.controller.access.Acl;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node starts with each declared host that release 1.3.0 has accepted, and adds the same ACLs. */
@Tag("full")
@Timeout(120)
class DeclaredHostsTest {
    @TempDir
    private Path folder;

    private static Settings.Builder with(Settings.Builder node, Map<String, String> settings) {
        settings.forEach(node::set);
        return node;
    }

    private Map<String, String> declaring(String resources) throws IOException {
        Map<String, String> settings = new HashMap<>(GUARDED);
        settings.put(
                "ottla.provision.files",
                Files.writeString(folder.resolve("shop.yaml"), resources).toString());
        return settings;
    }

    @Test
    void anInvalidRangeIsStoredWithAWarning() throws IOException {
        Acl invalid = grant("10.0.0.0/33");
        var node = Settings.builder().listen("localhost", 0).data(folder.resolve("data"));
        Settings settings =
                with(node, declaring(user("shop", authorization(invalid)))).build();

        try (Ottla broker = Ottla.start(settings)) {
            assertThat(aclsOf(broker)).containsExactly(invalid);
            assertThat(settings.warnings()).anyMatch(warning -> warning.contains("10.0.0.0/33"));
        }
    }

    @Test
    void aRangeIsStoredAtAnOlderMetadataVersion() throws IOException {
        Acl[] acls = {denial("10.0.0.0/8"), grant("*")};
        var site = new MirrorSites.Site(withoutRanges(folder, declaring(user("shop", authorization(acls)))), Map.of());
        try {
            assertThat(aclsOf(site.broker)).containsExactlyInAnyOrder(acls);
        } finally {
            site.close();
        }
    }

    @Test
    void anInvalidRangeHoldsUpNoOtherUserBehindADedicatedController() throws IOException {
        String resources = user("shop", authorization(denial("10.0.0.0/255.0.0.0"), grant("*")))
                + user("other", SCRAM)
                + secret("hush");
        int port = FreePorts.pick();
        var controller = with(node(1, "controller", port), GUARDED).set("listeners", "CONTROLLER://localhost:" + port);
        var broker = with(node(2, "broker", port), declaring(resources)).listen("localhost", 0);

        try (Ottla first = Ottla.start(controller.build());
                Ottla second = Ottla.start(broker.build())) {
            DeclaringUser.at(second).applyWith(0, resources, "--check");
        }
    }

    private Settings.Builder node(int id, String role, int controllerPort) {
        return Settings.builder()
                .data(folder.resolve(role))
                .set("node.id", Integer.toString(id))
                .set("process.roles", role)
                .set("controller.quorum.voters", "1@localhost:" + controllerPort)
                .newClusterId("5L6g3nShT-eMCtK--X86sw");
    }
}

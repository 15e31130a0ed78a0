package io.ottla.broker.node.datafolder;

import static io.ottla.broker.cluster.AbsentReplicaSample.METADATA_LOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.AbsentReplicaSample;
import io.ottla.broker.config.Settings;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Asker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.controller.access.UserGroups;
import io.ottla.controller.balance.LeaderSurplus;
import io.ottla.controller.configdef.RackRanges;
import io.ottla.controller.image.ClusterImage;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.StoredFolders;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what release 1.4.0 adds to the metadata log: the rack of a dedicated controller, ACLs for a group of users and for
 * address ranges, and two dynamic keys. {@link #main} made the sample, and it is never made anew.
 */
class StoredRacksAndAclsTest {
    private static final int CONTROLLER_ID = 7;
    private static final String TOPIC = "orders";

    private ClusterImage image;

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        List<Integer> ports = FreePorts.pick(2);
        try (Ottla unused = Ottla.start(node(CONTROLLER_ID, "controller", ports.get(0))
                        .data(folder)
                        .set("broker.rack", "north")
                        .set("listeners", "CONTROLLER://127.0.0.1:" + ports.get(0))
                        .build());
                Ottla broker = Ottla.start(node(1, "broker", ports.get(0))
                        .temporaryData()
                        .set("listeners", "PLAINTEXT://127.0.0.1:" + ports.get(1))
                        .build());
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createAcls(List.of(
                            toRead("Group:payments", "*", AclPermissionType.ALLOW),
                            toRead("User:alice", "10.1.0.0/16", AclPermissionType.ALLOW),
                            toRead("User:*", "fd00:2::/32", AclPermissionType.DENY)))
                    .all()
                    .get();
            List<AlterConfigOp> keys = List.of(
                    set(RackRanges.KEY, "10.1.0.0/16:north,fd00:2::/32:south"), set(LeaderSurplus.KEY, "1:-2,2:2"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), keys))
                    .all()
                    .get();
            Await.until(() ->
                    AbsentReplicaSample.imageIn(folder).nodes().controllers().containsKey(CONTROLLER_ID));
        }
        StoredFolders.pack(folder.resolve(METADATA_LOG), Path.of(arguments[1]));
    }

    private static Settings.Builder node(int id, String role, int controllerPort) {
        return Settings.builder()
                .newClusterId("c3RvcmVkLXJhY2tzLTEuNA")
                .set("node.id", Integer.toString(id))
                .set("process.roles", role)
                .set("controller.listener.names", "CONTROLLER")
                .set("controller.quorum.voters", CONTROLLER_ID + "@127.0.0.1:" + controllerPort)
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS");
    }

    private static AclBinding toRead(String principal, String host, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.READ, permission));
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    @BeforeEach
    void read(@TempDir Path folder) throws IOException {
        StoredFolders.unpack(
                getClass().getResourceAsStream("/datafolder/metadata-1.4.0.zip"), folder.resolve(METADATA_LOG));
        image = AbsentReplicaSample.imageIn(folder);
    }

    @Test
    void theControllerKeepsItsRack() {
        assertThat(image.nodes().controllers().get(CONTROLLER_ID).rack()).hasValue("north");
    }

    @Test
    void theAclsApplyToTheirGroupAndTheirRanges() {
        UserGroups payments = UserGroups.of(List.of("payments"));

        assertThat(readBy(Asker.at("User:alice", "10.1.2.3"))).isEqualTo(Ruling.ACL_ALLOWS);
        assertThat(readBy(Asker.at("User:alice", "10.2.2.3"))).isEqualTo(Ruling.NO_ACL_ALLOWS);
        assertThat(readBy(Asker.at("User:bob", "10.2.2.3").in(payments))).isEqualTo(Ruling.ACL_ALLOWS);
        assertThat(readBy(Asker.at("User:bob", "fd00:2::1").in(payments))).isEqualTo(Ruling.ACL_DENIES);
    }

    private Ruling readBy(Asker asker) {
        return new AccessPolicy(Set.of(), false)
                .ruling(image.security().acls(), asker, Operation.READ, ResourceKind.TOPIC, TOPIC);
    }

    @Test
    void theClientsKeepTheirRacks() throws IOException {
        RackRanges ranges = RackRanges.parse(image.configs().ofCluster().get(RackRanges.KEY));

        assertThat(ranges.rackOf(new byte[] {10, 1, 2, 3})).hasValue("north");
        assertThat(ranges.rackOf(InetAddress.getAllByName("fd00:2::1")[0].getAddress()))
                .hasValue("south");
    }

    @Test
    void theBrokersKeepTheirSurplusOfLeaders() {
        assertThat(List.of(1, 2, 3))
                .map(id -> LeaderSurplus.of(id, image.configs().ofCluster()))
                .containsExactly(-2, 2, 0);
    }
}

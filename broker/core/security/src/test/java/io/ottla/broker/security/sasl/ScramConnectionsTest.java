package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.Attachments;
import io.ottla.broker.security.sasl.ScramConnections.StoredPassword;
import io.ottla.controller.access.AclBook;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramCredential;
import io.ottla.controller.image.SecurityImage.ScramUser;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** Tests which connections a new image of the users ends. */
class ScramConnectionsTest {
    private final List<String> ended = new ArrayList<>();
    private SecurityImage image = imageOf(password("alice", 1), password("bob", 1));
    private final ScramConnections connections = new ScramConnections("CLIENTS", Optional.empty(), () -> image);

    @Test
    void aSnapshotEndsOnlyTheConnectionsWhosePasswordsDiffer() {
        connect(password("alice", 1));
        connect(password("bob", 1));

        publish(imageOf(password("alice", 1), password("bob", 1)));
        assertThat(ended).isEmpty();

        publish(imageOf(password("alice", 1), password("bob", 2)));
        assertThat(ended).containsExactly("bob");
    }

    @Test
    void laterChangesLeaveEndedAndClosedConnectionsAlone() {
        connect(password("alice", 1));
        connect(password("bob", 1)).closed();

        publish(imageOf(password("bob", 1)));
        publish(imageOf());

        assertThat(ended).containsExactly("alice");
    }

    @Test
    void aLoginWithTheNewPasswordSurvivesTheEndOfTheOldOne() {
        Attachments old = connect(password("alice", 1));
        image = imageOf(password("alice", 2));
        connect(password("alice", 2));

        connections.follow(image);
        old.closed();
        assertThat(ended).hasSize(1);

        publish(imageOf());
        assertThat(ended).hasSize(2);
    }

    private Attachments connect(StoredPassword password) {
        Attachments connection = new Attachments();
        connections.add(password, connection, () -> ended.add(password.user().name()));
        return connection;
    }

    private void publish(SecurityImage next) {
        image = next;
        connections.follow(next);
    }

    private static StoredPassword password(String user, int version) {
        OctetString key = OctetString.copyOf(ByteBuffer.wrap(new byte[] {(byte) version}));
        return new StoredPassword(
                new ScramUser(ScramMechanism.SCRAM_SHA_256.type(), user),
                new ScramCredential(key, key, key, ScramMechanism.ITERATIONS_MIN),
                false);
    }

    private static SecurityImage imageOf(StoredPassword... passwords) {
        TreePMap<ScramUser, ScramCredential> scram = TreePMap.empty();
        for (StoredPassword password : passwords) {
            scram = scram.plus(password.user(), password.credential());
        }
        return new SecurityImage(AclBook.EMPTY, scram, TreePMap.empty());
    }
}

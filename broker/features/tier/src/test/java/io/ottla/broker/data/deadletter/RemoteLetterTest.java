package io.ottla.broker.data.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.tier.read.RemoteSide;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemoteLetterTest {
    @Test
    void aLetterWaitsForItsRecordInTheBucket() {
        PostOffice office = new PostOffice(RemoteSide.SETTINGS, Optional.empty());
        RemoteSide remote = new RemoteSide(office.broker);
        office.createTarget();
        office.requests.appendAll("work", 2, "a", "b", "c", "d");
        remote.moveAll("work", 2);

        office.reject(0, 3);
        assertThat(office.reported).isEmpty();
        remote.pass(6);

        assertThat(office.values()).containsExactly("a", "d");
    }
}

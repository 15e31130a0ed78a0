package io.ottla.broker.net;

import static io.ottla.broker.net.Admission.RESERVE_MIN;
import static io.ottla.broker.net.Admission.SILENCE_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.Admission.Door;
import io.ottla.broker.net.Admission.Users;
import io.ottla.broker.net.ServerSettings.Connections;
import io.ottla.broker.net.ServerSettings.ListenerLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients have taken all 1,000 places of a broker. Its reserve has 250 more. */
class AdmissionTest {
    private static final Door ONLY = new Door("ONLY", Users.BOTH);

    private final ConnectionPlaces limits = new ConnectionPlaces(atMost(1_000, Map.of()));
    private final Admission admission = new Admission(limits);
    private final List<Caller> clients = new ArrayList<>();

    private final class Caller {
        final Admission.Ticket ticket;
        boolean isServed;
        boolean isDisplaced;

        Caller(Door door) {
            ticket = admission.enter(door, 0, () -> isDisplaced = true);
        }

        Caller speak(boolean isOwn) {
            ticket.claim(isOwn, () -> isServed = true);
            return this;
        }
    }

    private static Connections atMost(int max, Map<String, Integer> ofListeners) {
        return new Connections(max, max, Map.of(), max, -1, new ListenerLimits(ofListeners, Map.of()));
    }

    @BeforeEach
    void fill() {
        while (!admission.isCrowded()) {
            clients.add(new Caller(ONLY));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BOTH,true,250",
        "BROKERS,true,250",
        "BROKERS,false,125",
        "CLIENTS,true,125",
        "BOTH,false,0",
        "CLIENTS,false,0"
    })
    void theReserveIsForReplicationAndHalfOfItForOperators(Users users, boolean isOwn, int expected) {
        Door door = new Door("ANY", users);
        for (int attempt = 0; attempt < 500 && admission.makeRoom(door, 0); attempt++) {
            new Caller(door).speak(isOwn);
        }
        assertThat(admission.served()).isEqualTo(1_000 + expected);
    }

    @Test
    void aFreePlaceGoesToTheClientThatHasWaitedLongest() {
        Caller first = new Caller(ONLY).speak(false);
        Caller second = new Caller(ONLY).speak(false);

        clients.getFirst().ticket.leave();

        assertThat(first.isServed).isTrue();
        assertThat(second.isServed).isFalse();
    }

    @Test
    void aSilentConnectionIsDisplacedOnlyAfterItsTime() {
        List<Caller> silent = new ArrayList<>();
        while (admission.makeRoom(ONLY, SILENCE_MS - 1)) {
            silent.add(new Caller(ONLY));
        }
        assertThat(silent).hasSize(RESERVE_MIN).noneMatch(caller -> caller.isDisplaced);

        assertThat(admission.makeRoom(ONLY, SILENCE_MS)).isTrue();

        assertThat(silent).filteredOn(caller -> caller.isDisplaced).containsExactly(silent.getFirst());
    }

    @Test
    void aNodeIsServedAfterTheLimitsWereLoweredFarBelowTheClients() {
        limits.limit(atMost(10, Map.of("only", 5)));
        assertThat(admission.makeRoom(ONLY, 0)).isTrue();
        assertThat(new Caller(ONLY).speak(true).isServed).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "broker-2,true",
        "broker-2-fetcher-0,true",
        "broker-12-txn-marker-sender,true",
        "ottla-console,true",
        "ottla-command,true",
        "ottla-mirror,false",
        "broker-2-orders,false",
        "consumer-1,false",
        ",false"
    })
    void brokersAndCommandsAreKnownByTheirClientIds(String clientId, boolean isOwn) {
        assertThat(OwnCallers.include(clientId)).isEqualTo(isOwn);
    }
}

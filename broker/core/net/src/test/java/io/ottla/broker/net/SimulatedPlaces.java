package io.ottla.broker.net;

import java.util.Map;

/** The places for connections to the only listener of a simulated broker. The real {@link Admission} hands them out. */
public final class SimulatedPlaces {
    private static final Admission.Door DOOR = new Admission.Door("PLAINTEXT", Admission.Users.BOTH);

    private final Admission admission;

    public SimulatedPlaces(int max) {
        admission = new Admission(new ConnectionPlaces(
                new ServerSettings.Connections(max, max, Map.of(), max, -1, ServerSettings.ListenerLimits.NONE)));
    }

    /** Opens a connection that is never closed, and sends its first request. Returns true if that is served at once. */
    public boolean connect(String clientId, long nowMs) {
        if (!admission.makeRoom(DOOR, nowMs)) {
            return false;
        }
        Admission.Ticket ticket = admission.enter(DOOR, nowMs, () -> {});
        ticket.claim(OwnCallers.include(clientId), () -> {});
        return ticket.isServed();
    }
}

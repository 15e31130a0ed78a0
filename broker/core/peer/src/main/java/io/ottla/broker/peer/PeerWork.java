package io.ottla.broker.peer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The work that a {@link PeerConnection} asks its {@link PeerLink} to do. The link first sends, then closes, then
 * connects. Used on the event loop of the connection.
 */
final class PeerWork {
    /** Frames to send. */
    final List<ByteBuffer> frames = new ArrayList<>();

    /** True if the socket must be closed. Later events of this socket must not reach the connection. */
    boolean isOver;

    /** True if a new connection must be opened. */
    boolean connects;

    /** True if the next connection should try the other addresses of the host first. */
    boolean avoidsAddress;

    /** Outcomes to tell to the callers. */
    final List<PendingCall.Finished<?>> finished = new ArrayList<>();

    /** The time to call {@link PeerConnection#tick}, if no event comes earlier. */
    long deadlineMs = Long.MAX_VALUE;
}

/**
 * Connections from this node to other controllers and brokers. Start with {@link io.ottla.broker.peer.Peers}.
 *
 * <pre>
 *   caller ──PeerCall──► Peers ──► PeerLink ────────► PeerConnection
 *          ◄──Outcome──            socket, timers     state: connect, ask for versions, send, wait, pause
 * </pre>
 *
 * <p>All connections of a {@code Peers} belong to its event loop. Any thread may make a call. The caller gets the
 * outcome on the event loop, and must not block there.
 * {@link io.ottla.broker.peer.PeerConnection} knows neither sockets nor clocks: it returns what to do as a
 * {@link io.ottla.broker.peer.PeerWork}.
 */
package io.ottla.broker.peer;

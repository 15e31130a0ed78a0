/**
 * Splits the bytes of a connection into frames, each of which begins with its length in four bytes.
 *
 * <pre>
 *   socket ──bytes──► FrameReader ──► FrameAssembler ──frame──► FrameSink, the connection
 * </pre>
 *
 * <p>Each connection has a reader of its own, which only the connection's I/O loop calls.
 */
package io.ottla.broker.net.frame;

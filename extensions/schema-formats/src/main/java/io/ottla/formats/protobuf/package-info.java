/**
 * Protocol Buffers as a format of schemas, in the syntaxes proto2 and proto3, and the editions 2023 and 2024.
 *
 * <pre>
 *   text ── syntax ──► draft ── link ──► descriptor ──┬─ print ───► text
 *    ▲                                                ├─ compare ─► incompatibilities
 *    └── print ── link ── descriptor in Base64        └─ payload ─► JSON and back, or a verdict
 * </pre>
 *
 * <p>The stored text is printed from the descriptor, so a file and protoc's descriptor of it get the same id.
 */
package io.ottla.formats.protobuf;

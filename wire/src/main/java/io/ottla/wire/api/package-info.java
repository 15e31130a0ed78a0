/**
 * The tables of the protocol: {@link io.ottla.wire.api.ApiKey} (generated) lists the APIs with their versions, and
 * {@link io.ottla.wire.api.ErrorCode} the errors. {@link io.ottla.wire.api.PrivateTags} lists the tagged fields that
 * Ottla adds.
 */
package io.ottla.wire.api;

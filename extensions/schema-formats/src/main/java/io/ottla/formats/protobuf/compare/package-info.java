/**
 * Decides if a reader's schema fits a writer's. The failures are Confluent's, also where the wire would allow more. It
 * also finds misreadings: values that the wire lets pass, and that the reader takes for others.
 */
package io.ottla.formats.protobuf.compare;

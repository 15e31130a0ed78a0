/** Decides if a reader's schema fits a writer's. The verdicts are Confluent's, also where the wire would allow more. */
package io.ottla.formats.protobuf.compare;

/** Parses and checks Kafka's message specs. The {@code emit} package turns the result into Java code. */
package io.ottla.wire.codegen.spec;

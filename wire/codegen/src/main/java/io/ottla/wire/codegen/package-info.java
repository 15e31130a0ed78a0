/**
 * The code generator for messages. It reads Kafka's message specs and writes a Java class for each message. It also
 * writes enums of all APIs and record types. The build of {@code wire} runs {@link io.ottla.wire.codegen.Main}.
 */
package io.ottla.wire.codegen;

/**
 * The code generator for configuration keys. It runs in its own process, with Kafka on the class path. It reads all
 * keys from Kafka's classes, and writes Java source for {@code io.ottla.controller.configdef}. It also writes a text
 * file of documentation for each kind of key. The generated code does not depend on Kafka.
 *
 * <p>The build fails if Kafka has something that the generator does not support, such as a new kind of validator.
 */
package io.ottla.config.codegen;

/**
 * Joins an embedded broker to its application, without a dependency that could change the application's libraries.
 *
 * <p>The jar has most libraries below {@code io.ottla.shaded}. Two kinds need more than that. Log lines have to reach
 * the application's SLF4J, and native code is bound to the original names of its classes.
 *
 * <p>lz4-java, zstd-jni and snappy-java therefore lie in the jar as jars, and get a class loader of their own if the
 * application lacks them.
 *
 * <p>{@code ottla-s3} gets the AWS SDK inside when it is installed or deployed. {@code ottla-schema-formats} relocates
 * its libraries in the distribution too, since the full runtime of Protocol Buffers would clash with the broker's lite
 * runtime. {@code junit/projects/libraries/run} compares the jars of ten projects with and without Ottla.
 */
package io.ottla.embedded;

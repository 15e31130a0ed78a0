/**
 * Generates Java code from message specs. {@link io.ottla.wire.codegen.emit.MessageEmitter} writes a file for each
 * message, and uses one emitter for each kind of method. The tables of APIs and record types have emitters of their
 * own.
 *
 * <p>Some fields exist only in some versions of a message. Only for these fields, the generated code tests the version.
 * {@link io.ottla.wire.codegen.emit.Condition} is the expression for this test.
 */
package io.ottla.wire.codegen.emit;

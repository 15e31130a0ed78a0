/** A broker's answers to the questions in {@link io.ottla.broker.bin.field.BinField}. */
package io.ottla.broker.bin.answer;

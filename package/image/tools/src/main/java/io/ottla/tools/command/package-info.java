/** What the commands for schemas share: their options, their input, and how they end. */
package io.ottla.tools.command;

/** What Ottla's commands on Kafka's client share: their options and settings, their input, and how they end. */
package io.ottla.tools.command;

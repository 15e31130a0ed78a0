/**
 * Lets Kafka read Ottla's uploads. Kafka knows remote segments only from a topic of its own, and a leader of Kafka
 * gives up the records that this topic lacks. So while the topic exists, Ottla's leaders write to it. They never read it.
 */
package io.ottla.broker.tier.export;
